import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { CONSISTENCIES } from './consistency.ts';
import { tryTransactions } from './testing/trial.ts';

const { seed, runs, title } = randomCases(10_000, 1);

test(`brute force agrees on verdicts and explanations (${title})`, () => {
  const outcomes = Array.from({ length: runs }, (_, run) => tryTransactions(seed + run));
  expect(new Set(outcomes.flat()).size).toBeGreaterThan(18);
  for (const [at, level] of CONSISTENCIES.entries()) {
    const validShare = outcomes.filter((outcome) => outcome[at] === 'valid').length / runs;
    expect(validShare, level).toBeGreaterThan(0.3);
    expect(validShare, level).toBeLessThan(0.99);
  }
});
