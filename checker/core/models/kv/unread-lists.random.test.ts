import { expect, test } from 'vitest';
import { drawFewAppends, hasUnreadAppends } from '../../../testing/histories/unread-appends.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { verdictTrial } from '../../../testing/trials/check-trial.ts';
import { minimalTrial } from '../../../testing/trials/minimal-trial.ts';
import { prunedTrial } from '../../../testing/trials/search-trials.ts';
import { TestCase } from '../../../testing/trials/test-case.ts';
import { type Trial, tryTogether } from '../../../testing/trials/try-many.ts';

const CASES = randomCases(6_000, 9_000_000, 10);

/** The rewrite to a register would otherwise take most histories with unique values. */
const plainTrial: Trial = (testCase) => {
  const { simplify: _, ...model } = testCase.model;
  return prunedTrial(new TestCase(testCase.history, model));
};

test.each(['kv', 'porcupine-kv'] as const)(
  `%s: appends whose order no read sees get the verdict of brute force (${CASES.title})`,
  (model) => {
    const ofThisKind: Trial = ({ operations, answer }) =>
      hasUnreadAppends(operations) ? answer : 'unknown';
    const { kind } = tryTogether(
      model,
      {
        kind: ofThisKind,
        pruned: prunedTrial,
        check: verdictTrial,
        minimal: minimalTrial,
        plain: plainTrial,
      },
      { ...CASES, draw: (chance) => drawFewAppends(model, chance) },
    );
    expect(kind.valid).toBeGreaterThan(0.15 * CASES.runs);
    expect(kind.violation).toBeGreaterThan(0.05 * CASES.runs);
  },
);
