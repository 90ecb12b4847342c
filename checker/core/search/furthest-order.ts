import type { Operation } from '../history/operation.ts';
import type { SearchConfiguration } from './configuration.ts';
import { listTrailIds, NONE, type PreparedOperations } from './prepared-operations.ts';

/** The partial linearization that explains the most answers so far. On a tie, the longer wins. */
export class FurthestOrder {
  /** How far this order got: the number of returns that it explains. */
  event = 0;
  /** The initial state of this order, as an index into the initial states that the search tries. */
  start = 0;
  /** The same for the order that the search is trying now. */
  currentStart = 0;
  readonly #prepared: PreparedOperations;
  readonly #trail: number[] = [];
  /** The length of the common prefix of `#trail` and the search's current undo log. */
  #shared = 0;

  constructor(prepared: PreparedOperations) {
    this.#prepared = prepared;
  }

  get order(): readonly number[] {
    return listTrailIds(this.#trail, this.#prepared);
  }

  /** The first operation whose answer this order does not explain; undefined if it explains all. */
  get violatingOperation(): Operation | undefined {
    const { operations, returnOrder } = this.#prepared;
    return operations[returnOrder[this.event] ?? NONE];
  }

  /**
   * Saves the search's current order if it beats the best order so far. Copies only the part that
   * differs, so that all updates together take linear time.
   */
  update({ event, trail }: SearchConfiguration): void {
    if (event < this.event) return;
    // If both orders explain equally many returns, keep the one with more operations.
    if (event === this.event && trail.length <= this.#trail.length) return;
    this.event = event;
    this.start = this.currentStart;
    this.#trail.length = this.#shared;
    for (let i = this.#shared; i < trail.length; i++) this.#trail.push(trail[i] ?? 0);
    this.#shared = trail.length;
  }

  /** Records that the search has shortened its undo log to `length`. Call it on every backtrack. */
  undoTo(length: number): void {
    this.#shared = Math.min(this.#shared, length);
  }
}
