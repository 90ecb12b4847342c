import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { randomCases } from '../testing/random-cases.ts';
import { interpret } from './testing/interpret.ts';

const text = readFileSync(new URL('history.schema.json', import.meta.url), 'utf8');
const schema = z.fromJSONSchema(JSON.parse(text));

/** Whether the reader accepts a line. */
function isRead(line: string): boolean {
  try {
    // A completion with an unknown outcome is accepted, and then skipped because it has no call.
    const { type, error } = JSON.parse(line);
    const mayBeInfo = type === 'info' || (type !== 'invoke' && error !== undefined);
    return interpret(line, 'jsonl').length === 1 || mayBeInfo;
  } catch {
    return false;
  }
}
const isInSchema = (line: string) => schema.safeParse(JSON.parse(line)).success;

const EVENT = { process: 0, type: 'invoke', f: 'write' };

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
    randomCases(2_000, 20_261_217),
  );
});
