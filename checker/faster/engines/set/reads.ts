import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { Duplicate, IncomparableReads } from '../../../core/models/set/explain.ts';

/** The first and the last read that saw a value, as indexes into `SortedReads.reads`. */
export interface ReadRange {
  readonly first: number;
  last: number;
}

/** The reads of the whole set, and the contradictions among them. */
export interface SortedReads {
  /** The reads, sorted by size. In a grow-only set, each is a superset of the previous one. */
  readonly reads: readonly Operation[];
  readonly seen: ReadonlyMap<JsonKey, ReadRange>;
  /** The first read that returned a value more than once, and that value. */
  readonly duplicate: Duplicate | null;
  /** Two reads that each lack a value that the other saw. A grow-only set does not allow this. */
  readonly incomparable: IncomparableReads | null;
}

/** The values that a read of the whole set returned. */
export function getReadValues({ output }: Operation): readonly Json[] {
  return isList(output) ? output : [];
}

/**
 * Sorts the reads of the whole set by size, and compares each with its predecessor. Memory use is
 * proportional to the number of distinct values, not to the total size of the reads.
 */
export function sortReads(unsorted: readonly Operation[]): SortedReads {
  const getSize = (read: Operation) => getReadValues(read).length;
  const reads = unsorted.toSorted((a, b) => getSize(a) - getSize(b) || a.callAt - b.callAt);
  const seen = new Map<JsonKey, ReadRange>();
  let incomparable: IncomparableReads | null = null;
  for (const [readIndex, read] of reads.entries()) {
    let known = 0;
    for (const value of getReadValues(read)) {
      const key = jsonKey(value);
      const by = seen.get(key);
      if (by === undefined) seen.set(key, { first: readIndex, last: readIndex });
      else if (by.last === readIndex)
        return { reads, seen, duplicate: findDuplicate(unsorted), incomparable };
      else {
        by.last = readIndex;
        known += 1;
      }
    }
    // This read must contain all values of the previous read. Counting is enough to check that:
    // until the first conflict, the previous read has exactly the values seen so far.
    const previous = reads[readIndex - 1];
    if (previous === undefined || known === getSize(previous)) continue;
    incomparable ??= compare(previous, read);
  }
  return { reads, seen, duplicate: null, incomparable };
}

/** Builds the conflict for two reads that each contain a value that the other lacks. */
function compare(operation: Operation, other: Operation): IncomparableReads {
  const onlyIn = (first: Operation, second: Operation) => {
    const known = new Set(getReadValues(second).map(jsonKey));
    return getReadValues(first).find((value) => !known.has(jsonKey(value))) ?? null;
  };
  return {
    kind: 'incomparable',
    first: operation,
    other,
    onlyInFirst: onlyIn(operation, other),
    onlyInOther: onlyIn(other, operation),
  };
}

function findDuplicate(reads: readonly Operation[]): Duplicate | null {
  for (const read of reads) {
    const known = new Set<JsonKey>();
    for (const value of getReadValues(read)) {
      if (known.has(jsonKey(value))) return { kind: 'duplicate', read, value };
      known.add(jsonKey(value));
    }
  }
  return null;
}
