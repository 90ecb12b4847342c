/** The top of the page of a history that is no violation. */
import type { CheckResult } from '../../../checker/index.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { count, countNoun, endSentence, shorten } from '../format.ts';
import { type Brief, paragraph } from './brief.ts';
import { type Headline, toHeadline } from './headline.ts';

/** @param command checks it again */
export function briefHistory(
  result: CheckResult,
  scene: Scene,
  operations: readonly ReportedOperation[],
  command: string | undefined,
): Brief {
  const { headline, rest } =
    result.verdict === 'valid' ? wordPass(result, operations) : wordDoubt(result, scene);
  return {
    verdict: result.verdict,
    headline,
    paragraphs: [paragraph(rest)],
    command: command === undefined ? undefined : ['Check it again', command],
  };
}

function wordPass(result: CheckResult, operations: readonly ReportedOperation[]): Headline {
  const { name, unit, isOrder } = describePromise(result);
  const unknown = operations.filter(({ outcome }) => outcome === 'info').length;
  return {
    headline: isOrder ? `The history is ${name}` : `The promise holds: ${name}`,
    rest: `${countNoun(result.operations, unit)}${unknown === 0 ? '' : `, ${count(unknown)} of them with an unknown outcome`}. The verdict is about this history alone, and not about the store.`,
  };
}

function wordDoubt({ exhausted }: CheckResult, scene: Scene): Headline {
  const stuck = scene.data.focus?.steps.at(-1);
  if (stuck === undefined || !('operation' in stuck))
    return toHeadline({ claim: exhausted ?? '' }, 'This history proves nothing about the store');
  const { isKeyless } = scene.data;
  const { operation } = stuck;
  const on = isKeyless ? '' : ` on ${shorten(scene.getKey(operation), 24)}`;
  const what = `‘${shorten(scene.describeOperation(operation), 70)}’ by ${shorten(scene.nameProcess(operation), 24)}${on}`;
  return {
    headline: `The search could not explain ${what}`,
    rest: `It did not prove that no valid order exists. ${endSentence(exhausted ?? '')}`,
  };
}
