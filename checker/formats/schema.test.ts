import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { interpret } from './testing/interpret.ts';

const text = readFileSync(new URL('history.schema.json', import.meta.url), 'utf8');
const schema = z.fromJSONSchema(JSON.parse(text));

/** Whether the reader accepts a line. */
function isRead(line: string): boolean {
  try {
    return interpret(line, 'jsonl').length === 1;
  } catch {
    return false;
  }
}
const isInSchema = (line: string) => schema.safeParse(JSON.parse(line)).success;

const EVENT = { process: 0, type: 'invoke', f: 'write' };

test.each<[string, object]>([
  ['an event of three fields', EVENT],
  [
    'an event with all fields',
    { ...EVENT, index: 3, time: 1.5, key: 'x', value: [1, null], error: 'e' },
  ],
  ['epoch nanoseconds', { ...EVENT, time: 1_764_000_000_000_000_000 }],
  ['a date', { ...EVENT, time: '2026-12-21T12:09:00.123Z' }],
  ['a large integer deep in a value', { ...EVENT, value: [{ id: 2 ** 53 }] }],
  ['a fault', { ...EVENT, process: 'nemesis', type: 'info', value: { nodes: [1, 2] } }],
  ['fields of its own', { ...EVENT, mood: 'good' }],
])('the schema and the reader accept %s', (_, event) => {
  expect([isInSchema(JSON.stringify(event)), isRead(JSON.stringify(event))]).toEqual([true, true]);
});

test.each<[string, unknown]>([
  ['a list of numbers', [1]],
  ['a missing process', { ...EVENT, process: undefined }],
  ['an unknown type', { ...EVENT, type: 'green' }],
  ['an f without a name', { ...EVENT, f: '' }],
  ['a negative time', { ...EVENT, time: -1 }],
  ['a time that is no date', { ...EVENT, time: 'noon' }],
])('the schema and the reader refuse %s', (_, event) => {
  expect([isInSchema(JSON.stringify(event)), isRead(JSON.stringify(event))]).toEqual([
    false,
    false,
  ]);
});

function isLong(value: unknown): boolean {
  return Number.isInteger(value) && !Number.isSafeInteger(value);
}

/** Generates both valid values and typical mistakes, for any field. */
const anything = fc.oneof(
  fc.constantFrom<unknown>('invoke', 'ok', 'info', 'fail', 'read', 'nemesis', '', null, 0, 7),
  fc.constantFrom<unknown>(-1, 0.5, 2 ** 53, -(2 ** 53), 1e300, true),
  fc.jsonValue({ maxDepth: 3 }),
);

test('the schema and the reader agree on any object', () => {
  const fields = ['process', 'type', 'f', 'key', 'value', 'error', 'time', 'index', 'recorder'];
  const changes = fc.dictionary(fc.constantFrom(...fields), anything, { maxKeys: 3 });
  fc.assert(
    fc.property(changes, (changed) => {
      // The reader turns integers from 2^53 up into strings, which are valid names.
      fc.pre(![changed.process, changed.f].some(isLong));
      const line = JSON.stringify({ ...EVENT, ...changed });
      expect(isInSchema(line)).toBe(isRead(line));
    }),
    { seed: 20_261_217, numRuns: 2_000 },
  );
});
