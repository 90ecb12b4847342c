import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CheckFilesOptions, checkHistoryFiles } from '../index.ts';
import { folder, useFolder } from '../testing/history-files.ts';

useFolder();

type Row = readonly [f: string, input: unknown, output: unknown];

const put = (value: unknown): Row => ['put', value, ''];
const get = (value: unknown): Row => ['get', '', value];
const DELETE: Row = ['delete', '', ''];
const inTurn = (rows: readonly Row[]) =>
  rows.map(([f, input, output], at) => `${f},${input},${output},${10 * at + 1},${10 * at + 6}`);

/** Returns the verdict, or the problem if the files are refused. Each list of lines is a file. */
async function judge(files: readonly string[][], options: CheckFilesOptions = {}) {
  const paths = files.map((lines, at) => {
    const path = join(folder, `client-${at}.csv`);
    writeFileSync(path, ['f,input,output,callAt,returnAt', ...lines, ''].join('\n'));
    return path;
  });
  const results = await checkHistoryFiles(paths, { model: 'kv', ...options });
  return results.map((result) => ('problem' in result ? result.problem : result.verdict)).join();
}

describe.each(['NoSuchKey', '(nil)', '<absent>', 'key not found', '404', '-1'])('%s', (word) => {
  const correct = inTurn([put('red'), get('red'), DELETE, get(word)]);

  test('may stand for no value, in any order of the lines', async () => {
    for (const lines of [correct, correct.toReversed()])
      expect(await judge([lines])).toContain(`valid if ${word} stands for no value`);
    expect(await judge([correct], { stream: true })).toContain(`null=${word}`);
  });

  test('means what the user says', async () => {
    expect(await judge([correct], { fields: `null=${word}` })).toBe('valid');
    expect(await judge([correct], { fields: 'null=' })).toBe('violation');
  });

  test('excuses no lost write', async () => {
    expect(await judge([inTurn([put('red'), get('red'), get(word)])])).toBe('violation');
  });
});

test.each([
  ['it has digits', [put('red'), DELETE, get('x7f3')]],
  ['it is one letter', [put('a'), DELETE, get('b')]],
  ['other reads return null', [get(''), put('red'), DELETE, get('garbage')]],
  ['it comes beside a word for no value', [get('nil'), put('red'), DELETE, get('garbage')]],
  ['it is written later', [get('red'), put('red')]],
  [
    'it was written long ago',
    [put('red'), ...Array.from({ length: 1_100 }, (_, at) => put(at)), DELETE, get('red')],
  ],
])('a wrong answer is a violation if %s', async (_, rows) => {
  expect(await judge([inTurn(rows)])).toBe('violation');
});

test('a known word may stand for no value beside null', async () => {
  const lines = inTurn([get(''), put('red'), DELETE, get('KeyNotFound')]);
  expect(await judge([lines])).toContain('valid if KeyNotFound stands for no value');
});

test('two known words may both stand for no value, but excuse no lost write', async () => {
  const rows = [get('NotFound'), put('red'), DELETE, get('NoSuchKey')];
  expect(await judge([inTurn(rows)])).toContain('null=NotFound,null=NoSuchKey');
  expect(await judge([inTurn(rows.filter((row) => row !== DELETE))])).toBe('violation');
});

test('the offered fields keep the placeholders of a table', async () => {
  const lines = inTurn([['put', 'red', 'NA'], DELETE, ['get', 'NA', 'missing']]);
  expect(await judge([lines])).toMatch(/valid if missing stands .* null=NA,null=missing/);
});

test('a value that the client of another file wrote is no such word', async () => {
  const [write = '', remove = '', read = ''] = inTurn([put('red'), DELETE, get('red')]);
  expect(await judge([[write, remove], [read]], { merge: true })).toBe('violation');
});

test('the negative sum of a counter is no such word', async () => {
  const lines = inTurn([['read', '', -1]]);
  expect(await judge([lines], { model: 'counter' })).toBe('violation');
});
