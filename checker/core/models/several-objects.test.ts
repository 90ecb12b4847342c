import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import type { HistoryEvent, Json, RecordedEvent } from '../history/event.ts';

/** Returns the error message for a rejected history, which must be the same for a stream. */
function getRejection(history: readonly RecordedEvent[], model: string): string {
  let message = '';
  try {
    const { verdict } = check(history, model);
    return verdict;
  } catch (error) {
    message = (error as Error).message;
  }
  const checker = new Checker(model);
  expect(() => {
    for (const event of history) checker.push(event);
  }).toThrow(message);
  return message;
}

function single(f: string, sent: Json | undefined, seen: Json): RecordedEvent[] {
  const about = { process: 0, f };
  return [
    { ...about, type: 'invoke', ...(sent !== undefined && { value: sent }) },
    { ...about, type: 'ok', value: seen },
  ];
}

const MULTI_OBJECT_ADVICE = 'this model checks operations on one object at a time, not on several';

test.each<[string, RecordedEvent[]]>([
  ['register', single('read', [[':r', 1, null]], [[':r', 1, null]])],
  ['register', single('write', [['w', 1, 7]], [['w', 1, 7]])],
  ['cas-register', single('read', { x: null, y: null }, { x: 1, y: 2 })],
  ['cas-register', single('read', { x: null, y: null }, { x: null, y: null })],
  ['kv', single('get', [['r', 'x', null]], [['r', 'x', 5]])],
  ['kv', single('put', [[':w', 'x', 5]], null)],
])('%s refuses operations on several objects: %j', (model, history) => {
  expect(getRejection(history, model)).toContain(MULTI_OBJECT_ADVICE);
});

test('a read that was invoked with a name is refused, with the advice to write it as key', () => {
  const history = [...single('write', 5, 5), ...single('read', 'x', 5)];
  expect(getRejection(history, 'register')).toContain(
    'expected the invoke of read to carry no value, got "x"; if it names what was read, write it as key',
  );
});

test.each<[string, Json | undefined, Json]>([
  ['a text of its own', null, { a: 1, b: null }],
  ['the result, repeated in the invocation', { a: 1 }, { a: 1 }],
  ['the zero value of a language', 0, 7],
  ['an empty text', '', 7],
])('a read of a single register may carry %s', (_, sent, seen) => {
  const history = [...single('write', seen, seen), ...single('read', sent, seen)] as HistoryEvent[];
  expect(getRejection(history, 'register')).toBe('valid');
});
