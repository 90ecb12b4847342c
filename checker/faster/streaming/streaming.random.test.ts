import { expect, test } from 'vitest';
import { models } from '../../core/models/index.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { longPlan, streamTrial } from '../../testing/trials/stream-trial.ts';
import { tryMany, tryTogether } from '../../testing/trials/try-many.ts';

const CASES = randomCases(5_000, 8_000_000);
const LONG_CASES = randomCases(100, 8_000_000);

test.each(models.map(({ name }) => name))(
  `%s: a stream agrees with check, and its counterexamples are evidence (${CASES.title})`,
  (name) => {
    const trials = { whole: streamTrial(), cut: streamTrial({ keptOperations: 0, cutEvery: 1 }) };
    const { whole } = tryTogether(name, trials, CASES);
    expect(whole.valid).toBeGreaterThan(0.1 * CASES.runs);
    expect(whole.violation).toBeGreaterThan(0.1 * CASES.runs);
    const long = { ...LONG_CASES, plan: longPlan(name) };
    tryMany(name, streamTrial({ keptOperations: 20, cutEvery: 5 }), long);
  },
);
