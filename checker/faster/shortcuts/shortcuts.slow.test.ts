import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { toOperations } from '../../core/history/operations.ts';
import { modelByName, namedModels } from '../../core/models/index.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { partsTrial } from '../../testing/trials/parts-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';
import { Windows } from './windows.ts';

const SEED = 12_000_000;

test.each(namedModels.map(({ name }) => name))(
  `%s: small contradictions agree with brute force (200 histories from seed ${SEED})`,
  (name) => {
    const tally = tryMany(name, partsTrial, { seed: SEED, runs: 200 });
    expect(tally.valid).toBeGreaterThan(100);
    expect(tally.violation).toBeGreaterThan(1);
  },
);

test('listing the states of a queue that only grows ends before the memory does', () => {
  const { operations } = toOperations(historyOf('0 1 2 enqueue 1'));
  const windows = new Windows(modelByName('fifo-queue'), operations, () => true);
  expect(windows.refuteUntil(Number.POSITIVE_INFINITY, 200_000)).toBeNull();
});

test('a set whose values are added and removed again and again is decided value by value', () => {
  const chance = new Chance(7);
  const members = new Set<number>();
  const history = Array.from({ length: 4000 }, (_, i) => {
    const value = chance.int(400);
    const f = chance.pick(['add', 'remove', 'contains']);
    if (f === 'add') members.add(value);
    if (f === 'remove') members.delete(value);
    // Each operation takes effect at its position in the list, and overlaps with some 20 others.
    const times = { callAt: 100 + i - chance.int(20), returnAt: 100 + i + chance.int(20) };
    return { f, input: value, output: f === 'contains' ? members.has(value) : value, ...times };
  });
  const { verdict, results } = check(history, 'set');
  expect([verdict, results[0]?.engine]).toEqual(['valid', 'one value']);
  const wrong = history.findLastIndex(({ f }) => f === 'contains');
  const broken = history.map((operation, i) =>
    i === wrong ? { ...operation, output: !operation.output } : operation,
  );
  expect(check(broken, 'set').verdict).toBe('violation');
});

test('a set that is often read whole is decided value by value, also if one of them is lost', () => {
  const chance = new Chance(7);
  const members = new Set<number>();
  const history = Array.from({ length: 8000 }, (_, i) => {
    const value = i % 2000;
    const times = { callAt: 100 + i - chance.int(20), returnAt: 100 + i + chance.int(20) };
    if (i % 40 === 39) return { f: 'read', output: [...members], ...times };
    const f = value === 7 ? 'add' : chance.pick(['add', 'remove']);
    if (f === 'add') members.add(value);
    else members.delete(value);
    return { f, input: value, ...times };
  });
  const { verdict, results } = check(history, 'set');
  expect([verdict, results[0]?.engine]).toEqual(['valid', 'one value']);
  const output = [...members].filter((value) => value !== 7);
  const broken = history.with(-1, { f: 'read', output, callAt: 9_000, returnAt: 9_001 });
  // On a busy machine, the default time does not suffice to minimize.
  const { counterexample } = check(broken, 'set', { minimizingMs: 60_000 });
  expect(counterexample?.explanation).toMatch(/add\(7\).* values without 7 /);
});
