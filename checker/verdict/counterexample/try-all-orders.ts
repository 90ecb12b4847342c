import type { Operation } from '../../core/history/operation.ts';
import { partIndex, recordedId } from '../../core/history/sub-operations.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';

/** The maximum number of operations for brute force. */
export const MAX_FOR_ALL_ORDERS = 8;

/**
 * True if no order of the operations explains every answer. This is brute force: it tries all
 * orders, with and without each info operation, and shares no code with the search or the
 * engines. False if there is an order, or if time runs out.
 */
export function hasNoOrder(
  operations: readonly Operation[],
  model: Model,
  hasTime = (): boolean => true,
): boolean {
  const starts = possibleStarts(model, operations, Number.POSITIVE_INFINITY) ?? [];
  return !starts.some((state) => mayHaveOrder(state, operations, model, hasTime));
}

function mayHaveOrder(
  state: ReturnType<Model['init']>,
  left: readonly Operation[],
  model: Model,
  hasTime: () => boolean,
): boolean {
  if (left.every(({ outcome }) => outcome === 'info')) return true;
  return left.some((operation) => {
    if (left.some((other) => isBefore(other, operation))) return false;
    const next = model.step(state, operation);
    if (next === REFUSED) return false;
    const rest = left.filter((other) => other !== operation);
    return !hasTime() || mayHaveOrder(next, rest, model, hasTime);
  });
}

/** True if `a` returned before `b` was called, or is an earlier part of the same operation. */
function isBefore(a: Operation, b: Operation): boolean {
  return a.returnAt < b.callAt || (recordedId(a) === recordedId(b) && partIndex(a) < partIndex(b));
}
