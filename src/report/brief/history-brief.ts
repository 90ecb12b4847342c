import type { HistoryEvent } from '../../../checker/history/event.ts';
import type { CheckResult } from '../../../checker/index.ts';
import { READ_NAMES } from '../../../checker/models/known-operations.ts';
import { adviceFor } from '../../run/findings/advice.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import { describePromise, listLevelFacts } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { circle, count, countNoun, moment } from '../format.ts';
import { cycleFigure } from '../sections/cycle.ts';
import { ISOLATION_HINT } from '../sections/next-steps.ts';
import { type Brief, linkFindings, nameGuess, paragraph, RECORDS, renderGuess } from './brief.ts';
import { endSentence, splitHeadline } from './sentence.ts';
import { type AnswerWords, blame, findWrongOperation, wordCounterexample } from './wrong-answer.ts';

/** A checked history, with the part of it that the page draws. */
interface HistoryEvidence {
  readonly result: CheckResult;
  readonly check: CheckSummary;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly drawn: readonly ReportedOperation[];
}

/** The first screen of a history. */
export function briefHistory(
  evidence: HistoryEvidence,
  options: { readonly command?: string; readonly remarks?: readonly string[] },
): Brief {
  const { result, check, scene, operations, drawn } = evidence;
  const { command, remarks = [] } = options;
  const { kind, headline, rest } = wordResult(evidence);
  const [first, ...others] = check.counterexamples;
  const promise = describePromise(check);
  const advice = first && promise.isLinearizability ? adviseOnViolation(evidence) : undefined;
  const levels = listLevelFacts(result).map(([title, value]) => `${title}: ${value}.`);
  const excerpt = `The picture has ${count(drawn.length)} of ${count(operations.length)} operations. For all of them, check again with --report FILE.`;
  const blamed = circle(scene.findStepNumber(findWrongOperation(scene) ?? -1));
  const why = result.unexplained?.explanation ?? result.exhausted;
  return {
    verdict: result.verdict,
    kind,
    headline,
    columns: [
      [
        result.verdict === 'valid' ? 'What was checked' : RECORDS,
        [paragraph(rest, ...levels), linkFindings(others.length)],
      ],
      [nameGuess(advice), first?.anomaly ? [paragraph(ISOLATION_HINT)] : renderGuess(advice)],
    ],
    command: command === undefined ? undefined : ['Check it again', command],
    remarks: [
      // The verdict rests on these, so they are beside it.
      ...remarks
        .filter((remark) => remark !== why)
        .map((remark) =>
          endSentence(remark.replace(/^this operation/, blamed).replace(/^its /, 'the history’s ')),
        ),
      drawn.length < operations.length && excerpt,
    ],
    figure: cycleFigure(first?.anomaly, operations),
  };
}

function wordResult({ result, check, scene, operations, drawn }: HistoryEvidence): AnswerWords {
  const [first] = check.counterexamples;
  if (first !== undefined) return wordCounterexample(check, first, scene, drawn);
  const { verdict: kind, exhausted } = result;
  const promise = describePromise(check);
  if (kind === 'valid') {
    const unknown = operations.filter(({ outcome }) => outcome === 'info').length;
    const what = promise.isOrder
      ? `The history is ${promise.name}`
      : `The promise holds: ${promise.name}`;
    const rest = `${countNoun(result.operations, promise.unit)}${unknown === 0 ? '' : `, ${count(unknown)} of them with an unknown outcome`}. The verdict is about this history alone, and not about the store.`;
    return { kind, headline: what, rest };
  }
  const stuck = findWrongOperation(scene);
  if (stuck === undefined) {
    const { headline, rest } = splitHeadline(exhausted ?? '');
    return { kind, headline: headline || 'This history proves nothing about the store', rest };
  }
  return {
    kind,
    headline: blame(scene, stuck, true, 'The search could not explain'),
    rest: `It did not prove that no order does. ${endSentence(exhausted ?? '')}`,
  };
}

/** What the violation of a history points at. */
function adviseOnViolation({ scene, operations, drawn }: HistoryEvidence): VerdictFile['advice'] {
  const { focus, areEvents } = scene.data;
  const wrong = drawn[findWrongOperation(scene) ?? -1];
  if (wrong === undefined) return undefined;
  const others = (focus?.steps ?? [])
    .flatMap((step) => ('operation' in step && drawn[step.operation]) || [])
    .filter((operation) => operation !== wrong);
  const answers = operations
    .filter(({ key }) => key === wrong.key)
    .sort((a, b) => (a.endNs ?? a.startNs) - (b.endNs ?? b.startNs))
    .map(toAnswerEvent);
  const answerTo = (one: ReportedOperation) => answers.filter(({ index }) => index === one.index);
  const contradicting = [...others, wrong].flatMap(answerTo);
  const at = (ns: number) => moment(ns, areEvents);
  return adviceFor(answers, contradicting, READ_NAMES, { momentOf: at }) ?? undefined;
}

function toAnswerEvent(operation: ReportedOperation): HistoryEvent {
  const { index, process, f, key, input, output, outcome, endNs } = operation;
  const value = output ?? input;
  return {
    index,
    process,
    type: outcome,
    f,
    time: endNs ?? operation.startNs,
    ...(key !== null && { key }),
    ...(value !== undefined && { value }),
  };
}
