import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { guaranteeModels } from './index.ts';
import { compareWithBruteForce, SUBJECTS } from './testing/trial.ts';

const { seed, runs, title } = randomCases(20_000, 1);

// The models of Maelstrom's exercises have their random tests in workloads/maelstrom/.
const models = guaranteeModels.filter(({ name }) => name in SUBJECTS);

test.each(models)(`$name agrees with brute force (${title})`, (model) => {
  const { verdicts } = compareWithBruteForce(model, seed, runs);
  for (const count of Object.values(verdicts)) expect(count / runs).toBeGreaterThan(0.1);
});
