/** What was guessed or left out when a file was read. A verdict rests on this, so show it with the verdict. */
export interface ReadingNotes {
  /** Which field was taken for what, much as `--fields` would say it: `time=ts (ms)`. Empty if nothing was guessed. */
  readonly fields: readonly string[];
  /** The fields that were not used. */
  readonly unused: readonly string[];
  /** Other assumptions, and other readings that have another verdict. */
  readonly remarks: readonly string[];
  /** The errors that were taken for timeouts, and how many operations have each. */
  readonly timeouts: Readonly<Record<string, number>>;
}

/** Errors may have details that make each one different. */
const MAX_WORDS = 20;
const MAX_WORD_LENGTH = 60;

/** Counts a word. Beyond the first few, all count as `other errors`. */
export function countWord(counts: Map<string, number>, text: string, count = 1): void {
  const short = text.length > MAX_WORD_LENGTH ? `${text.slice(0, MAX_WORD_LENGTH)}…` : text;
  const word = counts.has(short) || counts.size < MAX_WORDS ? short : 'other errors';
  counts.set(word, (counts.get(word) ?? 0) + count);
}

/** The notes of several files together. */
export function mergeNotes(all: readonly ReadingNotes[]): ReadingNotes {
  const join = (name: 'fields' | 'unused' | 'remarks') => [
    ...new Set(all.flatMap((notes) => notes[name])),
  ];
  const timeouts = new Map<string, number>();
  for (const [word, count] of all.flatMap((notes) => Object.entries(notes.timeouts)))
    countWord(timeouts, word, count);
  return {
    fields: join('fields'),
    unused: join('unused'),
    remarks: join('remarks'),
    timeouts: Object.fromEntries(timeouts),
  };
}
