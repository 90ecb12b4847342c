import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { readHistory } from '../../history-file.ts';

const CALL = '{"index":0,"process":0,"type":"invoke","f":"write","key":"x","value":"é"}';
const RETURN = '{"index":1,"process":0,"type":"ok","f":"write","key":"x"}';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'splitbrain-jsonl-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function writeTestFile(content: string | Uint8Array): Promise<string> {
  const file = join(folder, 'history.jsonl');
  await writeFile(file, content);
  return file;
}

/** Returns JSON for lists nested to the given depth. */
function deep(levels: number): string {
  return `${'['.repeat(levels)}${']'.repeat(levels)}`;
}

/** Returns the error message for this content, without the temporary folder's path. */
async function getError(content: string | Uint8Array, allowTruncated = false): Promise<string> {
  const file = await writeTestFile(content);
  return readHistory(file, { allowTruncated }).then(
    () => 'no error',
    (error: Error) => error.message.replace(`${folder}/`, ''),
  );
}

test('events are read as they are written', async () => {
  const read = await readHistory(await writeTestFile(`\uFEFF${CALL}\r\n${RETURN}\n`));
  expect(read).toEqual({ events: [JSON.parse(CALL), JSON.parse(RETURN)], truncated: false });
});

test('a line may span two chunks of the file', async () => {
  const line = (index: number) => `{"index":${index},"process":0,"type":"invoke","f":"é"}`;
  const lines = Array.from({ length: 60_000 }, (_, index) => line(index));
  const { events } = await readHistory(await writeTestFile(`${lines.join('\n')}\n`));
  expect(events).toEqual(lines.map((text) => JSON.parse(text)));
});

test('a complete last line without a newline counts', async () => {
  for (const allowTruncated of [false, true]) {
    const read = await readHistory(await writeTestFile(`${CALL}\n${RETURN}`), { allowTruncated });
    expect(read).toEqual({ events: [JSON.parse(CALL), JSON.parse(RETURN)], truncated: false });
  }
});

test.each([
  [
    'half a line',
    `${CALL}\n${RETURN.slice(0, 20)}`,
    'expected a newline at the end of the last line',
  ],
  ['half a character', new Uint8Array([...Buffer.from(`${CALL}\n"`), 0xc3]), 'expected a newline'],
])('a last line with %s is an error with a hint, or dropped', async (_, content, problem) => {
  const message = await getError(content);
  expect(message).toContain(`history.jsonl:2: ${problem}`);
  expect(message).toContain('--allow-truncated');
  const read = await readHistory(await writeTestFile(content), { allowTruncated: true });
  expect(read).toEqual({ events: [JSON.parse(CALL)], truncated: true });
});

test.each([
  ['a word', 'x'],
  ['half an object', RETURN.slice(0, 20)],
])(
  'a last line that ends with a newline is an error, even with allowTruncated: %s',
  async (_, line) => {
    for (const allowTruncated of [false, true]) {
      const message = await getError(`${CALL}\n${line}\n`, allowTruncated);
      expect(message).toMatch(/^history.jsonl:2: expected an event as a JSON object, got /);
      expect(message).not.toMatch(/cut off|--allow-truncated/);
    }
  },
);

test.each([
  ['a word', `${CALL}\nnonsense\n${RETURN}\n`, 'history.jsonl:2: expected an event as a JSON'],
  [
    'half an object',
    `${CALL}\n${CALL.slice(0, 20)}\n`,
    'history.jsonl:2: expected an event as a JSON',
  ],
  ['a number in a list', '[1]\n', 'history.jsonl:1: expected an event as a JSON object, got 1'],
  ['a negative index', '{"index":-1}\n', 'expected index to be a whole number from 0, got -1'],
  ['an unknown type', RETURN.replace('ok', 'yes'), 'expected type to be "invoke", "ok", "fail"'],
  ['a list as the process', RETURN.replace(':0', ':[0]'), 'a name or "nemesis", got [0]'],
  [
    'a negative time',
    RETURN.replace('{', '{"time":-1,'),
    'expected time to be a number of nanoseconds, from 0, got -1',
  ],
  ['an empty f', RETURN.replace('"write"', '""'), "expected f to be the operation's name"],
  [
    'a deeply nested value',
    CALL.replace('"é"', deep(501)),
    'expected value to be nested 500 deep at most',
  ],
  ['a very deeply nested value', CALL.replace('"é"', deep(100_000)), 'nested 500 deep at most'],
  ['a very deeply nested list', deep(100_000), 'expected an event as a JSON object, got ['],
  ['a very deeply nested key', CALL.replace('"x"', deep(100_000)), 'nested 500 deep at most'],
])('a line with %s is an error, even with allowTruncated', async (_, content, message) => {
  expect(await getError(`${content.trim()}\n${RETURN}\n`, true)).toContain(message);
});

