import { readFileSync } from 'node:fs';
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
