import { expect, test } from 'vitest';
import type { HistoryEvent } from './event.ts';
import { HistoryError } from './history-error.ts';
import { toOperations } from './operations.ts';

type Some = Partial<HistoryEvent>;

/** Events of process 0, which writes 1, with some fields replaced. */
function events(...some: Some[]): HistoryEvent[] {
  return some.map((given, index) => {
    const event = { index, process: 0, type: 'invoke' as const, f: 'write', value: 1, ...given };
    return event;
  });
}

const call: Some = {};
const ok: Some = { type: 'ok' };

test('a completed operation has a return time, one in doubt has none', () => {
  const { operations, clock, lines } = toOperations(
    events(
      { time: 5 },
      { time: 6, process: 1, f: 'read' },
      { time: 7, process: 'nemesis', f: 'crash', type: 'info' },
      { time: 8, type: 'ok' },
      { time: 9, process: 1, f: 'read', type: 'info' },
      { time: 9, process: 2 },
    ),
  );
  expect(clock).toBe('time');
  expect(lines).toEqual([1, 2, 6]);
  expect(operations).toMatchObject([
    { id: 0, process: 0, outcome: 'ok', callAt: 5, returnAt: 8, key: null, output: 1 },
    { id: 1, process: 1, outcome: 'info', callAt: 6, returnAt: Number.POSITIVE_INFINITY },
    { id: 5, process: 2, outcome: 'info', callAt: 9, returnAt: Number.POSITIVE_INFINITY },
  ]);
});

test('a history without times uses the index as its clock', () => {
  const { operations, clock } = toOperations(events(call, { ...ok, index: 7 }));
  expect(clock).toBe('index');
  expect(operations).toMatchObject([{ callAt: 0, returnAt: 7 }]);
});

test('of all failures only the mismatch of a cas is kept', () => {
  const mismatch: Some = { type: 'fail', error: 'mismatch' };
  const outcome = (...some: Some[]) => toOperations(events(...some)).operations[0]?.outcome;
  expect(outcome({ f: 'cas' }, { f: 'cas', ...mismatch })).toBe('mismatch');
  expect(outcome({ f: 'cas' }, { f: 'cas', type: 'fail', error: 'no leader' })).toBe('fail');
  expect(outcome(call, mismatch)).toBe('fail');
});

test.each<[string, Some[], string]>([
  ['a return without a call', [ok], 'completes write without a call; expected its invoke first'],
  [
    'two open calls',
    [call, call],
    'while its write of event 0 is open; expected that operation to complete',
  ],
  ['an index used twice', [call, { ...ok, index: 0 }], 'index 0 is used twice; expected'],
  ['a falling index', [{ index: 4 }, { ...ok, index: 3 }], 'index 3 comes after 4; expected'],
  [
    'a return before its call',
    [{ time: 9 }, { ...ok, time: 8 }],
    'returns at 8 ns, before its call at 9 ns; expected a return at or after its call',
  ],
  ['an unknown type', [call, { type: 'done' as 'ok' }], 'expected type to be "invoke", "ok"'],
  [
    'a process used after info',
    [call, { type: 'info' }, call],
    'after its info of event 1; after an info, the client must continue as a new process',
  ],
  ['another f', [call, { ...ok, f: 'read' }], 'completes read; expected write, as in invoke 0'],
  [
    'another key',
    [{ key: 'a' }, { ...ok, key: 'b' }],
    'completes write of key "b"; expected write of key "a", as in invoke 0',
  ],
  ['a missing key', [{ key: 'a' }, ok], 'has no key, earlier operations had one; expected all or'],
  ['an unexpected key', [call, { ...ok, key: 'a' }], 'has a key, earlier operations had none'],
  ['a missing time', [{ time: 1 }, ok], 'has no time, earlier events had one; expected all events'],
  ['an unexpected time', [call, { ...ok, time: 1 }], 'has a time, earlier events had none'],
  [
    'a date',
    [call, { ...ok, value: new Date(0) as never }],
    'JSON, such as a list or a plain object',
  ],
  ['a bigint', [call, { ...ok, value: [5n] as never }], 'expected value to be JSON; use a number'],
])('%s is an error on its line', (_, some, problem) => {
  const list = events(...some);
  const last = list.at(-1)?.index;
  expect(() => toOperations(list)).toThrow(
    expect.objectContaining({
      name: 'HistoryError',
      line: list.length,
      index: last,
      message: expect.stringContaining(`line ${list.length} (event ${last}): `),
      problem: expect.stringContaining(problem),
    }),
  );
});

test('what is no event at all is an error too', () => {
  expect(() => toOperations([null as unknown as HistoryEvent])).toThrow(HistoryError);
  expect(() => toOperations(events({ index: -1 }))).toThrow('line 1: expected index to be');
});

test.each([
  ['history.edn', /got a string; for a file, pass \(await readOperations\(file\)\)\.history/],
  [undefined, /got undefined; pass an array of events$/],
  [null, /got null; pass an array of events$/],
  [Promise.resolve([]), /got a promise; await it first$/],
  [{ history: [] }, /got an object; pass its \.history$/],
  [{ events: [] }, /got an object; pass its \.events$/],
  [{}, /got an object; pass an array of events$/],
])('says what to pass instead of %o', (value, message) => {
  expect(() => toOperations(value as never)).toThrow(TypeError);
  expect(() => toOperations(value as never)).toThrow(message);
});
