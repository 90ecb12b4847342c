import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent, Json } from '../../core/history/event.ts';
import type { HistoryFileOptions } from '../event-stream.ts';
import { readHistoryFile } from '../history-file.ts';
import { IndependentKeys } from './independent.ts';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-independent-'));
});
afterAll(() => rm(folder, { recursive: true }));

/** Builds EDN for sequential operations. Each is given as `f`, invoke value and ok value. */
function edn(...operations: readonly (readonly [f: string, sent: string, seen: string])[]): string {
  const events = operations.flatMap(([f, sent, seen], process) => [
    `{:process ${process} :type :invoke :f :${f} :value ${sent}}`,
    `{:process ${process} :type :ok :f :${f} :value ${seen}}`,
  ]);
  return `{:process :nemesis :type :info :f :start :value nil}\n${events.join('\n')}\n`;
}

async function read(text: string, options: HistoryFileOptions = {}) {
  const file = join(folder, 'history.edn');
  await writeFile(file, text);
  return readHistoryFile(file, options);
}

/** Returns the key and value of each client event. */
function toPairs(
  events: readonly HistoryEvent[],
): (readonly [string | undefined, Json | undefined])[] {
  return events.flatMap(({ process, key, value }) => (process === 'nemesis' ? [] : [[key, value]]));
}

const REGISTERS = edn(
  ['write', '[0 1]', '[0 1]'],
  ['cas', '["x" [1 2]]', '["x" [1 2]]'],
  ['read', '[0 nil]', '[0 1]'],
  ['write', '[9 [3 4]]', '[9 [3 4]]'],
);

test('a read of [key nil] marks a history of jepsen.independent, whose values are split', async () => {
  const { events, independent, lineOf } = await read(REGISTERS);
  expect(independent).toBe(true);
  expect(toPairs(events)).toEqual([
    ...[
      ['0', 1],
      ['0', 1],
      ['x', [1, 2]],
      ['x', [1, 2]],
    ],
    ...[
      ['0', null],
      ['0', 1],
      ['9', [3, 4]],
      ['9', [3, 4]],
    ],
  ]);
  expect(events.map(({ index }) => lineOf(index))).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect(check(events, 'cas-register').verdict).toBe('violation');
  expect((await read(REGISTERS, { independent: false })).independent).toBe(false);
});

test.each<[string, string]>([
  ['a register of lists', edn(['write', '[0 1]', '[0 1]'], ['read', 'nil', '[0 1]'])],
  ['a cas', edn(['cas', '[0 1]', '[0 1]'], ['cas', '[1 2]', '[1 2]'])],
  ['single values', edn(['write', '1', '1'], ['read', '[1 nil]', '1'])],
  ['transactions', edn(['read', '[[:r 9 nil] nil]', '[[:r 9 1] nil]'])],
  ['writes only, which are valid either way', edn(['write', '[0 1]', '[0 1]'])],
  ['an ok without a tuple', edn(['contains', '[0 1]', 'true'], ['read', '[0 nil]', '[0 1]'])],
  ['no operations', edn()],
])('%s: values are kept as they are', async (_, text) => {
  const { events, independent } = await read(text);
  expect(independent).toBe(false);
  expect(events).toEqual((await read(text, { independent: false })).events);
});

test.each<[string, string]>([
  [
    'reads whose invoke repeats the result',
    edn(['write', '[0 1]', '[0 1]'], ['read', '[0 1]', '[0 1]']),
  ],
  ['a cas from a value to a list', edn(['cas', '[0 [1 2]]', '[0 [1 2]]'])],
])('%s: ambiguous, so the file is rejected until the option decides', async (_, text) => {
  await expect(read(text)).rejects.toThrow(
    /history\.edn:\d: event \d: \[0,.* may be a value or a \[key value\] tuple .*; pass --independent/,
  );
  expect(toPairs((await read(text, { independent: true })).events)[0]?.[0]).toBe('0');
  expect(toPairs((await read(text, { independent: false })).events)[0]?.[0]).toBe(undefined);
});

test('an info or fail may drop the tuple, an ok or invoke may not', async () => {
  const begun = `${REGISTERS}{:process 9 :type :invoke :f :write :value [7 1]}\n`;
  const end = (type: string) => `${begun}{:process 9 :type :${type} :f :write :value nil}\n`;
  for (const type of ['info', 'fail']) {
    expect((await read(end(type))).events.at(-1)).toMatchObject({ type, key: '7' });
  }
  await expect(read(end('ok'))).rejects.toThrow(
    'history.edn:11: event 10: expected a [key value] tuple as in earlier events, got null',
  );
  const other = '{:process 9 :type :invoke :f :write :value 7}';
  await expect(read(`${REGISTERS}${other}`)).rejects.toThrow('got 7; pass --no-independent if');
});

test('a tuple with steps is detected whatever the operation is called', () => {
  const keys = new IndependentKeys(undefined);
  const call = {
    index: 0,
    process: 0,
    type: 'invoke',
    f: 'read',
    value: [7, [[':r', 0, null]]],
  } as const;
  expect(keys.take([{ ...call }])).toMatchObject([{ key: '7', value: [[':r', 0, null]] }]);
});
