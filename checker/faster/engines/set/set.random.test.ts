import { expect, test } from 'vitest';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { setEngine } from './set.ts';

const SEED = 7_000_000;

test(`agrees with brute force on 5,000 histories (from seed ${SEED})`, () => {
  const tally = tryMany('set', engineTrial(setEngine), { seed: SEED, runs: 5_000 });
  expect(tally.valid).toBeGreaterThan(300);
  expect(tally.violation).toBeGreaterThan(300);
  expect(tally.unknown).toBeGreaterThan(100);
});
