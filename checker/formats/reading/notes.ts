/**
 * What the file reader guessed or ignored. Show these notes with the verdict, which depends on
 * them.
 */
export interface ReadingNotes {
  /** How fields were interpreted, such as `time=ts (ms)`. Empty if nothing was guessed. */
  readonly fields: readonly string[];
  /** The fields that were not used. */
  readonly unused: readonly string[];
  /** Other assumptions, as sentences for the user: `values like 5.0 are read as 5`. */
  readonly remarks: readonly string[];
  /** For each error text that was treated as a timeout, the number of operations that had it. */
  readonly timeouts: Readonly<Record<string, number>>;
}

/** Limits how many different error texts are counted, because each may contain a unique id. */
const MAX_DISTINCT_ERRORS = 20;
const MAX_ERROR_LENGTH = 60;

/** Counts an error text. Once the map is full, new texts are counted as `other errors`. */
export function countError(counts: Map<string, number>, text: string, count = 1): void {
  const short = text.length > MAX_ERROR_LENGTH ? `${text.slice(0, MAX_ERROR_LENGTH)}…` : text;
  const word = counts.has(short) || counts.size < MAX_DISTINCT_ERRORS ? short : 'other errors';
  counts.set(word, (counts.get(word) ?? 0) + count);
}

/** Returns the remark that names the `info` events which were skipped, or null if none were. */
export function describeLoneInfos(names: readonly string[]): string | null {
  const shown = [
    ...names.slice(0, MAX_DISTINCT_ERRORS),
    ...(names[MAX_DISTINCT_ERRORS] ? '…' : ''),
  ];
  return names.length === 0 ? null : `info events without a call are skipped: ${shown.join(', ')}`;
}

/** Returns the remark that names operations whose answers are not checked, if there are any. */
export function describeUnchecked(names: readonly string[]): string[] {
  return names.length === 0
    ? []
    : [`the values that ${names.join(' and ')} answered are not checked`];
}

export function mergeNotes(all: readonly ReadingNotes[]): ReadingNotes {
  const join = (name: 'fields' | 'unused' | 'remarks') => [
    ...new Set(all.flatMap((notes) => notes[name])),
  ];
  const timeouts = new Map<string, number>();
  for (const [word, count] of all.flatMap((notes) => Object.entries(notes.timeouts)))
    countError(timeouts, word, count);
  return {
    fields: join('fields'),
    unused: join('unused'),
    remarks: join('remarks'),
    timeouts: Object.fromEntries(timeouts),
  };
}
