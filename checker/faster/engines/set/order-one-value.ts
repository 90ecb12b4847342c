import type { Operation } from '../../../core/history/operation.ts';
import { minBy, type ValueOperations } from './group-by-value.ts';

/** The moment at which an operation takes effect. At equal moments, lower ranks come first. */
export interface LinearizationPoint {
  readonly operation: Operation;
  readonly at: number;
  readonly rank: number;
}

/** A violation among the operations on one value of a set. */
interface ValueConflict {
  readonly culprits: readonly Operation[];
}

/**
 * Linearizes the operations on one value of a set. The value is added at most once and removed at
 * most once, and the set is never read as a whole. Two orders are possible:
 *
 * - The add comes first. Each `contains` that returned false must then fit before the add or after
 *   the remove.
 * - The remove comes first. Each `contains` that returned false must then fit before the add.
 */
export function orderOneValue(operations: ValueOperations): LinearizationPoint[] | ValueConflict {
  const { add, remove, found, missed } = operations;
  if (add === null || (add.outcome === 'info' && found.length === 0)) {
    const [first] = found;
    if (first !== undefined) return { culprits: [first] };
    const others = remove === null ? missed : [...missed, remove];
    return others.map((operation) => ({ operation, at: operation.callAt, rank: 0 }));
  }
  const firstFound = minBy(found, ({ returnAt }) => returnAt);
  const lastFound = minBy(found, ({ callAt }) => -callAt);
  const latestAdd = Math.min(add.returnAt, firstFound?.returnAt ?? Number.POSITIVE_INFINITY);
  const earliestRemove = Math.max(
    remove?.callAt ?? Number.POSITIVE_INFINITY,
    lastFound?.callAt ?? Number.NEGATIVE_INFINITY,
  );
  const missedInside = missed.find(
    ({ callAt, returnAt }) => latestAdd < callAt && returnAt < earliestRemove,
  );
  if (missedInside === undefined) {
    const points = addThenRemove(operations, add, latestAdd, earliestRemove);
    if (points !== null) return points;
  }
  const lastMissed = minBy(missed, ({ callAt }) => -callAt);
  const points =
    remove === null || found.includes(remove)
      ? null
      : removeThenAdd(operations, add, remove, latestAdd, lastMissed);
  if (points !== null) return points;
  const all = new Set([add, remove, firstFound, lastFound, missedInside ?? null, lastMissed]);
  return { culprits: [...all].filter((operation) => operation !== null) };
}

function addThenRemove(
  { remove, found, missed }: ValueOperations,
  add: Operation,
  latestAdd: number,
  earliestRemove: number,
): LinearizationPoint[] | null {
  const latestRemove = remove?.returnAt ?? Number.POSITIVE_INFINITY;
  if (add.callAt > latestAdd || earliestRemove > latestRemove || add.callAt > latestRemove) {
    return null;
  }
  // If possible, add and remove the value at the same instant. The value is then absent at all
  // other times, so every `contains` that returned false fits.
  const isInstant = earliestRemove <= latestAdd;
  const addAt = isInstant ? Math.max(earliestRemove, add.callAt) : latestAdd;
  if (isInstant && addAt > latestRemove) return null;
  const removeAt = isInstant ? addAt : earliestRemove;
  const points: LinearizationPoint[] = [{ operation: add, at: addAt, rank: 1 }];
  if (remove !== null) points.push({ operation: remove, at: removeAt, rank: 3 });
  for (const operation of found) {
    if (operation === remove) continue;
    points.push({ operation, at: Math.max(operation.callAt, addAt), rank: 2 });
  }
  for (const operation of missed) {
    const { callAt } = operation;
    const isBefore = callAt <= addAt;
    points.push({
      operation,
      at: isBefore ? callAt : Math.max(callAt, removeAt),
      rank: isBefore ? 0 : 4,
    });
  }
  return points;
}

/** Tries the order in which the remove comes before the add, and so has no effect. */
function removeThenAdd(
  { found, missed }: ValueOperations,
  add: Operation,
  remove: Operation,
  latestAdd: number,
  lastMissed: Operation | null,
): LinearizationPoint[] | null {
  const addAt = Math.max(add.callAt, remove.callAt, lastMissed?.callAt ?? 0);
  if (addAt > latestAdd) return null;
  const points: LinearizationPoint[] = [
    { operation: remove, at: remove.callAt, rank: 0 },
    { operation: add, at: addAt, rank: 1 },
  ];
  for (const operation of missed) points.push({ operation, at: operation.callAt, rank: 0 });
  for (const operation of found) {
    points.push({ operation, at: Math.max(operation.callAt, addAt), rank: 2 });
  }
  return points;
}
