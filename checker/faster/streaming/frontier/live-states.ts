import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { type Model, REFUSED } from '../../../core/models/model.ts';
import { StateNumbers } from '../../../core/search/states.ts';
import type { Memory } from '../../../memory.ts';

/** Unused states are discarded only when the total number of states exceeds this. */
const MAX_STATES_BEFORE_CLEANUP = 256;

/** Gives each state an id, and can discard the states that are no longer in use. */
export class LiveStates {
  readonly #model: Model;
  readonly #numbers: StateNumbers;

  /** @param first the initial state, which gets the id 0 */
  constructor(model: Model, memory: Memory, first: Json) {
    this.#model = model;
    this.#numbers = new StateNumbers(model, memory);
    this.#numbers.intern(first);
  }

  /** True if a state could not be stored because the memory ran out. */
  get isFull(): boolean {
    return this.#numbers.isFull;
  }

  get size(): number {
    return this.#numbers.size;
  }

  /** Returns the id of a state, which may be new. Check `isFull` afterwards. */
  add(state: Json): number {
    return this.#numbers.intern(state);
  }

  at(state: number): Json {
    return this.#numbers.at(state);
  }

  /**
   * Applies the operation to a state, and returns the id of the new state. Returns -1 if the model
   * refuses the operation, or if memory has run out.
   */
  after(state: number, operation: Operation): number {
    const before = this.at(state);
    const next = this.#model.step(before, operation);
    if (next === REFUSED) return -1;
    return next === before ? state : this.#numbers.intern(next);
  }

  /**
   * Discards all states except those in `live`. Does nothing if that would free little memory.
   *
   * @returns a map from old to new state ids, or null if nothing was discarded
   */
  forgetUnused(live: Iterable<number>, liveCount: number): Map<number, number> | null {
    if (this.size <= MAX_STATES_BEFORE_CLEANUP || this.size <= liveCount * 4) return null;
    const old = this.#numbers.clear();
    const renumbered = new Map<number, number>();
    for (const state of live) {
      if (!renumbered.has(state)) {
        renumbered.set(state, this.#numbers.intern(old[state] as Json));
      }
    }
    return renumbered;
  }

  clear(): void {
    this.#numbers.clear();
  }
}
