import { expect, test } from 'vitest';
import { randomCases } from '../../../testing/random-cases.ts';
import { tryRepeatedValues } from '../testing/trial.ts';

const { seed, runs, title } = randomCases(6_000, 15_000_000);

test(`brute force agrees on transactions whose values repeat (${title})`, () => {
  const outcomes = Array.from({ length: runs }, (_, run) => tryRepeatedValues(seed + run));
  for (const outcome of ['valid', 'impossible read']) {
    expect(outcomes.filter((found) => found === outcome).length, outcome).toBeGreaterThan(
      runs / 20,
    );
  }
});
