/** The capacity of the token bucket: it holds the tokens of this many events. */
const SAVED_EVENTS = 64;

/**
 * A token bucket that limits how many configurations may be examined. Each event adds tokens, and
 * unused ones are saved for harder events. Unlike a time limit, this behaves the same on every
 * machine.
 */
export class Allowance {
  readonly #perEvent: number;
  #left: number;

  /** @param perEvent how many configurations may be examined per event; `Infinity` for no limit */
  constructor(perEvent: number) {
    this.#perEvent = perEvent;
    this.#left = perEvent * SAVED_EVENTS;
  }

  /** Adds the tokens for one event. */
  refill(): void {
    this.#left = Math.min(this.#left + this.#perEvent, this.#perEvent * SAVED_EVENTS);
  }

  /** Spends tokens. Returns false if the bucket is now empty. */
  spend(configurations: number): boolean {
    this.#left = Math.max(0, this.#left - configurations);
    return this.#left > 0;
  }
}
