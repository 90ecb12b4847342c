import { expect, it } from 'vitest';
import { countRunsToDiffer, countRunsToRuleOut, findHighestRate, findLowestRate } from './rate.ts';

it('the bounds of a rate are those of the closed forms', () => {
  expect(findLowestRate({ failed: 1, runs: 40 })).toBeCloseTo(1 - 0.95 ** (1 / 40), 8);
  expect(findLowestRate({ failed: 10, runs: 10 })).toBeCloseTo(0.05 ** (1 / 10), 8);
  expect(findHighestRate({ failed: 0, runs: 100 })).toBeCloseTo(1 - 0.05 ** (1 / 100), 8);
});

it('the bound of many runs is that of the normal distribution', () => {
  expect(findLowestRate({ failed: 1000, runs: 2000 })).toBeCloseTo(0.5 - 1.645 * 0.0112, 3);
});

it('a bug in 1 of 40 runs shows in 182 with a probability of 99 %', () => {
  expect(countRunsToRuleOut({ failed: 1, runs: 38 }, 0.99)).toBe(182);
});

it("the closed form never asks for fewer passes than Fisher's exact test", () => {
  for (let runs = 1; runs <= 40; runs++) {
    for (let failed = 1; failed <= runs; failed++) {
      let luck = 1;
      for (let pass = 1; pass <= countRunsToDiffer({ failed, runs }, 0.99); pass++)
        luck *= 1 - failed / (runs + pass);
      expect(luck, `${failed} of ${runs}`).toBeLessThanOrEqual(0.010001);
    }
  }
});
