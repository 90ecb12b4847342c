import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HistoryEvent } from '../core/history/event.ts';
import { readHistoryFile } from './history-file.ts';
import type { FormatName } from './records/format.ts';

const JSONL = '{"index":0,"process":0,"type":"invoke","f":"cas","value":[3,0]}\n';
const CALL = '{:process 0, :type :invoke, :f :cas, :value [3 0]}';
const RETURN = '{:process 0, :type :fail, :f :cas, :value [3 0], :error :mismatch}';
const LOG = 'INFO  jepsen.util - 0\t:invoke\t:cas\t[3 0]\n';
const EVENT: HistoryEvent = { index: 0, process: 0, type: 'invoke', f: 'cas', value: [3, 0] };
const ANSWER: HistoryEvent = { ...EVENT, index: 1, type: 'fail', error: 'mismatch' };

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-formats-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function read(content: string | Uint8Array, format?: FormatName, allowTruncated = false) {
  const file = join(folder, 'history');
  await writeFile(file, content);
  return readHistoryFile(file, { allowTruncated, ...(format !== undefined && { format }) });
}

async function getProblem(content: string, format?: FormatName): Promise<string> {
  return read(content, format).then(
    () => 'no error',
    (error: Error) => error.message.replace(`${folder}/`, ''),
  );
}

test.each<[string, string, FormatName]>([
  ['JSON Lines', JSONL, 'jsonl'],
  ['JSON Lines with a byte order mark', `\uFEFF${JSONL}`, 'jsonl'],
  ['a JSON list', `[\n ${JSONL}]`, 'jsonl'],
  ['JSON over several lines', `\n${JSONL.replaceAll(',"', ',\n"')}`, 'jsonl'],
  ['an EDN list whose first line is a bracket', `[\n${CALL}]`, 'edn'],
  ['an EDN list that begins with a left out map', `#_${CALL}\n[${CALL}]`, 'edn'],
  ['one EDN map a line', `${CALL}\n`, 'edn'],
  ['EDN maps in a vector', `[${CALL}]`, 'edn'],
  ['EDN maps in a list after a comment', `\n; say\n(${CALL} ; {\n)`, 'edn'],
  ['an EDN map over several lines', CALL.replaceAll(',', ',\n ; "\n'), 'edn'],
  ['EDN with a byte order mark', `\uFEFF${CALL}\r\n`, 'edn'],
  ['EDN with a byte order mark and no newline', `\uFEFF[${CALL}]`, 'edn'],
  ['EDN records', `#jepsen.history.Op${CALL}\n`, 'edn'],
  [
    'a table after other lines',
    '#TYPE Event\r\n# by me\nsep=,\nprocess,type,f,value\n0,invoke,cas,"[3,0]"\n',
    'log',
  ],
  ['log lines', LOG, 'jepsen-log'],
  ['a log with other messages', `2026-01-01 12:00:00 INFO  jepsen.core - go\n${LOG}`, 'jepsen-log'],
])('the format is detected: %s', async (_, content, format) => {
  expect(await read(content)).toMatchObject({ format, events: [EVENT], truncated: false });
  expect(await read(content, format)).toMatchObject({ events: [EVENT] });
  expect(await read(gzipSync(content))).toMatchObject({ format, events: [EVENT] });
});

test('lineOf gives the line of each event, also if several share one', async () => {
  const { events, lineOf } = await read(`; a comment\n[${CALL}\n\n ${RETURN} ${CALL}]\n`);
  expect(events).toEqual([EVENT, ANSWER, { ...EVENT, index: 2 }]);
  expect([0, 1, 2].map(lineOf)).toEqual([2, 4, 4]);
});

