import { expect, test } from 'vitest';
import type { Chance } from '../../../testing/histories/chance.ts';
import { smallPlan } from '../../../testing/histories/random-run.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { prunedTrial } from '../../../testing/trials/search-trials.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';

const CASES = randomCases(2_000, 7_000_000, 100);

test(`lists of unique values: the search agrees with brute force (${CASES.title})`, () => {
  const plan = (chance: Chance) => {
    const { style, ...small } = smallPlan('kv', chance, 9);
    return { ...small, crashes: chance.pick([0, 10, 40]), style: { ...style, unique: true } };
  };
  const tally = tryMany('kv', prunedTrial, { ...CASES, plan });
  expect(tally.valid).toBeGreaterThan(0.5 * CASES.runs);
  expect(tally.violation).toBeGreaterThan(0.1 * CASES.runs);
});
