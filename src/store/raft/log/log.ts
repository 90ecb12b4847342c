import { assert } from '../assert.ts';
import type { Entry } from '../messages.ts';

/** The index and term of an entry. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/**
 * The replicated log in memory. Indices start at 1; index 0 with term 0 stands for the empty log.
 * Compaction (§7) removes entries from the start and keeps only the index and term of the last one:
 * `base`.
 *
 * Invariant: entries follow `base` without gaps, and their terms never decrease.
 */
export class RaftLog {
  #base: LogPosition;
  #entries: Entry[] = [];

  constructor(entries: readonly Entry[] = [], base: LogPosition = { index: 0, term: 0 }) {
    this.#base = base;
    for (const entry of entries) this.append(entry);
  }

  /** The last compacted entry; index 0 if there is none. */
  get base(): LogPosition {
    return this.#base;
  }

  /** The index of the first entry after `base`, even if there is none yet. */
  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.#base.term;
  }

  /** The term of the entry at `index`. 0 at index 0; undefined after the end and before `base`. */
  termAt(index: number): number | undefined {
    if (index === this.#base.index) return this.#base.term;
    return this.#entries[index - this.firstIndex]?.term;
  }

  /**
   * The entries from `from` to `to`, inclusive, without those that are compacted or do not exist.
   */
  slice(from: number, to: number): Entry[] {
    const start = Math.max(0, from - this.firstIndex);
    return this.#entries.slice(start, Math.max(start, to - this.#base.index));
  }

  append(entry: Entry): void {
    assert(entry.index === this.lastIndex + 1, 'an entry leaves a gap in the log', () => ({
      lastIndex: this.lastIndex,
      index: entry.index,
    }));
    assert(entry.term >= this.lastTerm, 'terms decrease along the log', () => ({
      lastTerm: this.lastTerm,
      term: entry.term,
      index: entry.index,
    }));
    this.#entries.push(entry);
  }

  /** Removes the entry at `from` and all after it. */
  truncateFrom(from: number): void {
    const { firstIndex, lastIndex } = this;
    assert(from >= firstIndex && from <= lastIndex, 'truncation outside the log', () => ({
      from,
      firstIndex,
      lastIndex,
    }));
    this.#entries.length = from - firstIndex;
  }

  /** §7: removes the entry at `index` and all before it, because a snapshot contains them. */
  compactTo(index: number): void {
    const term = this.termAt(index);
    assert(term !== undefined, 'compaction outside the log', () => ({
      index,
      base: this.#base.index,
      lastIndex: this.lastIndex,
    }));
    this.#entries = this.#entries.slice(index - this.#base.index);
    this.#base = { index, term };
  }

  /** §7: removes all entries, because a snapshot from the leader replaces them. */
  resetTo(base: LogPosition): void {
    this.#entries = [];
    this.#base = base;
  }

  /** The first index with the same term as the entry at `index`. Ignores compacted entries. */
  firstIndexOfTermAt(index: number): number {
    const term = this.termAt(index);
    let first = index;
    while (first > this.firstIndex && this.termAt(first - 1) === term) first--;
    return first;
  }

  /**
   * The index of the first entry with a term higher than `term`, or the index after the last entry.
   */
  firstIndexAboveTerm(term: number): number {
    let low = this.firstIndex;
    let high = this.lastIndex + 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.termAt(middle) ?? 0) > term) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /**
   * The index of the last entry with term `term`, or 0. Binary search, because terms never
   * decrease.
   */
  lastIndexOfTerm(term: number): number {
    let low = this.#base.index;
    let high = this.lastIndex;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((this.termAt(middle) ?? 0) <= term) low = middle;
      else high = middle - 1;
    }
    return this.termAt(low) === term ? low : 0;
  }
}

/** The total number of characters in the commands of these entries. */
export function totalLength(entries: readonly Entry[]): number {
  return entries.reduce((sum, { command }) => sum + command.length, 0);
}
