import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import type { HistoryEvent, Json } from '../history/event.ts';
import { toOperations } from '../history/operations.ts';
import { defineModel } from './define-model.ts';
import { REFUSED } from './model.ts';

type Line = readonly [f: string, value: Json, error?: string];

/** Builds a sequential history. An operation with an error fails; any other returns its value. */
function oneByOne(...lines: readonly Line[]): HistoryEvent[] {
  const isRead = (f: string) => ['read', 'get', 'dequeue'].includes(f);
  return lines.flatMap(([f, value, error], n): HistoryEvent[] => [
    { index: 2 * n, process: 0, type: 'invoke', f, value: isRead(f) ? null : value },
    error === undefined
      ? { index: 2 * n + 1, process: 0, type: 'ok', f, value }
      : { index: 2 * n + 1, process: 0, type: 'fail', f, error },
  ]);
}

/** Checks a history in three forms: as events, as timed operations, and as a stream. */
function getVerdict(history: readonly HistoryEvent[], model: string): string {
  const { verdict } = check(history, model);
  const { operations } = toOperations(history);
  expect(check(operations, model).verdict).toBe(verdict);
  const checker = new Checker(model);
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
  return verdict;
}

test.each<[string, Line, Line]>([
  ['fifo-queue', ['enqueue', 5], ['dequeue', null, 'empty']],
  ['fifo-queue', ['enqueue', 5], ['dequeue', null, 'Queue is empty']],
  ['register', ['write', 5], ['read', null, 'not-found']],
  ['cas-register', ['write', 5], ['cas', [5, 6], 'not_found']],
  ['cas-register', ['write', 5], ['read', null, '[":not-found","no such key"]']],
  ['cas-register', ['write', 5], ['read', null, '[":key-does-not-exist","no such key"]']],
  ['kv', ['put', 5], ['get', null, 'not found']],
  ['kv', ['put', 5], ['get', null, 'rpc error: code = NotFound desc = no such key']],
  ['kv', ['put', 5], ['delete', null, 'not-found']],
  ['kv', ['put', null], ['put', 5, 'exists']],
  ['list-append', ['append', 5], ['read', null, 'not-found']],
  ['counter', ['add', 5], ['read', null, 'not-found']],
  ['set', ['add', 5], ['remove', 5, 'not-found']],
  ['set', ['add', 5], ['read', null, 'not-found']],
  ['set', ['remove', 5], ['add', 5, 'exists']],
])('%s: after %j, the failure %j says something impossible', (model, first, failed) => {
  expect(getVerdict(oneByOne(first, failed), model)).toBe('violation');
  const [f, value] = failed;
  // The same failure reveals nothing if it has no error, or an unrelated error.
  for (const error of ['timeout', 'connection pool exhausted', 'node not found']) {
    expect(getVerdict(oneByOne(first, [f, value, error]), model)).toBe('valid');
  }
});

/** An operation's name, its argument and its answer. */
type Answered = readonly [f: string, sent: Json, answer: Json];

function answered(...lines: readonly Answered[]): HistoryEvent[] {
  return lines.flatMap(([f, sent, answer], n): HistoryEvent[] => [
    { index: 2 * n, process: 0, type: 'invoke', f, value: sent },
    { index: 2 * n + 1, process: 0, type: 'ok', f, value: answer },
  ]);
}

test.each<[string, readonly Answered[], Answered, Answered]>([
  ['cas-register', [['write', 1, 'OK']], ['cas', [5, 6], false], ['cas', [1, 6], false]],
  ['cas-register', [['write', 1, true]], ['cas', [1, 6], true], ['cas', [5, 6], true]],
  ['kv', [['put', 5, 'OK']], ['delete', null, 1], ['delete', null, 0]],
  [
    'kv',
    [
      ['put', 5, 'OK'],
      ['delete', null, 1],
    ],
    ['delete', null, false],
    ['get', null, 5],
  ],
  ['versioned-kv', [['put', [5, 0], 'OK']], ['delete', null, true], ['delete', null, false]],
  ['set', [['add', 5, 1]], ['add', 5, 0], ['add', 6, 0]],
  ['set', [['add', 5, true]], ['remove', 6, false], ['remove', 5, false]],
  [
    'set',
    [
      ['add', 0, 0],
      ['add', false, false],
    ],
    ['read', null, [0, false]],
    ['read', null, []],
  ],
])('%s: after %j, a store can answer %j, but not %j', (model, before, possible, impossible) => {
  expect(getVerdict(answered(...before, possible), model)).toBe('valid');
  expect(getVerdict(answered(...before, impossible), model)).toBe('violation');
});

