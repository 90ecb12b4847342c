import { expect, test, vi } from 'vitest';
import { check } from '../../check.ts';
import { register } from '../../core/models/register/registers.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { Decision, Engine } from './engine.ts';

const GOOD = historyOf('0 1 2 write 1 \n 1 3 4 read 1');
const STALE = historyOf('0 1 2 write 1 \n 1 3 4 read null \n 2 5 6 write 2 \n 3 7 8 read 2');

function engine(decision: Decision | null): Engine {
  return { name: 'test', models: ['register'], decide: () => decision };
}

function valid(...order: number[]): Engine {
  return engine({ verdict: 'valid', order });
}

function violation(...culprits: number[]): Engine {
  return engine({ verdict: 'violation', culprits, explanation: 'it is so' });
}

test("an engine's order counts only if it replays", () => {
  const result = check(GOOD, 'register', { engines: [valid(0, 2)] });
  expect(result).toMatchObject({ verdict: 'valid', engine: 'test' });
  expect(result.results).toMatchObject([{ engine: 'test', linearization: [0, 2], explained: 2 }]);
  expect(() => check(GOOD, 'register', { engines: [valid(2, 0)] })).toThrow(
    'internal error: the order that the test found does not replay: operation 2',
  );
  expect(() => check(GOOD, 'register', { engines: [valid(0)] })).toThrow('operation 2 is missing');
});

test("an engine's violation counts only if the search refutes its culprits", () => {
  // The checker also passes prefixes of the history, which may lack the culprits.
  const ofWhole: Engine = {
    ...engine(null),
    decide: (subject) => (subject.operations.length < 2 ? null : violation(0, 2).decide(subject)),
  };
  const { verdict, counterexample } = check(STALE, 'register', { engines: [ofWhole] });
  expect(verdict).toBe('violation');
  expect(counterexample).toEqual({
    key: 'x',
    explanation: 'it is so',
    culprits: [0, 2],
    minimal: true,
    linearizedPrefix: [0],
    violatingOperation: 2,
    earliest: true,
    refutedBy: 'brute force',
  });
  expect(() => check(STALE, 'register', { engines: [violation(4, 6)] })).toThrow(
    'internal error: engine test refuted operations on key "x" that have the order 4, 6',
  );
});

test('a violation that could not be verified is inconclusive', () => {
  const result = check(STALE, 'register', { engines: [violation(0, 2)], memoryLimitBytes: 0 });
  expect(result).toMatchObject({ verdict: 'inconclusive', counterexample: null });
  expect(result.exhausted).toBe(
    'the memory limit of 0 bytes was reached while verifying the violation on key "x" that the engine test found',
  );
});

test('a history that an engine cannot decide goes to the next one, and finally to the search', () => {
  const other: Engine = { name: 'other', models: ['set'], decide: () => ({ ...nothing() }) };
  const next = check(GOOD, 'register', { engines: [other, engine(null), valid(0, 2)] });
  expect(next.engine).toBe('test');
  expect(check(GOOD, 'register', { engines: [engine(null)] }).engine).toBe('search');
});

test('counts how many objects each engine decided', () => {
  const onlyX: Engine = {
    name: 'zones',
    models: ['register'],
    decide: ({ key }) => (key === 'x' ? { verdict: 'valid', order: [0, 2] } : null),
  };
  const more = ['y', 'z'].flatMap((key, n) =>
    GOOD.map((event) => ({ ...event, key, index: event.index + 4 * (n + 1), time: 9e6 })),
  );
  const result = check([...GOOD, ...more], 'register', { engines: [onlyX] });
  expect(result).toMatchObject({ verdict: 'valid', engine: 'zones 1, search 2' });
});

test("a user's model is not mistaken for a built-in one of the same name", () => {
  const { firstWrong: _, ...rest } = register;
  const own = { ...rest, init: () => 1 };
  const history = historyOf('1 3 4 read 1');
  expect(check(history, own, { engines: [violation(0)] })).toMatchObject({
    verdict: 'valid',
    engine: 'search',
  });
});

test("an engine is never asked about a user's model, even one that it names", () => {
  const decide = vi.fn(() => null);
  const engines = [{ name: 'test', models: ['mine'], decide }];
  expect(check(GOOD, { ...register, name: 'mine' }, { engines }).verdict).toBe('valid');
  expect(check(STALE, { ...register, name: 'mine' }, { engines }).verdict).toBe('violation');
  expect(decide).not.toHaveBeenCalled();
});

function nothing(): Decision {
  return { verdict: 'valid', order: [] };
}
