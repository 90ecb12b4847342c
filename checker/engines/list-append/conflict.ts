import { type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import {
  type Inversion,
  type ListConflict,
  listOperations,
} from '../../models/list-append/explain.ts';
import { getReadList } from '../../models/list-append/list-append.ts';
import { countLeading } from '../count-leading.ts';
import { type AppendsAndReads, isPrefix } from './appends-and-reads.ts';

/** Finds a contradiction in the results of the reads, ignoring time; null if there is none. */
export function findConflictInReads({
  appends,
  reads,
  longest,
}: AppendsAndReads): ListConflict | null {
  let previous: Operation | undefined;
  for (const read of reads) {
    // Comparing each read with the next longer one is enough, and takes linear time.
    if (previous !== undefined && !isPrefix(getReadList(previous), getReadList(read))) {
      return { kind: 'diverging', one: previous, other: read };
    }
    previous = read;
  }
  const known = new Set<JsonKey>();
  for (const [position, value] of longest.entries()) {
    const key = jsonKey(value);
    if (!appends.has(key))
      return { kind: 'never appended', read: findShortestReadWith(reads, position), value };
    if (known.has(key))
      return { kind: 'duplicate', read: findShortestReadWith(reads, position), value, appends: 1 };
    known.add(key);
  }
  return null;
}

export function findShortestReadWith(reads: readonly Operation[], position: number): Operation {
  const getLength = (number: number) => getReadList(reads[number] as Operation).length;
  const read = reads[countLeading(reads.length, (number) => getLength(number) <= position)];
  if (read === undefined) throw new Error('internal error: no read is as long as the longest');
  return read;
}

export function collectCulprits(conflict: ListConflict, { appends }: AppendsAndReads): Operation[] {
  const culprits = new Set<Operation>();
  for (const operation of listOperations(conflict)) {
    culprits.add(operation);
    if (operation.f === 'append') continue;
    for (const value of getReadList(operation)) {
      const append = appends.get(jsonKey(value));
      if (append !== undefined) culprits.add(append);
    }
  }
  return [...culprits];
}

export function listConflictValues(
  conflict: ListConflict,
  { longest }: AppendsAndReads,
): JsonKey[] {
  if ('value' in conflict) return [jsonKey(conflict.value)];
  if (conflict.kind === 'diverging') {
    const [one, other] = [getReadList(conflict.one), getReadList(conflict.other)];
    const position = one.findIndex((value, at) => !sameJson(value, other[at] ?? null));
    return [one, other].map((list) => jsonKey(list[position] ?? null));
  }
  // Two operations are in the wrong order. For an append, return the element that it appended. For
  // a read, return the first element that it missed.
  return [conflict.first, conflict.second].map((operation) => {
    const isAppend = operation.f === 'append';
    return jsonKey((isAppend ? operation.input : longest[getReadList(operation).length]) ?? null);
  });
}

export function findInversion(
  order: readonly Operation[],
): Pick<Inversion, 'first' | 'second'> | null {
  let lastCallAt = Number.NEGATIVE_INFINITY;
  for (const [position, second] of order.entries()) {
    if (second.returnAt < lastCallAt)
      return { first: findFirstLateOperation(order, position, second), second };
    lastCallAt = Math.max(lastCallAt, second.callAt);
  }
  return null;
}

/** Prefers a read, which can shorten the counterexample by one operation. */
function findFirstLateOperation(
  order: readonly Operation[],
  position: number,
  second: Operation,
): Operation {
  const late = order.slice(0, position).filter(({ callAt }) => callAt > second.returnAt);
  const reads = late.filter(({ f }) => f !== 'append');
  return (reads.length > 0 ? reads : late).reduce((one, other) =>
    other.returnAt < one.returnAt ? other : one,
  );
}
