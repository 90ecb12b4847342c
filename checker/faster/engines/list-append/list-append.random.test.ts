import { expect, test } from 'vitest';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { listAppendEngine } from './list-append.ts';

const SEED = 3_000_000;

test(`agrees with brute force on 5,000 histories (from seed ${SEED})`, () => {
  const trial = engineTrial(listAppendEngine);
  const tally = tryMany('list-append', trial, { seed: SEED, runs: 5_000 });
  expect(tally.valid).toBeGreaterThan(500);
  expect(tally.violation).toBeGreaterThan(500);
  expect(tally.unknown).toBeGreaterThan(100);
});
