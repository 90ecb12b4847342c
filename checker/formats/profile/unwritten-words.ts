import type { AnswerSummary } from '../../core/models/answer-meanings.ts';
import { MAX_REMEMBERED } from './column.ts';

/**
 * Matches what a recorder may write for no value: a text without digits, a negative number, or
 * HTTP's 404. `v17` and `a` are data. `--fields` cannot name commas or surrounding spaces.
 */
const WORD = /^(?! |[a-zA-Z]$)(?:(?:[^\d,]|404){1,60}|-\d+)(?<! )$/;

/** Counts the answers like `NotFound` or -1 that no client wrote. They may stand for no value. */
export class UnwrittenWords {
  readonly #counts = new Map<string, number>();
  /** The summary forgets old writes, but a key may keep its value for the whole history. */
  readonly #written = new Set<string>();

  addWrite(value: unknown): void {
    const word = toWord(value);
    if (word === null) return;
    this.#counts.delete(word);
    if (this.#written.size < MAX_REMEMBERED) this.#written.add(word);
  }

  addAnswer(value: unknown, summary: AnswerSummary): void {
    const word = toWord(value);
    if (word === null || this.#written.has(word)) return;
    const count = this.#counts.get(word);
    if (count !== undefined) this.#counts.set(word, count + 1);
    else if (this.#counts.size < MAX_REMEMBERED && !summary.isWritten(value))
      this.#counts.set(word, 1);
  }

  /** Adds another file of the same history. One client may read what another one wrote. */
  merge(other: UnwrittenWords): void {
    for (const [word, count] of other.#counts)
      this.#counts.set(word, count + (this.#counts.get(word) ?? 0));
    for (const word of other.#written) this.#written.add(word);
  }

  /** The most frequent word comes first. */
  list(): string[] {
    return [...this.#counts]
      .sort(([, a], [, b]) => b - a)
      .flatMap(([word]) => (this.#written.has(word) ? [] : word));
  }
}

function toWord(value: unknown): string | null {
  // Most values are such numbers, and need no conversion.
  if (typeof value === 'number' && value >= 0 && value !== 404) return null;
  return typeof value !== 'object' && value !== true && WORD.test(`${value}`) ? `${value}` : null;
}
