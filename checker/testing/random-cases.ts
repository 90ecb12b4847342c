import { env } from 'node:process';

/** `npm run test:nightly` tries all cases. The other commands try a sample. */
const IS_NIGHTLY = env.SPLITBRAIN_TEST_LONG === '1';

/** Added to the seeds, so that a nightly run tries new cases. */
const SEED_OFFSET = Number(env.SPLITBRAIN_TEST_SEED ?? 0);
if (!Number.isInteger(SEED_OFFSET) || SEED_OFFSET < 0 || SEED_OFFSET >= 2 ** 30) {
  throw new Error('SPLITBRAIN_TEST_SEED must be a whole number from 0 to below 2^30');
}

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
 * @param allRuns the number of cases in the nightly workflow
 * @param percent how many of them `npm run test:long` tries. It must be enough for what the test
 *   has to cover
 */
export function randomCases(allRuns: number, firstSeed: number, percent = 4): RandomCases {
  const runs = IS_NIGHTLY ? allRuns : Math.ceil((allRuns * percent) / 100);
  const seed = firstSeed + SEED_OFFSET;
  return { seed, runs, numRuns: runs, title: `${runs} cases from seed ${seed}` };
}

/**
 * Cases that test the same behaviour, such as seeds. Only the nightly tests try more than the
 * first.
 */
export function repetitions<Case>(cases: readonly Case[]): readonly Case[] {
  return IS_NIGHTLY ? cases : cases.slice(0, 1);
}
