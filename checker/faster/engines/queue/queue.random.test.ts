import { expect, test } from 'vitest';
import { randomCases } from '../../../testing/random-cases.ts';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { queueEngine } from './queue.ts';

const CASES = randomCases(5_000, 6_000_000, 100);

test(`agrees with brute force (${CASES.title})`, () => {
  const trial = engineTrial(queueEngine);
  const tally = tryMany('fifo-queue', trial, CASES);
  expect(tally.valid).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.violation).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.unknown).toBeLessThan(0.02 * CASES.runs);
});