test.each<[string, readonly Answered[], Answered]>([
  ['register', [['write', 'a', '']], ['read', '', null]],
  [
    'kv',
    [
      ['put', 'a', ''],
      ['delete', '', ''],
    ],
    ['get', '', 'a'],
  ],
  [
    'fifo-queue',
    [
      ['enqueue', 'a', ''],
      ['dequeue', '', 'a'],
    ],
    ['dequeue', '', 'a'],
  ],
  ['lock', [['acquire', '', '']], ['acquire', '', '']],
  ['set', [['add', 'a', '']], ['contains', 'a', false]],
  ['list-append', [['append', 'a', '']], ['read', '', null]],
])('%s: empty strings from Go count as no argument or answer', (model, before, impossible) => {
  expect(getVerdict(answered(...before), model)).toBe('valid');
  expect(getVerdict(answered(...before, impossible), model)).toBe('violation');
});

test.each<[string, Answered, string]>([
  ['register', ['write', 1, false], 'got false; write fail if it did not happen'],
  ['kv', ['put', 1, 'old'], 'got "old"; leave out other answers'],
  ['counter', ['add', 1, 'two'], 'got "two"; leave out other answers'],
])('%s: the answer in %j is refused with what to do', (model, line, problem) => {
  expect(() => check(answered(line), model)).toThrow(problem);
});

test.each<[string, Line, Line]>([
  ['fifo-queue', ['dequeue', null, 'empty'], ['enqueue', 5]],
  ['cas-register', ['cas', [1, 2], 'not-found'], ['write', 5]],
  ['kv', ['put', 5], ['put', 6, 'exists']],
  ['set', ['add', 5], ['add', 5, 'exists']],
  ['set', ['add', 5], ['remove', 6, 'not-found']],
])('%s: %j and then %j is possible', (model, first, second) => {
  expect(getVerdict(oneByOne(first, second), model)).toBe('valid');
});

test('a message is lost if a later dequeue fails because the queue is empty, and the explanation says so', () => {
  const history = oneByOne(
    ['enqueue', 1],
    ['enqueue', 2],
    ['dequeue', 1],
    ['dequeue', null, 'empty'],
  );
  expect(check(history, 'fifo-queue').counterexample?.explanation).toBe(
    'process 0 found the queue empty (called at event 6, answered at event 7), but it was never empty during that time: 2 was enqueued by event 3 and never dequeued.',
  );
});

test('a custom model can interpret failures too', () => {
  const empty = defineModel({
    name: 'empty box',
    init: () => 0,
    step: (count, { f, output }) => {
      if (f === 'put') return count + 1;
      return output === null && count === 0 ? count : REFUSED;
    },
    interpret: (operation) =>
      operation.error === 'nothing in it' ? { outcome: 'ok', output: null } : operation,
  });
  const look: Line = ['take', 1, 'nothing in it'];
  expect(check(oneByOne(look, ['put', 5]), empty).verdict).toBe('valid');
  expect(check(oneByOne(['put', 5], look), empty).verdict).toBe('violation');
});

test.each<[string, Line, Line]>([
  ['cas-register', ['write', 5], ['cas', [5, 6], 'not-found']],
  ['kv', ['put', 5], ['delete', null, 'not-found']],
  ['list-append', ['append', 5], ['read', null, 'not-found']],
])('%s: after %j, the explanation of %j names the recorded error', (model, before, failed) => {
  const explanation = check(oneByOne(before, failed), model).counterexample?.explanation;
  expect(explanation).toContain('process 0 got the error "not-found" from ');
  expect(explanation).not.toContain('read');
});
