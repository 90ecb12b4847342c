import type { Search } from '../search/search.ts';

/** Steps for any object, and for each of its operations. With built-in models, a million take well under a second. */
const STEPS = { each: 1_000_000, perOperation: 30, max: 6_000_000 };
const STEPS_PER_SLICE = 2_000;

/**
 * The work that may go into finding an object's first wrong answer. It is counted in steps, so that a busy machine finds
 * the same answer. Only the time limit of the whole check ends it earlier.
 */
export class StepBudget {
  #left: number;
  #whole: StepBudget | null = null;
  readonly #hasTime: () => boolean;

  constructor(operations: number, hasTime: () => boolean) {
    this.#left = Math.min(STEPS.each + STEPS.perOperation * operations, STEPS.max);
    this.#hasTime = hasTime;
  }

  /** Looking at an operation counts as a step. @returns false if the budget is used up */
  take(steps: number): boolean {
    this.#left -= steps;
    return this.#left >= 0 && (this.#whole?.take(steps) ?? this.#hasTime());
  }

  /** A budget that takes its steps from this one, and at most half of those that are left. */
  half(): StepBudget {
    const part = new StepBudget(0, () => true);
    part.#left = this.#left / 2;
    part.#whole = this;
    return part;
  }

  /** Runs the search until it ends or the budget is used up. */
  run(search: Search): Search {
    // The last slice is seldom used up, and free.
    while (search.run(STEPS_PER_SLICE) === 'running' && this.take(STEPS_PER_SLICE));
    search.abandon();
    return search;
  }
}
