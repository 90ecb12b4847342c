import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { isCountedChange } from '../../../core/models/set/facts.ts';

/** The operations on one value of a set, without reads of the whole set. */
export interface ValueOperations {
  readonly add: Operation | null;
  readonly remove: Operation | null;
  /** The `contains` operations that returned true, and the remove if it answered yes. */
  readonly found: readonly Operation[];
  /** The `contains` operations that returned false. */
  readonly missed: readonly Operation[];
}

/** A set's history, grouped by element. */
export interface SetOperations {
  readonly byValue: ReadonlyMap<JsonKey, ValueOperations>;
  readonly hasRemoves: boolean;
}

type Draft = {
  add: Operation | null;
  remove: Operation | null;
  found: Operation[];
  missed: Operation[];
};

/**
 * Groups a set's operations by value; null if a value is added or removed more than once. The only
 * add of a value always changes the set, so its answer needs no check.
 */
export function groupByValue(operations: readonly Operation[]): SetOperations | null {
  const byValue = new Map<JsonKey, Draft>();
  let hasRemoves = false;
  for (const operation of operations) {
    const { f, input, output } = operation;
    if (f === 'read') continue;
    const own = getOrCreateDraft(byValue, jsonKey(input ?? null));
    if (f === 'contains') (output === true ? own.found : own.missed).push(operation);
    else if (f === 'add') {
      if (own.add !== null) return null;
      own.add = operation;
    } else {
      if (own.remove !== null) return null;
      own.remove = operation;
      hasRemoves = true;
      if (!isCountedChange(operation)) continue;
      // A remove that is still running has found the value only if it takes effect.
      if (operation.outcome === 'info') return null;
      own.found.push(operation);
    }
  }
  return { byValue, hasRemoves };
}

function getOrCreateDraft(byValue: Map<JsonKey, Draft>, value: JsonKey): Draft {
  let draft = byValue.get(value);
  if (draft === undefined) {
    draft = { add: null, remove: null, found: [], missed: [] };
    byValue.set(value, draft);
  }
  return draft;
}

/** The operation for which `by` gives the smallest number; null if there are no operations. */
export function minBy(
  operations: readonly Operation[],
  by: (operation: Operation) => number,
): Operation | null {
  let min: Operation | null = null;
  for (const operation of operations) {
    if (min === null || by(operation) < by(min)) min = operation;
  }
  return min;
}
