/** The capacity of the token bucket: it holds the tokens of this many events. */
const SAVED_EVENTS = 64;

/**
 * A token bucket that limits the work of the streaming check. Examining one candidate order (a
 * `FrontierConfiguration`) costs one token. Each event adds tokens, and unused tokens are saved for
 * harder events. Unlike a time limit, this behaves the same on every machine.
 */
export class Allowance {
  readonly #perEvent: number;
  #left: number;

  /** @param perEvent how many tokens each event adds; `Infinity` for no limit */
  constructor(perEvent: number) {
    this.#perEvent = perEvent;
    this.#left = perEvent * SAVED_EVENTS;
  }

  refill(): void {
    this.#left = Math.min(this.#left + this.#perEvent, this.#perEvent * SAVED_EVENTS);
  }

  /** Spends tokens. Returns false if the bucket is now empty. */
  spend(configurations: number): boolean {
    this.#left = Math.max(0, this.#left - configurations);
    return this.#left > 0;
  }
}
