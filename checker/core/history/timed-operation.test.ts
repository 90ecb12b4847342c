import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { toOperations } from './operations.ts';
import type { TimedOperation } from './timed-operation.ts';

const write: TimedOperation = { f: 'write', input: 1, callAt: 10, returnAt: 20 };
const read = { f: 'read', output: null };

test('operations with times are checked in any order, and named by their positions', () => {
  const late = { ...read, callAt: 21, returnAt: 30 };
  const { verdict, counterexample } = check([late, write], 'register');
  expect(verdict).toBe('violation');
  expect(counterexample).toMatchObject({ violatingOperation: 0, culprits: [1, 0] });
  expect(counterexample?.explanation).toContain('write(1) by process 1');
});

test('at equal times operations are concurrent', () => {
  expect(check([write, { ...read, callAt: 20, returnAt: 30 }], 'register').verdict).toBe('valid');
});

test('an operation without a return may have happened or not', () => {
  const { returnAt: _, ...unanswered } = write;
  for (const output of [1, null]) {
    const seen = { f: 'read', output, callAt: 30, returnAt: 40 };
    expect(check([unanswered, seen], 'register').verdict).toBe('valid');
  }
});

test('an error of null is none', () => {
  const operations = [write, { ...read, callAt: 21, returnAt: 30 }];
  const withErrors = operations.map((operation) => ({
    ...operation,
    error: null as unknown as string,
  }));
  expect(check(withErrors, 'register').verdict).toBe('violation');
});

test('a process may go on in the moment in which it got its answer', () => {
  const own = [10, 20, 20, 20].map((callAt, place) => {
    return { ...write, process: 3, callAt, returnAt: place === 3 ? 30 : 20 };
  });
  expect(toOperations(own).operations.map(({ id }) => id)).toEqual([0, 1, 2, 3]);
});

test.each<[TimedOperation[], string]>([
  [[write, { ...write, callAt: -1 }], 'line 2: expected callAt to be a number of nanoseconds'],
  [[{ ...write, callAt: 5n as unknown as number }], 'got 5n, a BigInt; pass Number(callAt)'],
  [
    [{ ...write, error: new Error('timeout') as unknown as string }],
    'expected error to be a string, got Error: timeout; pass its message',
  ],
  [[{ ...write, returnAt: 9 }], 'line 1: expected returnAt to be callAt, 10, or later, got 9'],
  [[{ ...read, callAt: 1, outcome: 'ok' }], 'expected returnAt to be set, because it is ok'],
  [
    [{ ...write, returnAt: Number.POSITIVE_INFINITY, outcome: 'ok' }],
    'expected returnAt to be set, because it is ok',
  ],
  [[write, { ...write, f: '' }], "line 2: expected f to be the operation's name"],
  [[write, { ...write, key: 'x' }], 'line 2: has a key, earlier operations had none'],
  [
    [1, 1].map((process) => ({ ...write, process })),
    'line 2: process 1 invokes write while its write',
  ],
])('refuses what contradicts itself: %o', (operations, problem) => {
  expect(() => check(operations, 'register')).toThrow(problem);
});
