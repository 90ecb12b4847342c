import { type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type ListConflict, listOperations } from '../../models/list-append/explain.ts';
import { listSeen } from '../../models/list-append/list-append.ts';
import { countLeading } from '../count-leading.ts';
import { type AppendsAndReads, isPrefix } from './appends-and-reads.ts';

/** Two operations whose order contradicts real time. */
interface Inversion {
  /** Comes first in the order, but was called after `second` had returned. */
  readonly first: Operation;
  readonly second: Operation;
}

/** Finds a contradiction among the values that were read, whatever the times; null if there is none. */
export function findConflictInReads({
  appends,
  reads,
  longest,
}: AppendsAndReads): ListConflict | null {
  let previous: Operation | undefined;
  for (const read of reads) {
    // Comparing each read with the next longer one is enough, and takes linear time.
    if (previous !== undefined && !isPrefix(listSeen(previous), listSeen(read))) {
      return { kind: 'diverging', one: previous, other: read };
    }
    previous = read;
  }
  const known = new Set<JsonKey>();
  for (const [place, value] of longest.entries()) {
    const key = jsonKey(value);
    if (!appends.has(key))
      return { kind: 'never appended', read: shortestReadWith(reads, place), value };
    if (known.has(key))
      return { kind: 'duplicate', read: shortestReadWith(reads, place), value, appends: 1 };
    known.add(key);
  }
  return null;
}

/** The shortest read that saw the element at this place of the list. */
export function shortestReadWith(reads: readonly Operation[], place: number): Operation {
  const lengthOf = (number: number) => listSeen(reads[number] as Operation).length;
  const read = reads[countLeading(reads.length, (number) => lengthOf(number) <= place)];
  if (read === undefined) throw new Error('internal error: no read is as long as the longest');
  return read;
}

/** The conflict's operations, and every append that its reads saw. */
export function collectCulprits(conflict: ListConflict, { appends }: AppendsAndReads): Operation[] {
  const culprits = new Set<Operation>();
  for (const operation of listOperations(conflict)) {
    culprits.add(operation);
    if (operation.f === 'append') continue;
    for (const value of listSeen(operation)) {
      const append = appends.get(jsonKey(value));
      if (append !== undefined) culprits.add(append);
    }
  }
  return [...culprits];
}

/** The values that show the conflict, whatever else is in the list. */
export function valuesIn(conflict: ListConflict, { longest }: AppendsAndReads): JsonKey[] {
  if ('value' in conflict) return [jsonKey(conflict.value)];
  if (conflict.kind === 'diverging') {
    const [one, other] = [listSeen(conflict.one), listSeen(conflict.other)];
    const place = one.findIndex((value, at) => !sameJson(value, other[at] ?? null));
    return [one, other].map((list) => jsonKey(list[place] ?? null));
  }
  // A read is before the append of the first element that it lacks.
  return [conflict.first, conflict.second].map((operation) => {
    const isAppend = operation.f === 'append';
    return jsonKey((isAppend ? operation.input : longest[listSeen(operation).length]) ?? null);
  });
}

/** Finds the first place where an order contradicts real time; null if it nowhere does. */
export function findInversion(order: readonly Operation[]): Inversion | null {
  let lastCallAt = Number.NEGATIVE_INFINITY;
  for (const [place, second] of order.entries()) {
    if (second.returnAt < lastCallAt) return { first: firstAnswered(order, place, second), second };
    lastCallAt = Math.max(lastCallAt, second.callAt);
  }
  return null;
}

/**
 * Among the operations before this place that were called too late, the one with the first answer. An append needs a
 * read that shows it, so reads are better.
 */
function firstAnswered(order: readonly Operation[], place: number, second: Operation): Operation {
  const late = order.slice(0, place).filter(({ callAt }) => callAt > second.returnAt);
  const reads = late.filter(({ f }) => f !== 'append');
  return (reads.length > 0 ? reads : late).reduce((one, other) =>
    other.returnAt < one.returnAt ? other : one,
  );
}
