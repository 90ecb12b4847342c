/** How often a bug shows, and how many runs must pass before it counts as gone. */

/** `failed` of `runs` with fresh seeds showed a bug. */
export interface FailureRate {
  readonly failed: number;
  readonly runs: number;
}

/** The chance that the true rate is beyond a bound. */
const DOUBT = 0.05;

const ROUNDING = 1e-9;

/** Larger counts are scaled down to this at the same rate, which is faster and more cautious. */
const MAX_FAILED = 1000;

/** The lowest rate that is consistent with these failures: the Clopper-Pearson bound at 95 %. */
export function findLowestRate({ failed, runs }: FailureRate): number {
  if (failed === 0) return 0;
  if (failed > MAX_FAILED)
    return findLowestRate({ failed: MAX_FAILED, runs: (runs * MAX_FAILED) / failed });
  let [low, high] = [0, failed / runs];
  for (let step = 0; step < 40; step++) {
    const middle = (low + high) / 2;
    if (1 - sumBinomial(failed - 1, runs, middle) < DOUBT) low = middle;
    else high = middle;
  }
  return low;
}

export function findHighestRate({ failed, runs }: FailureRate): number {
  return 1 - findLowestRate({ failed: runs - failed, runs });
}

/** The chance of at most `most` failures. In logarithms, because single terms underflow. */
function sumBinomial(most: number, runs: number, rate: number): number {
  const logOdds = Math.log(rate) - Math.log1p(-rate);
  let logTerm = runs * Math.log1p(-rate);
  let sum = Math.exp(logTerm);
  for (let count = 1; count <= most; count++) {
    logTerm += Math.log((runs - count + 1) / count) + logOdds;
    sum += Math.exp(logTerm);
  }
  return sum;
}

/**
 * The number of runs after which a bug with this rate would have occurred with this probability.
 * The rate is smoothed, because two failures in two runs do not prove that every run fails.
 */
export function countRunsToRuleOut({ failed, runs }: FailureRate, probability: number): number {
  if (failed === 0) return Infinity;
  return Math.max(1, Math.ceil(Math.log1p(-probability) / Math.log1p(-failed / (runs + 2))));
}

/**
 * The number of passes after which the chance is at most 1 - `probability` that all failures fell
 * on the earlier runs by luck. This is Fisher's exact test in a closed form that errs towards more
 * passes. It assumes nothing about when in a run the bug occurs.
 */
export function countRunsToDiffer({ failed, runs }: FailureRate, probability: number): number {
  if (failed === 0) return Infinity;
  const middle = runs - (failed - 1) / 2;
  return Math.ceil(middle * Math.expm1(-Math.log1p(-probability) / failed) - ROUNDING);
}

export function addRates(rates: readonly FailureRate[]): FailureRate {
  return rates.reduce(
    (sum, { failed, runs }) => ({ failed: sum.failed + failed, runs: sum.runs + runs }),
    { failed: 0, runs: 0 },
  );
}
