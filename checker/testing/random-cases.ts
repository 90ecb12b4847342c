import { env } from 'node:process';

/** True under `npm run test:long`, which tries more random cases. */
const IS_LONG = env.SPLITBRAIN_TEST_LONG === '1';

/** Added to the seeds, so that a nightly run tries new cases. */
const SEED_OFFSET = Number(env.SPLITBRAIN_TEST_SEED ?? 0);
if (!Number.isInteger(SEED_OFFSET) || SEED_OFFSET < 0 || SEED_OFFSET >= 2 ** 30) {
  throw new Error('SPLITBRAIN_TEST_SEED must be a whole number from 0 to below 2^30');
}

/** The share of its cases that a long test runs: all with new seeds, half with the fixed ones. */
const LONG_SHARE = SEED_OFFSET > 0 ? 1 : 0.5;

/** The random cases that a `*.random.test.ts` file tries. */
export interface RandomCases {
  /** The first seed. */
  readonly seed: number;
  readonly runs: number;
  /** An alias of `runs`, for fast-check. */
  readonly numRuns: number;
  /** For the title of the test: `5000 cases from seed 7`. */
  readonly title: string;
}

/**
 * Returns the first seed and the number of cases for a random test. `npm run test:long` tries up to
 * `longRuns` cases, and a normal run a tenth of `longRuns`. Because `runs` varies, a test should
 * assert a share of it, never a fixed count.
 */
export function randomCases(longRuns: number, firstSeed: number): RandomCases {
  const runs = Math.ceil(IS_LONG ? longRuns * LONG_SHARE : longRuns / 10);
  const seed = firstSeed + SEED_OFFSET;
  return { seed, runs, numRuns: runs, title: `${runs} cases from seed ${seed}` };
}
