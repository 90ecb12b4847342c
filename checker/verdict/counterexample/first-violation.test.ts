import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { RecordedEvent } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { toOperations } from '../../core/history/operations.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import { Search } from '../../core/search/search.ts';
import { Memory } from '../../memory.ts';
import { tryOrders } from '../../testing/brute-force/try-orders.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { testOf } from '../../testing/histories/model-tests.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { createBudget, findFirstViolation } from './first-violation.ts';

const SEED = 6_000_000;
const RUNS = 400;

const context = {
  model: casRegister,
  engines: [],
  memoryLimitBytes: 2 ** 24,
  hasTime: () => true,
  canContinue: () => true,
  subject: { key: null, operations: [], clock: 'time' as const },
};

/** True if the history up to the operation's return is linearizable. */
function hasOrderUntil(operations: readonly Operation[], last: Operation): boolean {
  const beginning = operations.flatMap((operation): Operation[] => {
    if (operation.returnAt < last.returnAt || operation === last) return [operation];
    if (operation.callAt > last.returnAt || casRegister.isPure(operation)) return [];
    return [
      { ...operation, outcome: 'info', output: undefined, returnAt: Number.POSITIVE_INFINITY },
    ];
  });
  return tryOrders(beginning, testOf('cas-register').spec);
}

test(`finds the first return until which there is no order (${RUNS} histories from seed ${SEED})`, () => {
  let violations = 0;
  for (let seed = SEED; seed < SEED + RUNS; seed++) {
    const chance = new Chance(seed);
    const plan = { ...smallPlan('cas-register', chance, 11), equalTimes: 0, wrongAnswers: 25 };
    const { operations } = toOperations(randomRun(plan, chance));
    const counting = operations.filter(({ outcome }) => outcome !== 'fail');
    const search = new Search(casRegister, counting, new Memory(2 ** 24), { hardAfter: 1 });
    if (search.run(Number.POSITIVE_INFINITY) !== 'refuted') continue;
    const violatingOperation = counting.find(
      ({ id }) => id === search.violatingOperation,
    ) as Operation;
    const first = findFirstViolation(
      counting,
      { violatingOperation, prefix: search.longestOrder },
      context,
      createBudget(counting.length, () => true),
    );
    const expected = counting
      .filter(({ returnAt }) => Number.isFinite(returnAt))
      .sort((a, b) => a.returnAt - b.returnAt)
      .find((operation) => !hasOrderUntil(counting, operation));
    expect(first.violatingOperation.id, `seed ${seed}`).toBe(expected?.id);
    violations += 1;
  }
  expect(violations).toBeGreaterThan(50);
});

test('names the wrong read in a long history, however little time is left to look for it', () => {
  const history = Array.from({ length: 300 }, (_, index): RecordedEvent[] => {
    const process = index % 3;
    const value = Math.floor(index / 2) % 10;
    const [f, answer] = index % 2 === 0 ? ['put', value] : ['get', index === 251 ? 4 : value];
    return [
      { type: 'invoke', process, f, ...(f === 'put' && { value }) },
      { type: 'ok', process, f, value: answer },
    ];
  }).flat();
  for (const minimizingMs of [0, 2000]) {
    const { counterexample } = check(history, 'kv', { minimizingMs });
    expect(counterexample?.violatingOperation).toBe(502);
    expect(counterexample?.explanation).toMatch(/^process 2 read 4 .* overwritten/);
  }
});

/** One client keeps writing. From some point on, another client keeps reading a stale value. */
function stuckReader(writes: number, stuckAt: number): RecordedEvent[] {
  return Array.from({ length: writes }, (_, value): RecordedEvent[] => [
    { type: 'invoke', process: 'writer', f: 'write', value },
    { type: 'ok', process: 'writer', f: 'write', value },
    { type: 'invoke', process: 'reader', f: 'read' },
    { type: 'ok', process: 'reader', f: 'read', value: Math.min(value, stuckAt - 1) },
  ]).flat();
}

test.each([1, 700, 1499])(
  'a slow machine names the first of many stale reads, after write %d',
  (stuckAt) => {
    const history = stuckReader(1500, stuckAt);
    for (const msPerLook of [0, 100]) {
      let nowMs = 0;
      const { counterexample } = check(history, 'register', { nowMs: () => (nowMs += msPerLook) });
      expect(counterexample).toMatchObject({ violatingOperation: 4 * stuckAt + 2, earliest: true });
      expect(counterexample?.explanation).not.toContain('stopped early');
    }
  },
);

test('says so if the time limit ends the search for the first wrong answer', () => {
  const times = [0, 0];
  const { counterexample } = check(stuckReader(50, 1), 'register', {
    nowMs: () => times.pop() ?? 1e9,
  });
  expect(counterexample?.earliest).toBe(false);
  expect(counterexample?.explanation).toMatch(
    /\. The search for the first wrong answer stopped early, so it may be another one\.$/,
  );
});
