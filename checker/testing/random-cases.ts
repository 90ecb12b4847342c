import { env } from 'node:process';

/** `npm run test:long` sets this. Otherwise, tests try a tenth of their random cases. */
const IS_LONG = env.SPLITBRAIN_TEST_LONG === '1';

/** Added to the seeds, so that a nightly run tries new cases. */
const SEED_OFFSET = Number(env.SPLITBRAIN_TEST_SEED ?? 0);
if (!Number.isInteger(SEED_OFFSET) || SEED_OFFSET < 0 || SEED_OFFSET >= 2 ** 30) {
  throw new Error('SPLITBRAIN_TEST_SEED must be a whole number from 0 to below 2^30');
}

/** The usual seeds are the same in each run, so half of their cases are enough. */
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
 * Returns the seeds for a random test. `npm run test:long` tries `longRuns` cases, and a normal run
 * tries a tenth as many. So a test should assert a share of `runs`, never a fixed number of cases.
 */
export function randomCases(longRuns: number, firstSeed: number): RandomCases {
  const runs = Math.ceil(IS_LONG ? longRuns * LONG_SHARE : longRuns / 10);
  const seed = firstSeed + SEED_OFFSET;
  return { seed, runs, numRuns: runs, title: `${runs} cases from seed ${seed}` };
}
