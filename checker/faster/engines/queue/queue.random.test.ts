import { expect, test } from 'vitest';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { queueEngine } from './queue.ts';

const SEED = 6_000_000;

test(`agrees with brute force on 5,000 histories (from seed ${SEED})`, () => {
  const trial = engineTrial(queueEngine);
  const tally = tryMany('fifo-queue', trial, { seed: SEED, runs: 5_000 });
  expect(tally.valid).toBeGreaterThan(500);
  expect(tally.violation).toBeGreaterThan(500);
  expect(tally.unknown).toBeLessThan(100);
});
