import type { Statement } from '../../../checker/counterexample/statement.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { Scene } from '../explorer/scene.ts';
import { countNoun, joinWords, shorten } from '../format.ts';
import { type Headline, toHeadline } from './headline.ts';

/** The position of the operation that the picture marks as wrong. */
export function findWrongOperation(scene: Scene): number | undefined {
  const step = scene.data.focus?.steps.find(({ isWrong }) => isWrong);
  return step !== undefined && 'operation' in step ? step.operation : undefined;
}

/** Words the first counterexample. Its headline blames the same operations as the picture. */
export function wordCounterexample(check: CheckSummary, scene: Scene): Headline {
  const { anomaly, statement = {} as Statement } = check.counterexamples[0] ?? {};
  const { violation, unit, isOrder } = describePromise(check);
  if (anomaly !== undefined && anomaly.cycle.length > 0) {
    const { cycle, meaning } = anomaly;
    const names = cycle.map(({ from }) => `T${from}`);
    const who = cycle.length > 4 ? countNoun(cycle.length, unit) : joinWords(names, 'and');
    const how = cycle.length === 2 ? 'must each come before the other' : 'form a cycle';
    const headline = `${who} ${how}, so the history is ${violation}`;
    return { headline, rest: `${meaning} ${statement.proof ?? ''}`.trim() };
  }
  const wrong = findWrongOperation(scene);
  const fallback =
    wrong === undefined ? `The history is ${violation}` : blame(scene, wrong, isOrder);
  const { headline, rest } = toHeadline(statement, fallback);
  const meaning = anomaly ? ` So the history is ${violation}. ${anomaly.meaning}` : '';
  return { headline, rest: (rest + meaning).trim() };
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
