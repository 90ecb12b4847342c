import { expect, test } from 'vitest';
import { randomCases } from '../testing/random-cases.ts';
import { guaranteeModels } from './index.ts';
import { compareWithBruteForce } from './testing/trial.ts';

const { seed, runs, title } = randomCases(20_000, 1);

test.each(guaranteeModels)(`$name agrees with brute force (${title})`, (model) => {
  const { verdicts } = compareWithBruteForce(model, seed, runs);
  for (const count of Object.values(verdicts)) expect(count / runs).toBeGreaterThan(0.1);
});
