import { expect, test } from 'vitest';
import { check, NOTHING_ANSWERED } from './check.ts';
import type { HistoryEvent, Json } from './core/history/event.ts';
import { defineModel } from './core/models/define-model.ts';
import { REFUSED } from './core/models/model.ts';
import { Chance } from './testing/histories/chance.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { randomRun } from './testing/histories/random-run.ts';
import { isDecidedWithin } from './testing/trials/within-steps.ts';

// Without looking for small contradictions first, no time limit is enough for these histories.

/** So many steps take well under a second. */
const MAX_STEPS = 400_000;
const CLIENTS = 200;
/** Values of one digit, 300 operations, and 60 that were never answered. */
const FEW_VALUES = {
  model: 'register',
  operations: 300,
  clients: 10,
  crashes: 20,
  wrongAnswers: 0,
  equalTimes: 0,
  timed: true,
  style: { unique: false, reads: true, removes: false, delta: null },
};

/** All clients add a value at the same time, and then one reads. */
function addedAtOnce(f: string, seen: (value: number) => boolean): HistoryEvent[] {
  const values = Array.from({ length: CLIENTS }, (_, value) => value);
  const events = ['invoke', 'ok'].flatMap((type) =>
    values.map((value) => ({ process: value, type, f, value: value as Json })),
  );
  events.push({ process: 0, type: 'invoke', f: 'read', value: null });
  events.push({ process: 0, type: 'ok', f: 'read', value: values.filter(seen) });
  return events.map((event, index) => ({ ...event, index })) as HistoryEvent[];
}

function removedFirst(history: readonly HistoryEvent[]): HistoryEvent[] {
  const other = historyOf('0 1 2 add -1 \n 0 3 4 remove -1').map(
    ({ time: _, key: _key, ...event }) => event,
  );
  return [...other, ...history].map((event, index) => ({ ...event, index }));
}

test.each([
  ['set', addedAtOnce('add', (value) => value !== 7), '7 was added only once and never removed'],
  ['list-append', addedAtOnce('append', (value) => value !== 7), 'without 7'],
  ['set', removedFirst(addedAtOnce('add', (value) => value !== 7)), 'add(7) by process 7'],
] as const)('%s: one of 200 values is lost', (model, history, reason) => {
  const { verdict, counterexample } = check(history, model);
  expect(verdict).toBe('violation');
  expect(counterexample?.culprits).toHaveLength(2);
  expect(counterexample?.explanation).toContain(reason);
});

const register = defineModel({
  name: 'my register',
  init: (): Json => null,
  step: (state, { f, input = null, output }) =>
    f === 'write' ? input : output === state ? state : REFUSED,
  isPure: ({ f }) => f === 'read',
});

test.each([
  ['register', 'register', 7, 3, 'write(8) by process last'],
  ['a register of somebody else', register, 7, 2, 'write(8) by process last'],
  ['register', 'register', 99, 1, 'never written'],
] as const)(
  '%s: after 60 timeouts write 7, write 8, and a wrong read',
  (_, model, seen, culprits, reason) => {
    const before = randomRun(FEW_VALUES, new Chance(3)).map(({ time: _time, ...event }) => event);
    expect(check(before, model).verdict).toBe('valid');
    const end = [
      ['invoke', 'write', 7],
      ['ok', 'write', 7],
      ['invoke', 'write', 8],
      ['ok', 'write', 8],
      ['invoke', 'read', null],
      ['ok', 'read', seen],
    ].map(([type, f, value]) => ({ process: 'last', type, f, value }));
    const history = [...before, ...end].map((event, index) => ({
      ...event,
      index,
    })) as HistoryEvent[];
    expect(isDecidedWithin(MAX_STEPS, history, model)).toBe(true);
    const { verdict, counterexample } = check(history, model);
    expect(verdict).toBe('violation');
    expect(counterexample?.culprits).toHaveLength(culprits);
    expect(counterexample?.explanation).toContain(reason);
  },
);

