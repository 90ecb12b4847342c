import type { LogEnd } from '../events.ts';

/** Stands for the end of a log that nobody has seen. It is a number in JSON too. */
export const ANY_INDEX: number = Number.MAX_SAFE_INTEGER;

/** An AppendEntries request, by its entries. */
export interface Offer {
  readonly prev: LogEnd;
  /** The last entry of each term in the request. */
  readonly ends: readonly LogPart[];
}

/** The entries of one term up to an index. With `null`, those of any term. */
export interface LogPart {
  readonly term: number | null;
  readonly index: number;
}

/** Whether a node can have an entry. It is empty if understood messages show that it can. */
interface Judgement {
  /** The entry, if it cannot. */
  readonly lacks?: LogEnd;
  /** The unclear message that lets it pass. */
  readonly excuse?: string;
}

/**
 * An upper bound of the entries that a node can have. It may have accepted any request that reached
 * it, in any order, but only if it could have the entry before those of the request (§5.3).
 */
export class PossibleLog {
  /** The highest possible index of each term. Entries may not show their terms: see `LogPart`. */
  readonly #known = new Map<LogPart['term'], number>();
  /** The same for what only unclear messages may have brought. */
  readonly #guessed = new Map<
    LogPart['term'],
    { readonly index: number; readonly about: string }
  >();
  /** Requests that do not fit yet. Another thread may handle a later request first. */
  #waiting: Offer[] = [];

  constructor(emptyIndex: number) {
    this.#known.set(null, emptyIndex);
  }

  /** The node may have the entries of a term up to this index. Default: all, as their leader */
  allow(term: LogPart['term'], index: number = ANY_INDEX): void {
    this.#known.set(term, Math.max(index, this.#known.get(term) ?? index));
  }

  /** Another node leads this term, so this one has written none of its entries. */
  forbid(term: number): void {
    if (this.#known.get(term) === ANY_INDEX) this.#known.delete(term);
  }

  /** The node got a snapshot of this log up to `limit`. */
  allowParts(parts: readonly LogPart[], limit: number): void {
    for (const { term, index } of parts) this.allow(term, Math.min(index, limit));
  }

  /** An unclear message may have brought this log up to `limit`. */
  allowGuess(parts: readonly LogPart[], limit: number, about: string): void {
    for (const part of parts) {
      const index = Math.min(part.index, limit);
      if (index > (this.#guessed.get(part.term)?.index ?? 0)) {
        this.#guessed.set(part.term, { index, about });
      }
    }
  }

  /** All that the node may have, and so may pass on. */
  listParts(): readonly LogPart[] {
    this.#settle();
    return [
      ...Array.from(this.#known, ([term, index]) => ({ term, index })),
      ...Array.from(this.#guessed, ([term, { index }]) => ({ term, index })),
    ];
  }

  receive(offer: Offer): void {
    if (!this.#accept(offer)) this.#waiting.push(offer);
  }

  /** The node's process ended, so it will handle no more of the requests that it got. */
  restart(): void {
    this.#settle();
    this.#waiting = [];
  }

  mayHave(entry: LogEnd): boolean {
    if (!this.#has(entry)) this.#settle();
    return this.#has(entry);
  }

  /**
   * A guess without a limit lets every entry of its term pass, so it counts even if none is needed.
   */
  judge(entry: LogEnd): Judgement {
    if (!this.mayHave(entry)) return { lacks: entry };
    const guess = this.#findGuess(entry);
    const isBlind = guess !== undefined && (guess.index === ANY_INDEX || !this.#isKnown(entry));
    return isBlind ? { excuse: guess.about } : {};
  }

  #has(entry: LogEnd): boolean {
    return this.#isKnown(entry) || this.#findGuess(entry) !== undefined;
  }

  #isKnown({ index, term }: LogEnd): boolean {
    const any = this.#known.get(null) ?? 0;
    return index <= Math.max(any, this.#known.get(term) ?? any);
  }

  #findGuess({ index, term }: LogEnd): { index: number; about: string } | undefined {
    const guesses = [this.#guessed.get(term), this.#guessed.get(null)];
    return guesses.find((guess) => guess !== undefined && index <= guess.index);
  }

  #accept({ prev, ends }: Offer): boolean {
    if (!this.#has(prev)) return false;
    // If the request only fits a guess, so do its entries.
    const about = this.#isKnown(prev) ? undefined : this.#findGuess(prev)?.about;
    if (about === undefined) this.allowParts(ends, ANY_INDEX);
    else this.allowGuess(ends, ANY_INDEX, about);
    return true;
  }

  #settle(): void {
    for (let count = -1; count !== this.#waiting.length; ) {
      count = this.#waiting.length;
      this.#waiting = this.#waiting.filter((offer) => !this.#accept(offer));
    }
  }
}
