import type { LogEnd } from '../events.ts';

/** An AppendEntries request, by its entries. */
export interface Offer {
  readonly prev: LogEnd;
  /** The last entry of each term in the request. */
  readonly ends: readonly LogEnd[];
}

/**
 * An upper bound of the entries that a node can have. It may have accepted any request that reached
 * it, in any order, but only if it could have the entry before those of the request (§5.3).
 */
export class PossibleLog {
  /** The highest possible index of each term. */
  readonly #byTerm = new Map<number, number>();
  /** Up to this index, the node may have any entry, because entries may not show their terms. */
  #anyUpTo: number;
  /** Requests that do not fit yet. Another thread may handle a later request first. */
  #waiting: Offer[] = [];

  constructor(emptyIndex: number) {
    this.#anyUpTo = emptyIndex;
  }

  allowAnyUpTo(index: number): void {
    this.#anyUpTo = Math.max(this.#anyUpTo, index);
  }

  /** The node may have the entries of a term up to this index. Default: all, as their leader */
  allow(term: number, index: number = Number.POSITIVE_INFINITY): void {
    this.#byTerm.set(term, Math.max(index, this.#byTerm.get(term) ?? index));
  }

  /** The node may have got whatever another one may have. */
  allowAllOf(other: PossibleLog): void {
    other.#settle();
    this.allowAnyUpTo(other.#anyUpTo);
    for (const [term, index] of other.#byTerm) this.allow(term, index);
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

  #has({ index, term }: LogEnd): boolean {
    return index <= Math.max(this.#anyUpTo, this.#byTerm.get(term) ?? this.#anyUpTo);
  }

  #accept({ prev, ends }: Offer): boolean {
    if (!this.#has(prev)) return false;
    for (const { index, term } of ends) this.allow(term, index);
    return true;
  }

  #settle(): void {
    for (let count = -1; count !== this.#waiting.length; ) {
      count = this.#waiting.length;
      this.#waiting = this.#waiting.filter((offer) => !this.#accept(offer));
    }
  }
}
