import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { explainSet, type SetConflict } from '../../../core/models/set/explain.ts';
import { createValueViolation, type Decision, type Engine, type Subject } from '../engine.ts';
import { groupByValue, type SetOperations, type ValueOperations } from './group-by-value.ts';
import { type GrowthConflict, orderGrowing } from './order-growing.ts';
import { type LinearizationPoint, orderOneValue } from './order-one-value.ts';
import { getReadValues, type SortedReads, sortReads } from './reads.ts';

/**
 * Decides sets in which every value is added at most once and removed at most once, in O(n log n)
 * plus the total size of all reads. Without reads of the whole set, each value is decided
 * separately. A history with both whole-set reads and removes is left to the search.
 */
export const setEngine: Engine = {
  name: 'set',
  models: ['set'],
  decide(subject: Subject): Decision | null {
    const sorted = sortReads(subject.operations.filter(({ f }) => f === 'read'));
    if (sorted.duplicate !== null) {
      const { read, value } = sorted.duplicate;
      return violation([read], [jsonKey(value)], sorted.duplicate);
    }
    const operations = groupByValue(subject.operations);
    if (operations === null) return null;
    if (sorted.reads.length === 0) return decideValues(operations);
    return operations.hasRemoves ? null : decideGrowing(operations, sorted);
  },
};

function decideValues({ byValue }: SetOperations): Decision {
  const points: LinearizationPoint[] = [];
  for (const [value, operations] of byValue) {
    const result = orderOneValue(operations);
    if ('culprits' in result) {
      return violation(result.culprits, [value], toValueConflict(result.culprits, operations));
    }
    for (const point of result) points.push(point);
  }
  return valid(points);
}

function decideGrowing(operations: SetOperations, sorted: SortedReads): Decision {
  if (sorted.incomparable !== null) {
    const { first: operation, other, onlyInFirst, onlyInOther } = sorted.incomparable;
    const culprits = withAdds([operation, other], operations);
    const values = [jsonKey(onlyInFirst), jsonKey(onlyInOther)];
    return violation(culprits, values, sorted.incomparable);
  }
  const result = orderGrowing(sorted, operations.byValue);
  if ('kind' in result) {
    const culprits = withAdds(listOperations(result), operations);
    return violation(culprits, listConflictValues(result), result);
  }
  return valid(result);
}

function listOperations(conflict: GrowthConflict): Operation[] {
  if (conflict.kind === 'never added') return [conflict.seenBy];
  const { first, second, firstAdd, secondAdd, between } = conflict;
  const all = [first, second, firstAdd, secondAdd];
  return between === null ? all : [...all, between];
}

function listConflictValues(conflict: GrowthConflict): JsonKey[] {
  if (conflict.kind === 'never added') return [jsonKey(conflict.value)];
  return [conflict.firstAdd, conflict.secondAdd].map(({ input }) => jsonKey(input ?? null));
}

/** Returns the operations plus the add of every value that they mention. */
function withAdds(operations: readonly Operation[], { byValue }: SetOperations): Operation[] {
  const all = new Set(operations);
  const includeAdd = (value: JsonKey) => {
    const add = byValue.get(value)?.add ?? null;
    if (add !== null) all.add(add);
  };
  for (const operation of operations) {
    if (operation.f === 'read')
      for (const value of getReadValues(operation)) includeAdd(jsonKey(value));
    else includeAdd(jsonKey(operation.input ?? null));
  }
  return [...all];
}

function toValueConflict(
  culprits: readonly Operation[],
  { add, remove }: ValueOperations,
): SetConflict {
  const first = culprits[0] as Operation;
  const value = (add ?? first).input ?? null;
  if (culprits.length === 1) return { kind: 'never added', seenBy: first, value };
  return { kind: 'one value', value, culprits, isRemoved: remove !== null };
}

function violation(
  culprits: readonly Operation[],
  values: readonly JsonKey[],
  conflict: SetConflict,
): Decision {
  return createValueViolation(culprits, values, (history) => explainSet(history, conflict));
}

function valid(points: LinearizationPoint[]): Decision {
  points.sort((a, b) => a.at - b.at || compare(a.rank, b.rank));
  return { verdict: 'valid', order: points.map(({ operation }) => operation.id) };
}

/** Compares two ranks for sorting. `a - b` would be NaN if both are Infinity. */
function compare(a: number, b: number): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
