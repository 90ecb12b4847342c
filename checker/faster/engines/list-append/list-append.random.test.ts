import { expect, test } from 'vitest';
import { randomCases } from '../../../testing/random-cases.ts';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { listAppendEngine } from './list-append.ts';

const CASES = randomCases(5_000, 3_000_000, 100);

test(`agrees with brute force (${CASES.title})`, () => {
  const trial = engineTrial(listAppendEngine);
  const tally = tryMany('list-append', trial, CASES);
  expect(tally.valid).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.violation).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.unknown).toBeGreaterThan(0.02 * CASES.runs);
});
