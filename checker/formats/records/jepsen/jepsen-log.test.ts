import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HistoryEvent } from '../../../core/history/event.ts';
import { readHistoryFile } from '../../history-file.ts';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-log-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function read(lines: readonly string[], newline = '\n') {
  const file = join(folder, 'jepsen.log');
  await writeFile(file, lines.map((line) => `${line}${newline}`).join(''));
  return readHistoryFile(file, { independent: false });
}

/** Lines as in `history.txt`. */
const OPERATIONS = [
  '3\t:invoke\t:cas\t[1 [0 3]]',
  '3\t:fail\t:cas\t[1 [0 3]]\t[:http "no leader"]',
  ':nemesis\t:info\t:start\t[:isolated {"n1" #{"n2"}} #<Grudge@1f>]',
  '8\t:invoke\t:write\t{:a "x y"}',
  '8\t:info\t:write\t{:a "x y"}\tindeterminate: timed out',
  '0\t:invoke\t:read\tnil',
  '0\t:ok\t:read\t:a',
];
const EVENTS: HistoryEvent[] = [
  { index: 0, process: 3, type: 'invoke', f: 'cas', value: [1, [0, 3]] },
  {
    index: 1,
    process: 3,
    type: 'fail',
    f: 'cas',
    value: [1, [0, 3]],
    error: '[:http "no leader"]',
  },
  { index: 2, process: 'nemesis', type: 'info', f: 'start' },
  { index: 3, process: 8, type: 'invoke', f: 'write', value: { ':a': 'x y' } },
  {
    index: 4,
    process: 8,
    type: 'info',
    f: 'write',
    value: { ':a': 'x y' },
    error: 'indeterminate: timed out',
  },
  { index: 5, process: 0, type: 'invoke', f: 'read', value: null },
  { index: 6, process: 0, type: 'ok', f: 'read', value: ':a' },
];

test.each([
  ['history.txt', ''],
  ['its oldest logs', 'INFO  jepsen.util - '],
  ['a terminal', 'INFO [2024-07-06 13:24:40,086] jepsen worker 3 - jepsen.util '],
  ['jepsen.log', '2024-12-18 01:04:10,882{GMT}\tINFO\t[jepsen worker 3] jepsen.util: '],
  ['newer logs', '2026-12-18 01:04:10,882{GMT}\tINFO\t[jepsen worker 3] jepsen.print: '],
])('operations are read from %s, with either line ending', async (_, before) => {
  for (const newline of ['\n', '\r\n']) {
    const lines = OPERATIONS.map((operation) => `${before}${operation}`);
    const { events, format } = await read(lines, newline);
    expect(events).toEqual(EVENTS);
    expect(format).toBe('jepsen-log');
  }
  const pasted = OPERATIONS.map((line) => `${before}${line.replaceAll('\t', '   ')}`);
  expect((await read(pasted)).events).toEqual(EVENTS);
});

test('other log messages are skipped, including their continuation lines', async () => {
  const at = '2024-12-18 01:04:10,882{GMT}';
  const { events, lineOf } = await read([
    `${at}\tINFO\t[jepsen test runner] jepsen.core: Running test:`,
    '{:concurrency 5',
    ' :nodes ["n1"]}',
    '',
    `${at}\tINFO\t[jepsen worker 3] jepsen.util: ${OPERATIONS[0]}`,
    `${at}\tWARN\t[jepsen worker 3] jepsen.generator.interpreter: Process 3 crashed`,
    'java.net.SocketTimeoutException: Read timed out',
    '\tat java.net.SocketInputStream.read(SocketInputStream.java:171)',
    `${at}\tINFO\t[jepsen worker 1] jepsen.util: 5 nodes are left`,
    `${at}\tINFO\t[jepsen worker 3] jepsen.util: ${OPERATIONS[1]}`,
  ]);
  expect(events).toEqual(EVENTS.slice(0, 2));
  expect([0, 1].map(lineOf)).toEqual([5, 10]);
});

test('an error may span several lines of history.txt', async () => {
  const [call = '', end = '', ...others] = OPERATIONS;
  const { events } = await read([call, `${end}`, 'Caused by: nothing', ...others]);
  expect(events).toEqual(EVENTS);
  await expect(read([call, 'Caused by: nothing'])).rejects.toThrow('2: expected an operation, got');
});

test.each<[string, (number: number) => string]>([
  ['cat -n', (number) => `${String(number).padStart(6)}\t`],
  ['grep -n', (number) => `${number}:`],
  ['an editor', (number) => `${number}  `],
])('a history.txt with the line numbers of %s has the same events', async (_, format) => {
  const numbered = await read(OPERATIONS.map((line, at) => format(at + 1) + line));
  expect(numbered.events).toEqual((await read(OPERATIONS)).events);
});