test('a missing index, non-string keys and errors, process names and nulls are accepted', async () => {
  const call = { type: 'invoke', process: 'client-1', f: 'read', key: 7, time: null };
  const end = { ...call, type: 'fail', key: '7', error: { code: 5 } };
  const other = { type: 'invoke', process: 0, f: 'read', key: null, error: null };
  for (const ending of ['\n', '\r\n']) {
    const lines = [call, end, other].map((event) => `${JSON.stringify(event)}${ending}`);
    const { events } = await readHistory(await writeTestFile(lines.join('')));
    expect(events).toEqual([
      { index: 0, type: 'invoke', process: 'client-1', f: 'read', key: '7' },
      { index: 1, type: 'fail', process: 'client-1', f: 'read', key: '7', error: '{"code":5}' },
      { index: 2, type: 'invoke', process: 0, f: 'read' },
    ]);
  }
});

test('keys and values from 2^53 on stay different, also inside objects and lists', async () => {
  const digits = '7253814659273482241';
  const other = '7253814659273482242';
  const at = (key: string, value = key) => CALL.replace('"x"', key).replace('"é"', value);
  const long = [
    digits,
    other,
    `{"b":[${digits}],"a":1.0}`,
    `{"a":1, "b":[${digits}]}`,
    `[${other}]`,
  ];
  const { events } = await readHistory(
    await writeTestFile(long.map((key) => `${at(key)}\n`).join('')),
  );
  expect(events.map(({ key }) => key)).toEqual([
    ...[digits, other, `{"a":1,"b":["${digits}"]}`, `{"a":1,"b":["${digits}"]}`, `["${other}"]`],
  ]);
  expect(events.map(({ value }) => value).slice(0, 3)).toEqual([
    digits,
    other,
    { b: [digits], a: 1 },
  ]);
  const history = [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 1, type: 'invoke', f: 'write', value: 2 },
    { process: 1, type: 'ok', f: 'write', value: 2 },
    { process: 2, type: 'invoke', f: 'read' },
    { process: 2, type: 'ok', f: 'read', value: 1 },
  ].map(
    (event) =>
      `${JSON.stringify(event).replace('}', event.value === 2 ? `,"key":${other}}` : `,"key":${digits}}`)}\n`,
  );
  const { events: written } = await readHistory(await writeTestFile(history.join('')));
  expect(check(written, 'register').verdict).toBe('valid');
});

test('an object over two lines is an error, even if another line holds two objects', async () => {
  const over = CALL.replace('"é"', '[{"a":1}\n{"b":2}]');
  const two = `${RETURN},${RETURN.replace('"index":1', '"index":2')}`;
  expect(await getError(`${over}\n${two}\n`)).toMatch(/^history.jsonl:1: expected an event/);
});

test('a value may be nested 500 deep', async () => {
  const call = CALL.replace('"é"', deep(500));
  expect(await readHistory(await writeTestFile(`${call}\n`))).toMatchObject({
    events: [JSON.parse(call)],
  });
});

test('values may be objects, and an error in such a file has the right line', async () => {
  const call = CALL.replace('"é"', '{"a":{"b":"}, {"}}');
  const file = await writeTestFile(`${call}\n${RETURN}\n`);
  expect(await readHistory(file)).toMatchObject({ events: [JSON.parse(call), JSON.parse(RETURN)] });
  expect(await getError(`${call}\n{"index":1}\n${RETURN}\n`)).toMatch(/^history.jsonl:2: /);
  expect(await getError(`${CALL}\n{"index":1}\n${RETURN}\n`)).toMatch(/^history.jsonl:2: /);
});

test('bytes that are not UTF-8 are an error with the line', async () => {
  const content = Buffer.concat([Buffer.from(`${CALL}\n{"f":"`), Buffer.from([0xff, 0x0a])]);
  expect(await getError(Buffer.concat([content, Buffer.from(`${RETURN}\n`)]))).toContain(
    'history.jsonl:2: expected text in UTF-8',
  );
});

test('a missing file, a folder and an empty file are errors', async () => {
  await expect(readHistory(join(folder, 'none'))).rejects.toThrow('there is no such file');
  await expect(readHistory(folder)).rejects.toThrow('cannot be read: EISDIR');
  expect(await getError('')).toBe(
    'history.jsonl: holds no events; expected one JSON object per line',
  );
  expect(await getError(CALL.slice(0, 20), true)).toContain('holds no events');
});

test.each([
  ['{"Ok":"é"}', 'valid'],
  ['{"Ok":null}', 'violation'],
  ['{"Err":{"Timeout":5}}', 'valid'],
])('an answer of Rust, %s, is what it holds', async (answer, verdict) => {
  const reads = [
    '{"process":1,"type":"invoke","f":"read","key":"x"}',
    `{"process":1,"type":"ok","f":"read","key":"x","value":${answer}}`,
  ];
  const { events } = await readHistory(
    await writeTestFile(`${[CALL, RETURN, ...reads].join('\n')}\n`),
  );
  expect(check(events, 'register').verdict).toBe(verdict);
  const operations = [
    '{"f":"write","key":"x","input":"é","output":{"Ok":null},"callAt":1,"returnAt":2}',
    `{"f":"read","key":"x","output":${answer},"callAt":3,"returnAt":4}`,
  ];
  const whole = await readHistory(await writeTestFile(`${operations.join('\n')}\n`));
  expect(check(whole.events, 'register').verdict).toBe(verdict);
});
