import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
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

const CALL = '{"process":0,"type":"invoke","f":"read"}';
const RETURN = '{"process":0,"type":"ok","f":"read"}';

test('an event of several lines has the line on which it begins', async () => {
  const { lineOf } = await read(
    `\n[${CALL},\n{\n"process":0,\n"type":"ok","f":"read"}, ${CALL}]\n`,
  );
  expect([0, 1, 2].map(lineOf)).toEqual([2, 3, 5]);
  const plain = await read(`${CALL}\n${RETURN}\n\n${CALL}\n`);
  expect([0, 1, 2].map(plain.lineOf)).toEqual([1, 2, 4]);
});

test.each<[string, string, string]>([
  ['another closing bracket', `[${CALL}]]`, '1: expected an event as a JSON object, got ]'],
  [
    'text between two events',
    `${CALL}\n"a" ${RETURN}\n`,
    '2: expected an event as a JSON object, got "a"',
  ],
  ['a damaged object in a list', `[\n${CALL},\n{"f":}\n]`, '3: expected an event as a JSON object'],
  ['a list in a list', `[[${CALL}]]`, '1: expected an event as a JSON object, got ['],
  [
    'a missing brace',
    `${CALL}\n{"process":0,\n${CALL}\n`,
    '2: expected an event as a JSON object, got',
  ],
  ['a list that ends as an object', `[${CALL}}\n`, '1: expected an event as a JSON object, got }'],
  ['a wrong event in a list', `[\n${CALL},\n{"type":"ok"}]`, '3: expected process to be'],
])('%s is an error with its line', async (_, content, problem) => {
  expect(await getProblem(content)).toContain(`history.json:${problem}`);
});

test('for a number that JSON does not have, the message says what to write', async () => {
  const message = await getProblem('{"process":0,"type":"ok","f":"read","value":NaN}\n');
  expect(message).toMatch(/^history\.json:1: .*; JSON has no such numbers: write them as text$/);
});

test.each<[string, string, string]>([
  [
    'a list',
    `[\n${CALL},\n${RETURN}`,
    '1: expected the end of the object or list that begins here',
  ],
  ['an object of several lines', `${CALL}\n${RETURN}\n{\n  "process"`, '3: expected'],
])('%s that is cut off is an error, unless it is allowed', async (_, content, problem) => {
  const message = await getProblem(content);
  expect(message).toContain(`history.json:${problem}`);
  expect(message).toContain('--allow-truncated');
  const { events, truncated } = await read(content, { allowTruncated: true });
  expect([events.length, truncated]).toEqual([2, true]);
});
