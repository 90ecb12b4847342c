import { expect, test } from 'vitest';
import type { Chance } from '../../../testing/histories/chance.ts';
import { smallPlan } from '../../../testing/histories/random-run.ts';
import { prunedTrial } from '../../../testing/trials/search-trials.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';

const SEED = 9_000_000;

test(`texts of unique parts: the search agrees with brute force (2,000 histories from seed ${SEED})`, () => {
  const plan = (chance: Chance) => {
    const { style, ...small } = smallPlan('porcupine-kv', chance, 9);
    return { ...small, crashes: chance.pick([0, 10, 40]), style: { ...style, unique: true } };
  };
  const tally = tryMany('porcupine-kv', prunedTrial, { seed: SEED, runs: 2_000, plan });
  expect(tally.valid).toBeGreaterThan(1_000);
  expect(tally.violation).toBeGreaterThan(200);
});
