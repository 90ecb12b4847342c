/** How often a bug shows, and how many runs must pass before it counts as gone. */

/** `failed` of `runs` with fresh seeds showed a bug. */
export interface FailureRate {
  readonly failed: number;
  readonly runs: number;
}

/** The chance that the true rate is beyond a bound. */
const DOUBT = 0.05;

const ROUNDING = 1e-9;

/** More failures count as so many, at the same rate. That is quicker, and only more cautious. */
const MAX_FAILED = 1000;

/** The lowest rate that explains so many failures: the bound of Clopper and Pearson, at 95 %. */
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
 * After so many runs, a bug with this rate has shown with this probability. Two failures in two
 * runs do not show that every run fails.
 */
export function countRunsToRuleOut({ failed, runs }: FailureRate, probability: number): number {
  if (failed === 0) return Infinity;
  return Math.max(1, Math.ceil(Math.log1p(-probability) / Math.log1p(-failed / (runs + 2))));
}

/**
 * After so many passes, luck explains with at most 1 - `probability` why all failures fell on the
 * earlier runs. It is Fisher's exact test in a closed form that errs towards more passes, and
 * assumes nothing about when a bug shows.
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
