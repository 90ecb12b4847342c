import { expect, test } from 'vitest';
import { engineTrial } from '../../testing/trials/engine-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';
import { lockEngine } from './lock.ts';

const SEED = 4_000_000;

test(`agrees with brute force on 6,000 histories (from seed ${SEED})`, () => {
  const tally = tryMany('lock', engineTrial(lockEngine), { seed: SEED, runs: 6_000 });
  expect(tally.valid).toBeGreaterThan(500);
  expect(tally.violation).toBeGreaterThan(500);
});
