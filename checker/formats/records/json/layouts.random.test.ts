import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { randomCases } from '../../../testing/random-cases.ts';
import type { HistoryFileOptions } from '../../event-stream.ts';
import { readHistoryFile } from '../../history-file.ts';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-layouts-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function read(content: string, options: HistoryFileOptions = {}) {
  const file = join(folder, 'history.json');
  await writeFile(file, content);
  return readHistoryFile(file, { independent: false, ...options });
}

async function getProblem(content: string, options?: HistoryFileOptions): Promise<string> {
  return read(content, options).then(
    () => 'no error',
    (error: Error) => error.message.replace(`${folder}/`, ''),
  );
}

const lines = (list: readonly unknown[]) => list.map((item) => JSON.stringify(item));
const LAYOUTS: Readonly<Record<string, (events: readonly unknown[]) => string>> = {
  'with blank lines': (events) => `\n${lines(events).join('\n\n  \r\n')}\n\n`,
  'with Windows line endings': (events) => `${lines(events).join('\r\n')}\r\n`,
  'several on a line': (events) => `${lines(events).join(' ')}\n`,
  'as a sequence with record separators': (events) =>
    events.map((record) => `\x1e${JSON.stringify(record)}\n`).join(''),
  'as a pretty-printed sequence': (events) =>
    events.map((record) => `\x1e${JSON.stringify(record, null, 2)}\n`).join(''),
  'pretty-printed': (events) =>
    events.map((record) => `${JSON.stringify(record, null, 2)}\n`).join(''),
  'as a list on one line': (events) => JSON.stringify(events),
  'as a list with one on each line': (events) => `[\n${lines(events).join(',\n')}\n]\n`,
  'as a pretty-printed list': (events) => JSON.stringify(events, null, '\t'),
  'in an object': (events) => JSON.stringify({ seed: [{ a: 1 }], events, end: { at: [{}] } }),
  'in a pretty-printed object': (events) => JSON.stringify({ a: {}, history: events }, null, 1),
};

/** Generates events that the reader should return unchanged. */
const event = fc
  .record({ value: fc.jsonValue({ maxDepth: 2 }), key: fc.string(), process: fc.nat(9) })
  .filter((record) => !/\d{16}|\de\+?\d/.test(JSON.stringify(record)))
  .map((record) => JSON.parse(JSON.stringify({ ...record, type: 'invoke', f: 'write' })));

test.each(Object.entries(LAYOUTS))('events are read %s', async (_, layout) => {
  await fc.assert(
    fc.asyncProperty(fc.array(event, { minLength: 1, maxLength: 5 }), async (events) => {
      const { events: seen, format } = await read(layout(events));
      expect(seen).toEqual(events.map((record, index) => ({ ...record, index })));
      expect(format).toBe('jsonl');
    }),
    randomCases(20, 20_261_224),
  );
});

const CALL = '{"process":0,"type":"invoke","f":"read"}';
test('nonsense is refused as text, and never ends in another error', async () => {
  const pieces = fc.constantFrom(
    '{',
    '}',
    '[',
    ']',
    ',',
    '"',
    '\\',
    ':',
    '\n',
    ' ',
    '1',
    CALL,
    '"events":',
  );
  const text = fc.array(pieces, { maxLength: 12 }).map((all) => all.join(''));
  await fc.assert(
    fc.asyncProperty(text, fc.boolean(), async (content, allowTruncated) => {
      const message = await getProblem(content, { format: 'jsonl', allowTruncated });
      expect(message).toMatch(/^(?:no error|history\.json(?::\d+)?: (?:expected|holds no events))/);
    }),
    randomCases(300, 20_261_224),
  );
});
