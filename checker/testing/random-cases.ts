import { env } from 'node:process';

/** True under `npm run test:long`, which tries more random cases. */
const IS_LONG = env.SPLITBRAIN_TEST_LONG === '1';

/** Added to the seeds, so that a nightly run tries new cases. */
const SEED_OFFSET = Number(env.SPLITBRAIN_TEST_SEED ?? 0);
if (!Number.isInteger(SEED_OFFSET) || SEED_OFFSET < 0 || SEED_OFFSET >= 2 ** 30) {
  throw new Error('SPLITBRAIN_TEST_SEED must be a whole number from 0 to below 2^30');
}

/** The fraction of cases that a long run tries: half by default, all if a seed offset is set. */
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
 * Returns the first seed and the number of cases for a random test. The number varies, so a test
 * should assert percentages, never fixed counts.
 *
 * @param longRuns the maximum number of cases in `npm run test:long`. A normal run tries a tenth.
 */
export function randomCases(longRuns: number, firstSeed: number): RandomCases {
  const runs = Math.ceil(IS_LONG ? longRuns * LONG_SHARE : longRuns / 10);
  const seed = firstSeed + SEED_OFFSET;
  return { seed, runs, numRuns: runs, title: `${runs} cases from seed ${seed}` };
}
