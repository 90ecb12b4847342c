import { expect, test } from 'vitest';
import { namedModels } from '../../core/models/index.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { customModelTrial } from '../../testing/trials/check-trial.ts';
import { minimalTrial } from '../../testing/trials/minimal-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';

const CASES = randomCases(20_000, 9_100_000);
const CUSTOM_CASES = randomCases(10_000, 9_100_000);
const every = namedModels.map((model) => [model.name, model] as const);

test.each(every)(
  `%s: any unit can be removed, and the culprits are minimal (${CASES.title})`,
  (name) => {
    const tally = tryMany(name, minimalTrial, CASES);
    expect(tally.valid).toBeGreaterThan(0.06 * CASES.runs);
    expect(tally.violation).toBeGreaterThan(0.06 * CASES.runs);
  },
);

test.each(every)(
  `%s, as a custom model: every counterexample is evidence (${CUSTOM_CASES.title})`,
  (name, model) => {
    const tally = tryMany(name, customModelTrial(model), CUSTOM_CASES);
    expect(tally.violation).toBeGreaterThan(0.05 * CUSTOM_CASES.runs);
  },
);
