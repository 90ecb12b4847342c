import type { Json } from '../../checker/core/history/event.ts';
import type { TransactionStep } from '../../checker/core/history/steps.ts';

/**
 * The steps of a transaction with what a store has read.
 *
 * @param answer the same steps, each read with a list, or null if its key has none
 * @param keyOf what the store calls a key
 * @returns undefined if the answer is something else
 */
export function answeredSteps(
  asked: Json,
  answer: unknown,
  keyOf: (key: string) => Json = String,
): readonly TransactionStep[] | undefined {
  const steps = asked as readonly TransactionStep[];
  if (!Array.isArray(answer) || answer.length !== steps.length) return undefined;
  const answered: TransactionStep[] = [];
  for (const [at, [f, key, value]] of steps.entries()) {
    const step: unknown = answer[at];
    if (!Array.isArray(step) || step[0] !== f || step[1] !== keyOf(String(key))) return undefined;
    const list: unknown = step[2] ?? [];
    if (f !== 'r') answered.push([f, key, value]);
    else if (Array.isArray(list) && list.every(Number.isFinite)) answered.push([f, key, [...list]]);
    else return undefined;
  }
  return answered;
}
