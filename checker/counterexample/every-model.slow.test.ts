import { expect, test } from 'vitest';
import { zones } from '../engines/register/zones.ts';
import { namedModels } from '../models/index.ts';
import { customModelTrial } from '../testing/trials/check-trial.ts';
import { engineTrial } from '../testing/trials/engine-trial.ts';
import { minimalTrial } from '../testing/trials/minimal-trial.ts';
import { tryMany } from '../testing/trials/try-many.ts';

const SEED = 9_000_000;
const every = namedModels.map((model) => [model.name, model] as const);

test.each(every)('%s: units can be removed, and culprits are minimal', (name) => {
  const tally = tryMany(name, minimalTrial, { seed: SEED, runs: 600 });
  expect(tally.valid).toBeGreaterThan(50);
  expect(tally.violation).toBeGreaterThan(50);
});

test.each(every)('%s as a custom model: the culprits prove the violation', (name, model) => {
  const tally = tryMany(name, customModelTrial(model), { seed: SEED, runs: 300 });
  expect(tally.violation).toBeGreaterThan(20);
});

test.each(zones.models)('%s: zones agree with brute force', (name) => {
  const trial = engineTrial(zones);
  const tally = tryMany(name, trial, { seed: SEED, runs: 2_000 });
  expect(tally.valid).toBeGreaterThan(100);
  expect(tally.violation).toBeGreaterThan(50);
  expect(tally.unknown).toBeGreaterThan(100);
});
