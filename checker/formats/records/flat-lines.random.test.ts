import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { EventStream } from '../event-stream.ts';
import { folder, useFolder } from '../testing/history-files.ts';
import { FlatLines } from './flat-lines.ts';

useFolder();
afterEach(() => vi.restoreAllMocks());

const NUMBERS =
  '0 7 -1 -0 1.0 1.5 1e3 2147483648 9007199254740991 9007199254740992 9007199254740993 10000000000000000 1790000000.1234567 00 01 1790000000123456789';
const STRINGS = String.raw`"" "a" ":a" "Aa" "BB" "é😀" "a\"b" "\\" "\u0061" "}" "nil" "1.0"`;
const SYNTAXES = {
  jsonl: {
    words: 'null true false {} {"a":1} {"a":[{"a":"b"}],"time":1.5} {"Ok":1} {"a":1,"a":2}',
    separators: [',', ', ', ',\n  ', ',\r\n\t'],
    openings: ['{', '{ ', '  {\n    '],
    label: (name: string) => `"${name}":`,
    keyword: (word: string) => `"${word}"`,
  },
  edn: {
    words: 'nil true a a* :a :a! :b/c 7N 1/3 #{1} {:a,1}',
    separators: [', ', ' ', ' \n'],
    openings: ['{', ' {', '#jepsen.history.Op{'],
    label: (name: string) => `:${name} `,
    keyword: (word: string) => `:${word}`,
  },
};
const NAMES = 'value value value key error time index node id f events __proto__ final?'.split(' ');
const DAMAGE = [...'{}[]",:;\\ \n\r0.#^a', '#_', '', '\x1e', '\ufeff'];

function drawFile(format: keyof typeof SYNTAXES): fc.Arbitrary<string> {
  const { words, separators, openings, label, keyword } = SYNTAXES[format];
  const atom = fc.constantFrom(...`${NUMBERS} ${STRINGS} ${words}`.split(' '));
  const separator = fc.constantFrom(...separators);
  const listOf = (item: fc.Arbitrary<string>) =>
    fc.tuple(fc.array(item, { maxLength: 3 }), separator).map(([all, by]) => `[${all.join(by)}]`);
  const value = fc.oneof(atom, atom, listOf(fc.oneof(atom, listOf(atom))));
  const field = fc.tuple(fc.constantFrom(...NAMES).map(label), value).map((both) => both.join(''));
  const type = fc.constantFrom('invoke', 'ok', 'info').map(keyword);
  const closing = fc.constantFrom('}', '}', '},', '\n  }', '\r\n},');
  const line = fc
    .tuple(
      fc.constantFrom(...openings),
      type,
      fc.array(field, { maxLength: 2 }),
      separator,
      closing,
    )
    .map(([opening, word, more, by, end]) => {
      const usual = [`${label('process')}1`, label('type') + word, label('f') + keyword('write')];
      return `${opening}${[...usual, ...more].join(by)}${end}`;
    });
  const damaged = fc
    .tuple(line, fc.nat(), fc.nat(1), fc.constantFrom(...DAMAGE))
    .map(([text, place, removed, added]) => {
      const at = place % (text.length + 1);
      return text.slice(0, at) + added + text.slice(at + removed);
    });
  const lines = fc.array(fc.oneof(line, line, line, damaged), { minLength: 1, maxLength: 6 });
  const around = fc.constantFrom(
    ['', ''],
    ['', ''],
    ['[\n', ']'],
    ['[\n', ''],
    ['{"events":[\n', ']}'],
  );
  return fc
    .tuple(lines, fc.constantFrom('\n', '\r\n'), around)
    .map(([all, end, [before, after]]) => before + all.join(end) + end + after);
}

async function read(file: string, format: keyof typeof SYNTAXES) {
  const stream = new EventStream(file, { format, independent: false });
  const events: unknown[] = [];
  try {
    for await (const batch of stream.batches()) events.push(...batch.map(Object.entries));
    return { events, facts: stream.facts, lines: events.map((_, at) => stream.lineOf(at)) };
  } catch (error) {
    return { events, error: String(error) };
  }
}

test.each(['jsonl', 'edn'] as const)(
  'flat lines of %s mean what the general parser says',
  async (format) => {
    const file = join(folder, format);
    let flatLines = 0;
    await fc.assert(
      fc.asyncProperty(drawFile(format), async (text) => {
        writeFileSync(file, text);
        const spy = vi.spyOn(FlatLines.prototype, 'read');
        const quickly = await read(file, format);
        flatLines += spy.mock.results.filter(({ value }) => value !== null).length;
        spy.mockReturnValue(null);
        expect(quickly).toStrictEqual(await read(file, format));
        spy.mockRestore();
      }),
      { ...randomCases(5_000, 20_261_228), examples: [[format === 'edn' ? PART_OF_A_WORD : '']] },
    );
    expect(flatLines).toBeGreaterThan(0);
  },
);

test('words mean the same after the table of words is full, and if they begin alike', async () => {
  const file = join(folder, 'many.jsonl');
  const endings = ['', 'é', '\\n', '\\"', '\x7f'];
  const values = Array.from({ length: 30_000 }, (_, at) => `"v${at}${endings[at % 5]}"`);
  const alike = '1.25 1.25 1.255 1.25 "1.25" [1.25] [1.255] "abcd" "abcd" "abcde" "abc"'.split(' ');
  const lines = [...values, ...alike, '"a\tb"'].map(
    (value) => `{"process":1,"type":"invoke","f":"write","key":"k","value":${value}}\n`,
  );
  writeFileSync(file, lines.join(''));
  const quickly = await read(file, 'jsonl');
  expect(quickly.events).toHaveLength(lines.length - 1);
  vi.spyOn(FlatLines.prototype, 'read').mockReturnValue(null);
  expect(quickly).toStrictEqual(await read(file, 'jsonl'));
});

test('records of several lines mean the same where a block of the file ends inside them', async () => {
  const file = join(folder, 'indented.json');
  const events = Array.from({ length: 5_000 }, (_, process) => {
    const value = [{ id: process, tags: ['a', [`t${process}`]] }, process];
    return { process, type: 'invoke', f: 'cas', value };
  });
  writeFileSync(file, JSON.stringify(events, null, 2));
  const spy = vi.spyOn(FlatLines.prototype, 'read');
  const quickly = await read(file, 'jsonl');
  expect(spy.mock.results.filter(({ value }) => value !== null).length).toBeGreaterThan(4_900);
  spy.mockReturnValue(null);
  expect(quickly).toStrictEqual(await read(file, 'jsonl'));
});

const PART_OF_A_WORD = ['a*', '"a"']
  .map((value) => `{:process 1, :type :invoke, :f :write, :value ${value}}\n`)
  .join('');
