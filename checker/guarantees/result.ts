import type { CheckResult } from '../result.ts';
import type { WrongAnswer } from './guarantee-model.ts';

/** The result for a model such as `set-full`, which promises less than linearizability. */
export interface GuaranteeResult extends CheckResult {
  /** What must hold: `no element is lost`. */
  readonly guarantee: string;
  /** For each key, the first wrong answer of each kind, in the order of their calls. */
  readonly wrongAnswers: readonly WrongAnswer[];
}

export function isOfGuarantee(result: object): result is GuaranteeResult {
  return 'guarantee' in result;
}

/** The `engine` of such a result. */
export const GUARANTEE_ENGINE = 'guarantee';

/** The ids of the operations that contradict each other, in the order of their calls. */
export function listCulprits({ operation, contradicts }: WrongAnswer): number[] {
  return [operation, ...contradicts].sort((a, b) => a - b);
}
