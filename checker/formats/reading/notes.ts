/**
 * What the file reader guessed or ignored. Show these notes with the verdict, which depends on
 * them.
 */
export interface ReadingNotes {
  /** The field mapping, in `--fields` syntax: `time=ts (ms)`. Empty if nothing was guessed. */
  readonly fields: readonly string[];
  /** The fields that were not used. */
  readonly unused: readonly string[];
  /** Further assumptions, and alternative readings that give a different verdict. */
  readonly remarks: readonly string[];
  /** The errors that were treated as timeouts, each with its number of operations. */
  readonly timeouts: Readonly<Record<string, number>>;
}

/** Error texts may contain ids that make each one unique, so the number of entries is limited. */
const MAX_DISTINCT_ERRORS = 20;
const MAX_ERROR_LENGTH = 60;

/** Counts an error text. Once the map is full, new texts are counted as `other errors`. */
export function countError(counts: Map<string, number>, text: string, count = 1): void {
  const short = text.length > MAX_ERROR_LENGTH ? `${text.slice(0, MAX_ERROR_LENGTH)}…` : text;
  const word = counts.has(short) || counts.size < MAX_DISTINCT_ERRORS ? short : 'other errors';
  counts.set(word, (counts.get(word) ?? 0) + count);
}

/** Combines the notes of several files. */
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