test.each([
  [
    'list-append',
    [
      ['append', 7, 7],
      ['read', null, []],
    ],
  ],
  [
    'porcupine-kv',
    [
      ['put', 'q', 'q'],
      ['append', 'r', 'r'],
      ['get', null, 'q'],
    ],
  ],
] as const)(
  '%s: after 30 timeouts an append is lost that nothing can have removed',
  (model, end) => {
    const plan = { ...FEW_VALUES, model, crashes: 10 };
    const before = randomRun(plan, new Chance(3)).map(
      ({ time: _time, key: _key, ...event }) => event,
    );
    const last = end.flatMap(([f, input, output]) => [
      { process: 'last', type: 'invoke', f, value: input },
      { process: 'last', type: 'ok', f, value: output },
    ]);
    const history = [...before, ...last].map((event, index) => ({
      ...event,
      index,
    })) as HistoryEvent[];
    const { verdict, counterexample } = check(history, model);
    expect(verdict).toBe('violation');
    // The append, and the answer without it.
    expect(counterexample?.culprits).toEqual([history.length - 4, history.length - 2]);
  },
);

test('kv: after 30 timeouts, a read of a value that a cas had replaced is explained', () => {
  const plan = { ...FEW_VALUES, model: 'kv', crashes: 10 };
  const before = randomRun(plan, new Chance(3)).map(
    ({ time: _time, key: _key, ...event }) => event,
  );
  const end = [
    ['put', 11, 11],
    ['cas', [11, 12], [11, 12]],
    ['get', null, 11],
  ].flatMap(([f, input, output]) => [
    { process: 'last', type: 'invoke', f, value: input },
    { process: 'last', type: 'ok', f, value: output },
  ]);
  const history = [...before, ...end].map((event, index) => ({
    ...event,
    index,
  })) as HistoryEvent[];
  expect(history.some(({ f }) => f === 'append')).toBe(true);
  const { counterexample } = check(history, 'kv');
  expect(counterexample?.culprits).toEqual([history.length - 4, history.length - 2]);
  expect(counterexample?.explanation).toContain('read 11');
  expect(counterexample?.explanation).toContain('11 had already been overwritten: cas(11→12)');
});

test('the violation that is named is the earliest, also if an engine found another', () => {
  const plan = { ...FEW_VALUES, crashes: 0, wrongAnswers: 5 };
  const style = { ...plan.style, unique: true };
  for (let seed = 0; seed < 20; seed++) {
    const history = randomRun({ ...plan, style, operations: 100 }, new Chance(seed));
    const searched = check(history, 'register', { engines: [] }).counterexample;
    const { engine, counterexample } = check(history, 'register');
    expect(engine).toBe('zones');
    expect(counterexample?.violatingOperation).toBe(searched?.violatingOperation);
  }
});

test('a cas that took effect but was answered with a mismatch is named, not a later read of its value', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 cas 1 2 mismatch \n 2 5 6 read 2');
  const { engine, counterexample } = check(history, 'cas-register');
  expect(engine).toBe('zones');
  expect(counterexample?.explanation).toMatch(
    /^process 1's cas\(1→2\) on x was answered with a mismatch/,
  );
});

test('after a window has shown a violation, the answers before it are searched too', () => {
  const style = { ...FEW_VALUES.style, unique: true, removes: true };
  const plan = { ...FEW_VALUES, model: 'kv', clients: 3, crashes: 0, wrongAnswers: 3, style };
  let windows = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const history = randomRun(plan, new Chance(seed));
    const { engine, counterexample } = check(history, 'kv');
    if (engine !== 'window' || counterexample === null) continue;
    windows += 1;
    expect(counterexample.earliest, `seed ${seed}`).toBe(true);
    const { process } = history[counterexample.violatingOperation] as HistoryEvent;
    const answer = history.findIndex(
      (event, at) => at > counterexample.violatingOperation && event.process === process,
    );
    const { verdict, exhausted } = check(history.slice(0, answer), 'kv');
    expect(exhausted === NOTHING_ANSWERED ? 'valid' : verdict, `seed ${seed}`).toBe('valid');
  }
  expect(windows).toBeGreaterThan(3);
});
