/**
 * If all adds have the same sign, the counter moves in one direction. The answers alone then put
 * the operations that show the sum in order.
 */
import type { Operation } from '../../history/operation.ts';
import { getAmount, getSumAfter, getSumBefore, showsSum } from './facts.ts';

/** An operation with the sums before and after it. Both are negated if the counter counts down. */
export interface Move {
  readonly operation: Operation;
  readonly from: number;
  readonly to: number;
}

/** Finds two answers that cannot be in either order, and prefers early ones. */
export function findClash(operations: readonly Operation[]): Operation[] | null {
  const moves = sortMoves(operations)?.filter(({ operation }) => operation.outcome === 'ok') ?? [];
  let clash: Operation[] | null = null;
  let clashAt = Number.POSITIVE_INFINITY;
  let furthest: Move | undefined;
  let lastCalled: Move | undefined;
  for (const move of moves) {
    const { operation, from, to } = move;
    for (const lower of [furthest, lastCalled]) {
      if (lower === undefined || lower.from >= to) continue;
      if (lower.to <= from && lower.operation.callAt <= operation.returnAt) continue;
      const at = Math.max(lower.operation.returnAt, operation.returnAt);
      if (at < clashAt) [clash, clashAt] = [[lower.operation, operation], at];
    }
    if (furthest === undefined || to > furthest.to) furthest = move;
    if (operation.callAt > (lastCalled?.operation.callAt ?? -Infinity)) lastCalled = move;
  }
  return clash;
}

/** The operations that show the sum, in the order of their sums; null if adds have both signs. */
export function sortMoves(operations: readonly Operation[]): Move[] | null {
  const sign = operations.some((operation) => getAmount(operation) < 0) ? -1 : 1;
  if (operations.some((operation) => getAmount(operation) * sign < 0)) return null;
  const moves = operations.filter(showsSum).map((operation) => {
    return { operation, from: getSumBefore(operation) * sign, to: getSumAfter(operation) * sign };
  });
  return moves.sort((a, b) => a.from - b.from || a.to - b.to);
}
