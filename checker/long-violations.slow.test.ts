import { expect, test } from 'vitest';
import { check } from './check.ts';
import { namedModels } from './core/models/index.ts';
import { Chance } from './testing/histories/chance.ts';
import { generateEvents, randomRun } from './testing/histories/random-run.ts';
import { isDecidedWithin } from './testing/trials/within-steps.ts';

const OPERATIONS = 2_000;
const PLAN = {
  operations: OPERATIONS,
  clients: 5,
  crashes: 0,
  wrongAnswers: 0,
  equalTimes: 0,
  timed: true,
  style: { unique: true, reads: false, removes: true, delta: null },
};

test.each(namedModels.map(({ name }) => name))(
  '%s: wrong answers at the end of a long history are found in a few steps for each operation',
  (model) => {
    const plan = { ...PLAN, model };
    const history = Array.from(generateEvents(plan, new Chance(5)), (event) => {
      if (event.index === 1.8 * OPERATIONS) plan.wrongAnswers = 50;
      return event;
    });
    expect(isDecidedWithin(200 * OPERATIONS, history, model)).toBe(true);
    const { counterexample } = check(history, model, { timeLimitMs: Infinity, minimizingMs: 200 });
    expect(counterexample?.earliest).toBe(true);
    expect(counterexample?.violatingOperation).toBeGreaterThan(1.7 * OPERATIONS);
    expect(counterexample?.explanation).not.toContain('explaining it failed');
  },
);

test('versioned-kv: a stale read is found in spite of a hundred timeouts', () => {
  const plan = { ...PLAN, model: 'versioned-kv', operations: 10_000, crashes: 1 };
  const history = randomRun(plan, new Chance(5));
  const gets = history.filter(({ type, f, value }) => type === 'ok' && f === 'get' && value);
  Object.assign(gets.at(-100) ?? {}, { value: gets.at(-140)?.value });
  expect(isDecidedWithin(600_000, history, plan.model)).toBe(true);
  expect(check(history, plan.model, { timeLimitMs: Infinity }).engine).toBe('window');
});
