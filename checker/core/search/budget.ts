import type { Search } from './search.ts';

const STEPS_PER_SLICE = 200;

/** Is told the steps that were just taken, and says whether the work may go on. */
export type StepBudget = (steps: number) => boolean;

/** A budget that ends after `maxSteps`, or when the time is over. */
export function limitSteps(maxSteps: number, hasTime: () => boolean): StepBudget {
  let left = maxSteps;
  return (steps) => {
    left -= steps;
    return left > 0 && hasTime();
  };
}

/** Runs work to its end, or until the budget is used up. */
export function finish<Result>(
  work: Generator<number, Result | null>,
  budget: StepBudget,
): Result | null {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    if (!budget(value)) return work.return(null).value as null;
  }
}

/** Runs a search until it ends or the budget is used up. */
export function runSearch(search: Search, budget: StepBudget): Search {
  finish(search.work(STEPS_PER_SLICE), budget);
  return search;
}
