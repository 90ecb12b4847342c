import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Duplicate, IncomparableReads } from '../../models/set/explain.ts';

/** The reads that saw a value, as places among the sorted reads. */
export interface Seen {
  readonly first: number;
  last: number;
}

/** What the reads of the whole set say. */
export interface SortedReads {
  /**
   * Sorted by how much they returned. So if the set only grows, each saw all that the previous one
   * saw.
   */
  readonly reads: readonly Operation[];
  readonly seen: ReadonlyMap<JsonKey, Seen>;
  /** The first read that returned a value more than once, and that value. */
  readonly duplicate: Duplicate | null;
  /** Proves that the set did not only grow. */
  readonly incomparable: IncomparableReads | null;
}

/** The values that a read of the whole set returned. */
export function valuesOf({ output }: Operation): readonly Json[] {
  return isList(output) ? output : [];
}

/**
 * Sorts the reads of the whole set, and compares each with the one before it. The memory grows with
 * the number of values, not with the size of all reads.
 */
export function sortReads(unsorted: readonly Operation[]): SortedReads {
  const sizeOf = (read: Operation) => valuesOf(read).length;
  const reads = unsorted.toSorted((a, b) => sizeOf(a) - sizeOf(b) || a.callAt - b.callAt);
  const seen = new Map<JsonKey, Seen>();
  let incomparable: IncomparableReads | null = null;
  for (const [place, read] of reads.entries()) {
    let known = 0;
    for (const value of valuesOf(read)) {
      const key = jsonKey(value);
      const by = seen.get(key);
      if (by === undefined) seen.set(key, { first: place, last: place });
      else if (by.last === place)
        return { reads, seen, duplicate: findDuplicate(unsorted), incomparable };
      else {
        by.last = place;
        known += 1;
      }
    }
    // If the previous read saw every value known so far, this one must have seen as many of them.
    const previous = reads[place - 1];
    if (previous === undefined || known === sizeOf(previous)) continue;
    incomparable ??= compare(previous, read);
  }
  return { reads, seen, duplicate: null, incomparable };
}

/** @param one lacks a value that the other read saw, and the other way round */
function compare(one: Operation, other: Operation): IncomparableReads {
  const onlyIn = (first: Operation, second: Operation) => {
    const known = new Set(valuesOf(second).map(jsonKey));
    return valuesOf(first).find((value) => !known.has(jsonKey(value))) ?? null;
  };
  return {
    kind: 'incomparable',
    one,
    other,
    onlyInOne: onlyIn(one, other),
    onlyInOther: onlyIn(other, one),
  };
}

function findDuplicate(reads: readonly Operation[]): Duplicate | null {
  for (const read of reads) {
    const known = new Set<JsonKey>();
    for (const value of valuesOf(read)) {
      if (known.has(jsonKey(value))) return { kind: 'duplicate', read, value };
      known.add(jsonKey(value));
    }
  }
  return null;
}
