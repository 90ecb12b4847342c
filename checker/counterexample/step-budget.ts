import type { Search } from '../search/search.ts';

/**
 * The step budget of one object: a million steps plus 30 per operation, up to six million. With
 * built-in models, a million steps take well under a second.
 */
const STEPS = { each: 1_000_000, perOperation: 30, max: 6_000_000 };
const STEPS_PER_SLICE = 2_000;

/**
 * The budget for finding an object's first wrong answer. It counts steps instead of time, so that a
 * busy machine reports the same answer. The time limit of the whole check still applies.
 */
export class StepBudget {
  #left: number;
  #whole: StepBudget | null = null;
  readonly #hasTime: () => boolean;

  constructor(operations: number, hasTime: () => boolean) {
    this.#left = Math.min(STEPS.each + STEPS.perOperation * operations, STEPS.max);
    this.#hasTime = hasTime;
  }

  /**
   * Deducts steps from the budget. Returns false if the steps or the time have run out. Callers
   * charge one step for each search step, and one for each operation that they scan.
   */
  take(steps: number): boolean {
    this.#left -= steps;
    return this.#left >= 0 && (this.#whole?.take(steps) ?? this.#hasTime());
  }

  /** Returns a sub-budget that can spend at most half of the remaining steps of this one. */
  half(): StepBudget {
    const part = new StepBudget(0, () => true);
    part.#left = this.#left / 2;
    part.#whole = this;
    return part;
  }

  /** Runs the search until it ends or the budget is used up. */
  run(search: Search): Search {
    // The last batch of steps is not deducted, because the search usually ends early in that batch.
    while (search.run(STEPS_PER_SLICE) === 'running' && this.take(STEPS_PER_SLICE));
    search.abandon();
    return search;
  }
}
