import type { Operation } from '../../core/history/operation.ts';
import type { Spec } from '../histories/spec.ts';

/** The maximum number of operations. Sets of operations must fit into a 32-bit mask. */
export const MAX_FOR_BRUTE_FORCE = 30;
/** A `Set` holds no more than this. Twelve concurrent appends have more orders. */
const MAX_DEAD_ENDS = 2 ** 24 - 1;

/** Brute force has no answer for a history, so nothing can be compared with it. */
export class TooManyOrdersError extends RangeError {}

/**
 * Decides whether a small history of one object is linearizable, by trying all orders with
 * memoization. Shares no code with the checker.
 *
 * @param mustHappen selects the answered operations that an order must contain. Default: all.
 *   The others are optional: each is either left out, or included with its recorded answer.
 */
export function tryOrders(
  operations: readonly Operation[],
  spec: Spec,
  mustHappen: (operation: Operation) => boolean = () => true,
): boolean {
  const possible = operations.filter(({ outcome }) => outcome !== 'fail');
  if (possible.length > MAX_FOR_BRUTE_FORCE) {
    throw new RangeError('too many operations for brute force');
  }
  const all = 2 ** possible.length - 1;
  const needed = possible.reduce(
    (mask, operation, i) =>
      operation.outcome === 'info' || !mustHappen(operation) ? mask : mask | (1 << i),
    0,
  );
  // Operations are ordered by real time. Sub-operations of one operation also keep their order.
  const isBefore = (a: Operation, b: Operation) =>
    a.returnAt < b.callAt ||
    (a.partOf !== undefined && a.partOf.id === b.partOf?.id && a.partOf.index < b.partOf.index);
  const before = possible.map((operation) =>
    possible.reduce((mask, other, i) => (isBefore(other, operation) ? mask | (1 << i) : mask), 0),
  );
  const deadEnds = new Set<string>();
  const hasOrder = (state: string, left: number): boolean => {
    if ((left & needed) === 0) return true;
    const configuration = `${left} ${state}`;
    if (deadEnds.has(configuration)) return false;
    for (const [i, operation] of possible.entries()) {
      const earlier = before[i] ?? 0;
      if ((left & (1 << i)) === 0 || (earlier & left & needed) !== 0) continue;
      const next = apply(state, operation, spec);
      // Drop this operation from `left`. Also drop the optional operations that precede it, because
      // it is now too late for them to take effect.
      if (next !== null && hasOrder(next, left & ~(1 << i) & ~earlier)) return true;
    }
    if (deadEnds.add(configuration).size > MAX_DEAD_ENDS)
      throw new TooManyOrdersError('too many orders for brute force');
    return false;
  };
  return hasOrder('null', all);
}

/**
 * True if the history up to the time `moment` is linearizable. An operation that returns after
 * `moment` is optional.
 */
export function tryOrdersUpTo(
  operations: readonly Operation[],
  moment: number,
  spec: Spec,
): boolean {
  const called = operations.filter(({ callAt }) => callAt <= moment);
  return tryOrders(called, spec, ({ returnAt }) => returnAt <= moment);
}

/** Returns the next state; null if the recorded answer is impossible in `state`. */
function apply(state: string, operation: Operation, spec: Spec): string | null {
  const { outcome, output } = operation;
  const answer = spec(state, operation);
  if (outcome === 'info') return answer.outcome === 'ok' ? answer.state : null;
  if (outcome !== answer.outcome) return null;
  if (outcome === 'mismatch' || answer.seen === null) return answer.state;
  const text = JSON.stringify(output ?? null);
  // A read of an empty list may return null.
  const isEmpty = text === 'null' && answer.seen === '[]' && !answer.isStored;
  return text === answer.seen || isEmpty ? answer.state : null;
}
