import { describe, expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { defineModel } from '../../core/models/define-model.ts';
import { modelByName } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import {
  keysWithRevision,
  logWithChecksum,
  withOldAnswer,
} from '../../testing/histories/own-models.ts';

const PLAN = { operations: 2_000, clients: 8, infoPerMille: 30, seed: 5 };

/** Checks with a limit on the model's steps instead of time. */
function checkWithin(steps: number, history: readonly HistoryEvent[], model: Model) {
  let taken = 0;
  const step: Model['step'] = (state, operation) => {
    taken += 1;
    return model.step(state, operation);
  };
  return check(history, { ...model, step }, { timeLimitMs: steps, nowMs: () => taken });
}

describe.each([keysWithRevision, logWithChecksum])('$plain.name', (store) => {
  const history = store.history(PLAN);

  test('is valid after a few steps for each operation, in spite of dozens of timeouts', () => {
    expect(checkWithin(40_000, history, store.plain).verdict).toBe('valid');
    expect(checkWithin(10_000, history, store.numbered).verdict).toBe('valid');
  });

  test('an old answer contradicts one other answer, if the model declares its number', () => {
    const stale = withOldAnswer(history);
    const { engine, counterexample } = checkWithin(10_000, stale, store.numbered);
    const wrong = stale.find((event, at) => event !== history[at]);
    const call = stale.findLast(
      ({ index, process }) => process === wrong?.process && index < wrong.index,
    );
    expect(engine).toBe('numbers');
    expect(counterexample).toMatchObject({ violatingOperation: call?.index, earliest: true });
    expect(counterexample?.culprits).toHaveLength(2);
    expect(counterexample?.explanation).toMatch(/^the (revision|length) of the object went back/);
  });
});

test('a later read shows in which order nine timeouts took effect', () => {
  const keys = [3, 7, 0, 8, 5, 1, 6, 2, 4];
  const puts = keys.toSorted().map((key) => ({ process: key, f: 'put', value: [key, 100 + key] }));
  const entries = [...puts.map(({ process: key }) => [100 + key, 2 + keys.indexOf(key)]), null];
  const history = [
    ...['invoke', 'info'].flatMap((type) => puts.map((put) => ({ ...put, type }))),
    { process: 9, f: 'read', type: 'invoke' },
    { process: 9, f: 'read', type: 'ok', value: [10, entries] },
  ].map((event, index) => ({ ...event, index })) as HistoryEvent[];
  expect(checkWithin(40_000, history, keysWithRevision.plain).verdict).toBe('valid');
});

test('a timeout may take effect thousands of operations late', () => {
  const lines = ['9 0 0.5 add 100000 info', '8 0.1 0.6 add 7777 info'];
  for (let at = 1; at <= 1_500; at++) {
    lines.push(
      `0 ${at} ${at + 0.2} add 1`,
      `1 ${at + 0.3} ${at + 0.4} read ${at < 1_400 ? at : at + 100_000}`,
    );
  }
  const sum = defineModel({
    name: 'sum',
    init: () => 0,
    isPure: ({ f }) => f === 'read',
    step: (state: number, { f, input, output }) =>
      f === 'add' ? state + Number(input) : output === state ? state : REFUSED,
  });
  const history = historyOf(lines.join('\n'));
  expect(checkWithin(100_000, history, sum).verdict).toBe('valid');
  expect(check(history, sum, { maxLatenessMs: 1_400 }).verdict).toBe('valid');
  expect(check(history, sum, { maxLatenessMs: 1_000 }).counterexample?.explanation).toBe(
    "no order explains process 1's read on x, answered 'ok 101400' (called at 1.400300 s, answered at 1.400400 s), " +
      'unless an operation took effect more than 1 s after its timeout. The check was told to assume that none does.',
  );
});

test('an inconclusive result says how far the history is explained, and what would explain more', () => {
  const stale = withOldAnswer(logWithChecksum.history({ ...PLAN, operations: 1_200 }));
  const { verdict, unexplained, results } = checkWithin(400_000, stale, logWithChecksum.plain);
  expect(verdict).toBe('inconclusive');
  expect(unexplained?.explanation).toMatch(
    /^everything before .* is explained; read by process \d+ .* is not, unless an operation took effect after its timeout$/,
  );
  expect(unexplained?.linearizedPrefix.length).toBeGreaterThan(900);
  expect(results[0]?.explained).toBeGreaterThan(900);
});

test('a violation has culprits even if the search for a few of them runs out of steps', () => {
  const timeouts = [1, 2, 3, 4, 5, 6].map((value) => `${value} 1 2 enqueue ${value} info`);
  const answered = ['7 1 4 enqueue 7', '8 3 4 dequeue 8', '8 5 6 enqueue 9'];
  const { name, init, isPure, step } = modelByName('fifo-queue');
  const queue = defineModel({ name, init, isPure, step });
  const history = historyOf([...timeouts, ...answered].join('\n'));
  expect(check(history, queue).counterexample).toMatchObject({
    culprits: [0, 1, 2, 3, 4, 5, 6, 13],
    minimal: false,
  });
});

describe('a limit on lateness', () => {
  const late = historyOf(`
    0 1 2 write 1 info
    1 10 11 read null
    1 20 21 read 1`);

  test('decides whether a late effect is a violation', () => {
    expect(check(late, 'register').verdict).toBe('valid');
    expect(check(late, 'register', { maxLatenessMs: 8 }).verdict).toBe('valid');
    expect(check(late, 'register', { maxLatenessMs: 7 }).counterexample).toMatchObject({
      violatingOperation: 4,
      explanation: expect.stringContaining('more than 7 ms after its timeout'),
    });
  });

  test('is not named by a violation that does not rest on it', () => {
    const wrong = historyOf('0 1 2 write 1 info\n1 20 21 read 2');
    const { counterexample } = check(wrong, 'register', { maxLatenessMs: 0 });
    expect(counterexample?.explanation).toContain('2 was never written');
  });

  test('does not apply to an operation whose client never gave up', () => {
    const open = late.filter(({ type }) => type !== 'info');
    expect(check(open, 'register', { maxLatenessMs: 0 }).verdict).toBe('valid');
  });

  test('needs times, and a duration', () => {
    const untimed = late.map(({ time: _, ...event }) => event);
    expect(() => check(untimed, 'register', { maxLatenessMs: 1 })).toThrow('a history with times');
    expect(() => check(late, 'register', { maxLatenessMs: Number.NaN })).toThrow('0 or more');
  });
});

test.each([
  [(state: number) => state - 1, 'lowered the offset from 0 to -1'],
  [(state: number) => state + 2, 'accepted an answer with the offset 1, but its new state has 2'],
])('a model that contradicts its number is reported', (step, message) => {
  const monotonic = { name: 'offset', inState: Number, inAnswer: () => 1 };
  const model = defineModel({ name: 'log', init: () => 0, step, monotonic });
  expect(() => check(historyOf('0 1 2 append 1'), model)).toThrow(message);
});
