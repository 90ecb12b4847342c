/** The bucket holds at most the allowance of this many events. */
const SAVED_EVENTS = 64;

/**
 * Limits how many configurations may be examined, as a token bucket: each event adds some, and what
 * is left over is saved for a harder event. Unlike a time limit, it has the same effect on every
 * machine.
 */
export class Allowance {
  readonly #perEvent: number;
  #left: number;

  /** @param perEvent how many configurations each event adds; `Infinity` for no limit */
  constructor(perEvent: number) {
    this.#perEvent = perEvent;
    this.#left = perEvent * SAVED_EVENTS;
  }

  /** Must be called for each event. */
  refill(): void {
    this.#left = Math.min(this.#left + this.#perEvent, this.#perEvent * SAVED_EVENTS);
  }

  /** Spends tokens. Returns false if the bucket is now empty. */
  spend(configurations: number): boolean {
    this.#left = Math.max(0, this.#left - configurations);
    return this.#left > 0;
  }
}
