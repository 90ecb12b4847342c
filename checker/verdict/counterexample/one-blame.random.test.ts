import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { namedModels } from '../../core/models/index.ts';
import { expectOneBlame } from '../../testing/brute-force/evidence.ts';
import { smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { type Trial, tryMany } from '../../testing/trials/try-many.ts';

const CASES = randomCases(300, 6_200_000);

/** These histories are too long for brute force, and long enough for proofs in windows. */
const longTrial: Trial = ({ paired, model, operations }) => {
  const { counterexample } = check(paired, model);
  if (counterexample === null) return 'valid';
  expectOneBlame(counterexample, operations);
  return 'violation';
};

test.each(namedModels.map(({ name }) => name))(
  `%s: the explanation and the culprits of a long history name the same operations (${CASES.title})`,
  (name) => {
    const tally = tryMany(name, longTrial, {
      ...CASES,
      plan: (chance) => ({
        ...smallPlan(name, chance),
        operations: 20 + chance.int(140),
        crashes: chance.pick([0, 2]),
        wrongAnswers: chance.pick([2, 5]),
      }),
    });
    expect(tally.violation).toBeGreaterThan(0.1 * CASES.runs);
  },
);
