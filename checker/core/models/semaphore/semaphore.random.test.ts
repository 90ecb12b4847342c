import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { tryOrders } from '../../../testing/brute-force/try-orders.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../../testing/histories/random-run.ts';
import { changeTo, mismatch, type Spec } from '../../../testing/histories/spec.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { toOperations } from '../../history/operations.ts';
import { withInitialValue } from '../index.ts';
import { interpret } from '../interpret.ts';

const CASES = randomCases(2_000, 1, 100);

/** The state is a list of the holders. */
const twoPermits: Spec = (state, { f, process }) => {
  const held = (JSON.parse(state) ?? []) as unknown[];
  const at = held.indexOf(process);
  if (f === 'acquire') return held.length < 2 ? changeTo([...held, process]) : mismatch(state);
  return at < 0 ? mismatch(state) : changeTo(held.filter((_, index) => index !== at));
};

test(`a semaphore with two permits agrees with brute force (${CASES.title})`, () => {
  const model = withInitialValue('semaphore', 2);
  const seen = { valid: 0, violation: 0, inconclusive: 0 };
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const chance = new Chance(seed);
    const plan = { ...smallPlan('semaphore', chance), crashes: 0, wrongAnswers: 40 };
    const history = randomRun(plan, chance);
    const operations = toOperations(history).operations.map((operation) =>
      interpret(model, operation),
    );
    if (operations.every(({ outcome }) => outcome === 'fail' || outcome === 'info')) continue;
    const { verdict } = check(history, model, { minimizingMs: 0 });
    expect(verdict).toBe(tryOrders(operations, twoPermits) ? 'valid' : 'violation');
    seen[verdict] += 1;
  }
  expect(Math.min(seen.valid, seen.violation)).toBeGreaterThan(0.05 * CASES.runs);
});