test('nemesis events, keys and errors are read', async () => {
  const { events } = await read(
    '{:process :nemesis, :type :info, :f [:clock :start], :value nil}\n{:process 1 :type :ok :f :get :key "9" :value ":a"}',
  );
  expect(events[0]).toEqual({
    index: 0,
    process: 'nemesis',
    type: 'info',
    f: '[":clock",":start"]',
    value: null,
  });
  expect(events[1]).toMatchObject({ key: '9', value: ':a' });
  const log = await read(`${LOG}INFO  jepsen.util - 0\t:info\t:cas\t:timed-out\n`);
  expect(log.events[1]).toEqual({
    index: 1,
    process: 0,
    type: 'info',
    f: 'cas',
    error: 'timed-out',
  });
});

test.each<[string, string, string, number]>([
  ['map', `[${CALL}\n ${RETURN.slice(0, 30)}`, 'history:2: expected } to close the bracket', 1],
  [
    'list',
    `[${CALL}\n ${RETURN}\n`,
    'history:1: expected ] to close the bracket that opens here',
    2,
  ],
  ['log line', `${LOG}${LOG.slice(0, 30)}`, 'history:2: expected a newline at the end', 1],
])(
  'an incomplete %s is an error, or dropped with allowTruncated',
  async (_, content, problem, left) => {
    expect(await getProblem(content)).toContain(problem);
    expect(await getProblem(content)).toContain('--allow-truncated leaves this');
    const { events, truncated } = await read(content, undefined, true);
    expect(truncated).toBe(true);
    expect(events).toHaveLength(left);
  },
);

test.each<[string, string, string]>([
  ['an unknown type', CALL.replace(':invoke', ':green'), 'history:1: expected type to be "invoke"'],
  ['a missing process', CALL.replace(':process 0,', ''), 'history:1: expected process to be'],
  ['a list as the process', CALL.replace('0,', '[0],'), 'history:1: expected process to be'],
  ['a number between maps', `${CALL}\n42\n`, 'history:2: expected the map of an operation, got 42'],
  ['a key without a value', `${CALL}\n\n{:process}`, 'history:3: expected a value for every key'],
  [
    'a second closing bracket',
    `[${CALL}]\n]`,
    'history:2: expected the map of an operation, got ]',
  ],
  [
    'an unknown line',
    '0\t:invoke\t:read\tnil\nnonsense\n',
    'history:2: expected an operation, got',
  ],
  [
    'an incomplete operation in a log',
    `${LOG}INFO  jepsen.util - 0\n`,
    'history:2: expected an operation, got INFO  jepsen.util - 0',
  ],
  ['an unknown type in a log', LOG.replace(':invoke', ':green'), 'history:1: expected type to be'],
  [
    'a keyword that equals a string',
    '{:process 0 :type :invoke :f :write :value ":x"}\n{:process 0 :type :ok :f :write :value :x}',
    'history:2: expected ":x" to be a string as before, got a keyword; both become the same JSON',
  ],
  [
    "Jepsen's results file",
    '{:stats {:valid? true}\n :valid? true}',
    'this is a Jepsen results file; use history.edn',
  ],
  [
    "Jepsen's binary file",
    'JEPSEN\u0000\u0001',
    'it is a Jepsen binary file; use history.edn from the same folder',
  ],
  ['an empty file', '', 'history: holds no events; expected one JSON object per line'],
  ['an empty list', '[]', 'history: holds no events; expected maps like {:process 0'],
])('%s is an error with a line number', async (_, content, problem) => {
  expect(await getProblem(content)).toContain(problem);
});

test('a file that does not have the given format is an error, and so is an incomplete gzip file', async () => {
  expect(await getProblem(LOG, 'jsonl')).toContain('history:1: expected an event as a JSON object');
  expect(await getProblem(JSONL, 'edn')).toContain('history:1: expected');
  expect(await getProblem(CALL, 'jepsen-log')).toContain('history:1: expected');
  const compressed = gzipSync(JSONL);
  const cut = compressed.subarray(0, compressed.length - 9);
  await expect(read(cut)).rejects.toThrow('history: the gzip file is cut off');
});
