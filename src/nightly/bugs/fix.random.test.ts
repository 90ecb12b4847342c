import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { Random } from '../../base/random.ts';
import { lineOf } from '../testing/nights.ts';
import { judgeBug } from './fix.ts';
import { makeClaimReproducer } from './reproducers.ts';

const CASES = randomCases(1, 1);
const BUGS = 5000;
const RUN_SECONDS = 30;
const usual = makeClaimReproducer(lineOf(1, { cluster: 'docker', durationMs: 1000 * RUN_SECONDS }));
/** A night verifies a fix with a scenario, and a bisection also with random runs. */
const WAYS = [
  { reproducer: { ...usual, source: 'simplest', file: {} }, isBisecting: false },
  { reproducer: usual, isBisecting: true },
] as const;

/** The second in which a run would go wrong if it went on for ever. */
type DrawFailure = (random: Random) => number;

const steadily =
  (gap: number, from = 0): DrawFailure =>
  (random) =>
    from - gap * Math.log(random.between(1, 1e6) / 1e6);
const once =
  (percent: number): DrawFailure =>
  (random) =>
    random.chance(percent) ? 2 : Infinity;

// The night may end at any time, so the rate is measured with one failure, or with five.
test.each([
  ['every 8 s', steadily(8)],
  ['every minute', steadily(60)],
  ['every 10 minutes', steadily(600)],
  ['only late in a run', steadily(20, 22)],
  ['at the start of most clusters', once(70)],
  ['at the start of half of all clusters', once(50)],
  ['at the start of few clusters', once(15)],
])(
  `in real time, at most 1 of 100 bugs that still show %s count as fixed (seed ${CASES.seed})`,
  (_, draw) => {
    const random = new Random(CASES.seed);
    let wrong = 0;
    for (let bug = 0; bug < BUGS; bug++) {
      const { reproducer, isBisecting } = WAYS[bug % 2] ?? WAYS[0];
      const sample = {
        reproducer: reproducer.id,
        version: 'bad',
        runs: 0,
        passed: 0,
        failed: 0,
      };
      for (; sample.failed <= bug % 5; sample.runs++)
        sample[draw(random) < RUN_SECONDS ? 'failed' : 'passed']++;
      let passed = 0;
      while (draw(random) >= RUN_SECONDS) passed++;
      const samples = [sample, { ...sample, version: 'new', runs: passed, passed, failed: 0 }];
      const { state } = judgeBug({
        reproducers: [reproducer],
        samples,
        badVersions: ['bad'],
        laterVersions: ['new'],
        version: 'new',
        isBisecting,
      });
      wrong += Number(state === 'fixed');
    }
    expect(wrong / BUGS).toBeLessThanOrEqual(0.01);
  },
);
