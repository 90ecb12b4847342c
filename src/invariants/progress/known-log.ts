/** Where the terms of a log begin, rising. The term of an entry before the first is unknown. */
export type TermStarts = readonly (readonly [firstIndex: number, term: number])[];

/** What the events show of a node's log. */
export interface KnownLog {
  readonly lastIndex: number;
  /** Null if the node has not shown it. */
  readonly commitIndex: number | null;
  readonly terms: TermStarts;
}

/** Earlier terms are forgotten, so that a run with many elections needs little memory. */
const MAX_TERMS = 16;

/** Undefined if the term is unknown. It does not check that the log reaches this far. */
export function findEntryTerm(terms: TermStarts, index: number): number | undefined {
  return terms.findLast(([firstIndex]) => firstIndex <= index)?.[1];
}

/** The terms of a log that is cut after `lastIndex`. */
export function cutAfter(terms: TermStarts, lastIndex: number): TermStarts {
  const isWhole = (terms.at(-1)?.[0] ?? lastIndex) <= lastIndex;
  return isWhole ? terms : terms.filter(([firstIndex]) => firstIndex <= lastIndex);
}

/** Forgets the terms of the entries before `index`. */
export function cutBefore(terms: TermStarts, index: number): TermStarts {
  const term = findEntryTerm(terms, index);
  if (term === undefined) return terms;
  return [[index, term], ...terms.filter(([firstIndex]) => firstIndex > index)];
}

/** The terms of a log that gets an entry. */
export function addEntry(terms: TermStarts, index: number, term: number): TermStarts {
  const before = cutAfter(terms, index - 1);
  return before.at(-1)?.[1] === term ? before : [...before.slice(1 - MAX_TERMS), [index, term]];
}

/** The terms of a log of which only the last entry is known. */
export function knowOnlyEnd(lastIndex: number, lastTerm: number): TermStarts {
  return lastIndex >= 0 && lastTerm > 0 ? [[lastIndex, lastTerm]] : [];
}

export function areSameTerms(starts: TermStarts, other: TermStarts): boolean {
  if (starts === other) return true;
  return (
    starts.length === other.length &&
    starts.every(([index, term], i) => index === other[i]?.[0] && term === other[i][1])
  );
}
