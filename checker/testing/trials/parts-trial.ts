import { decideByValue } from '../../faster/shortcuts/one-value.ts';
import { Windows } from '../../faster/shortcuts/windows.ts';
import { replay } from '../../replay.ts';
import { tryOrders } from '../brute-force/try-orders.ts';
import type { Trial } from './try-many.ts';

const MAX_STEPS = 300;

/**
 * Compares the shortcuts (`decideByValue` and `Windows`) with brute force. Returns `unknown` if
 * both shortcuts miss a violation.
 */
export const partsTrial: Trial = ({ model, spec, subject, answer }) => {
  const { operations } = subject;
  const decision = decideByValue(operations, model, MAX_STEPS, () => true);
  if (decision !== null && decision.verdict !== answer) {
    throw new Error(`expected ${answer}, but its values say ${decision.verdict}`);
  }
  // Repeat with a tiny budget, which forces `decideByValue` to skip some reads of a set or list.
  const verdict =
    decideByValue(operations, model, 2 * operations.length, () => true)?.verdict ?? answer;
  if (verdict !== answer) throw new Error(`expected ${answer}, but few reads say ${verdict}`);
  if (decision?.verdict === 'valid') {
    const problem = replay(operations, decision.order, model);
    if (problem !== null) throw new Error(`the order of its values does not replay: ${problem}`);
  }
  const windows = new Windows(model, operations, () => true);
  let found = decision !== null;
  const ends = operations.map(({ returnAt }) => returnAt).filter(Number.isFinite);
  for (const refuted of ends.flatMap((end) => [
    windows.refuteUntil(end, MAX_STEPS),
    windows.refuteAfter(Number.NEGATIVE_INFINITY, MAX_STEPS),
  ])) {
    if (refuted === null) continue;
    found = true;
    const ids = new Set(refuted.culprits.map(({ id }) => id));
    if (!tryOrders(operations, spec, ({ id }) => ids.has(id))) continue;
    throw new Error(`the operations ${[...ids].join(', ')} of a window have an order`);
  }
  return answer === 'valid' || found ? answer : 'unknown';
};
