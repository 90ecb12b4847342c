import { isRegisterModel } from '../../../checker/models/declared.ts';
import type { CheckSummary, CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { hasReason, isSource } from '../data/focus/answers.ts';
import { isRead } from '../data/is-read.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { countNoun, joinWords, shorten, valueText } from '../format.ts';
import { condense, endSentence, splitHeadline } from './sentence.ts';

/** A counterexample in the words of the first screen. */
export interface AnswerWords {
  readonly kind: string;
  readonly headline: string;
  /** What the headline and the picture leave out. */
  readonly rest: string;
}

/** The position of the operation that the picture marks as wrong. */
export function findWrongOperation(scene: Scene): number | undefined {
  const step = scene.data.focus?.steps.find(({ isWrong }) => isWrong);
  return step !== undefined && 'operation' in step ? step.operation : undefined;
}

/** Words a counterexample. Its headline blames the same operations as the picture. */
export function wordCounterexample(
  check: CheckSummary,
  { anomaly, kind, explanation }: CounterexampleSummary,
  scene: Scene,
  operations: readonly ReportedOperation[],
): AnswerWords {
  const promise = describePromise(check);
  if (anomaly !== undefined && anomaly.cycle.length > 0) {
    const { name, cycle, meaning } = anomaly;
    const names = joinWords(
      cycle.map(({ from }) => `T${from}`),
      'and',
    );
    const who = cycle.length > 4 ? countNoun(cycle.length, promise.unit) : names;
    const how = cycle.length === 2 ? 'must each come before the other' : 'form a cycle';
    const headline = `${who} ${how}, so the history is ${promise.violation}`;
    // A stored verdict has the checker's remarks only at the end of its explanation.
    const remarks =
      explanation
        .split(cycle.at(-1)?.reason ?? '\n')
        .slice(1)
        .at(-1) ?? '';
    return { kind: name, headline, rest: `${meaning}${remarks}` };
  }
  const wrong = findWrongOperation(scene);
  const name = anomaly?.name ?? kind ?? nameAnomaly(check, scene, operations);
  const wording = sharpen(explanation.replace(`${name}: `, ''), operations[wrong ?? -1]);
  const { headline, rest } = splitHeadline(wording);
  const meaning =
    anomaly === undefined ? '' : ` So the history is ${promise.violation}. ${anomaly.meaning}`;
  if (wrong === undefined) {
    return {
      kind: name,
      headline: headline ?? `The history is ${promise.violation}`,
      rest: (rest + meaning).trim(),
    };
  }
  // A clause that is about other operations, or ends within the key, does not say what is wrong.
  const { process, key = null } = operations[wrong] ?? {};
  const isBlaming =
    !promise.isLinearizability ||
    (headline?.toLowerCase().includes(`process ${process}`.toLowerCase()) &&
      !rest.startsWith('But '));
  if (headline !== null && hasReason(explanation) && isBlaming && !/[:;.,] /.test(key ?? '')) {
    return { kind: name, headline, rest: (rest + meaning).trim() };
  }
  const unless = /, (unless .*)/.exec(explanation)?.[1];
  const caveat = unless === undefined ? '' : `That holds ${unless}`;
  return {
    kind: name,
    headline: blame(scene, wrong, promise.isOrder),
    rest: ((hasReason(explanation) ? endSentence(condense(wording)) : caveat) + meaning).trim(),
  };
}

/** The proof that a cas should have succeeded is too long for a headline, but what it proves is not. */
function sharpen(explanation: string, cas: ReportedOperation | undefined): string {
  const [expected] = Array.isArray(cas?.input) ? cas.input : [];
  return explanation.replace(
    /was answered with a mismatch \([^()]*\), but (?=.*nothing replaced)/,
    () => `failed, although the value should have been ${valueText(expected)}: `,
  );
}

/** Names a wrong answer, if nothing shorter is known about it. */
export function blame(
  scene: Scene,
  operation: number,
  isOrder: boolean,
  start = 'No order explains',
): string {
  const { operations, keys, isKeyless } = scene.data;
  const tighten = (text: string, words: number, length: number) => {
    const all = shorten(text, length).split(' ');
    return all.length > words ? `${all.slice(0, words).join(' ')}…` : all.join(' ');
  };
  const on = isKeyless ? '' : ` on ${tighten(keys[operations.key[operation] ?? 0] ?? '', 1, 24)}`;
  const what = `‘${tighten(scene.describeOperation(operation), 10, 70)}’ by ${tighten(scene.nameProcess(operation), 2, 24)}${on}`;
  return isOrder ? `${start} ${what}` : `The answer to ${what} is wrong`;
}

/** `stale read` if a read shows a value that the key had before another of the culprits changed it. */
function nameAnomaly(
  check: CheckSummary,
  scene: Scene,
  operations: readonly ReportedOperation[],
): string {
  const read = operations[findWrongOperation(scene) ?? -1];
  const { violation } = describePromise(check);
  if (read === undefined || !isRead(read.f) || !isRegisterModel(check.model)) return violation;
  const writes = operations.filter(
    ({ key, f, outcome, endNs }) =>
      key === read.key && !isRead(f) && outcome === 'ok' && (endNs ?? Infinity) < read.startNs,
  );
  const isOld = writes.some((write) => (read.output ?? null) === null || isSource(write, read));
  return isOld ? 'stale read' : violation;
}
