import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { Json } from '../history/event.ts';
import { withInitialValue, withInitialValues } from './index.ts';

test('an unknown value is one value: two different reads are explained', () => {
  const history = historyOf('0 1 2 read "a" \n 1 3 4 read "b"');
  const { counterexample } = check(history, withInitialValues('register', 'any'));
  expect(counterexample?.culprits).toEqual([0, 2]);
  expect(counterexample?.explanation).toContain('process 0 had already read "a"');
});

test('each key starts with its own value, and the others as the model says', () => {
  const createReads = (values: Record<string, Json>) =>
    Object.entries(values).flatMap(([key, value]) => [
      { process: 0, type: 'invoke' as const, f: 'read', key },
      { process: 0, type: 'ok' as const, f: 'read', key, value },
    ]);
  const model = withInitialValues(withInitialValue('register', 0), { a: 1, b: 2 });
  for (const [verdict, values] of [
    ['valid', { a: 1, b: 2, constructor: 0 }],
    ['violation', { a: 1, b: 1 }],
    ['violation', { a: 1, c: 1 }],
  ] as const) {
    expect(check(createReads(values), model).verdict).toBe(verdict);
    const checker = new Checker(model, { cutEvery: 1 });
    for (const event of createReads(values)) checker.push(event);
    expect(checker.verdict().verdict).toBe(verdict);
  }
  const mixed = withInitialValues(withInitialValues('register', 'any'), { a: 1 });
  expect(check(createReads({ a: 1, b: 7 }), mixed).verdict).toBe('valid');
  expect(check(createReads({ a: 2, b: 7 }), mixed).verdict).toBe('violation');
  expect(() => new Checker(mixed)).toThrow('needs to know the initial values');
});

test('a violation on a list that was not empty is explained', () => {
  const history = historyOf('0 1 2 append 2 \n 1 3 4 get [1]');
  expect(check(history, withInitialValue('kv', [1])).counterexample?.explanation).toContain(
    'append(2)',
  );
});
