import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { readPart } from '../file-part.ts';
import { keptFiles } from '../files/kept-files.ts';
import type { Source } from '../files/source.ts';
import { type CheckFilesOptions, checkHistoryFiles, type FileResult } from '../index.ts';
import { folder, useFolder } from '../testing/history-files.ts';
import { chooseReading } from './choose-reading.ts';

useFolder();
afterEach(() => vi.restoreAllMocks());

function save(rows: readonly object[]): string {
  const file = join(folder, 'history');
  writeFileSync(file, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  return file;
}

const inTurn = (rows: readonly object[]) =>
  rows.map((row, at) => ({ process: at, ...row, callAt: 10 * at + 1, returnAt: 10 * at + 6 }));
const put = (input: unknown, more = {}) => ({ f: 'put', input, ...more });
const get = (output: unknown, more = {}) => ({ f: 'get', output, ...more });
const repeat = (count: number, rows: object[]) => Array.from({ length: count }, () => rows).flat();

async function check(rows: readonly object[], options: CheckFilesOptions = {}) {
  return (await checkHistoryFiles([save(rows)], { model: 'kv', ...options }))[0] as FileResult;
}

describe.each([1, 30])('`success: false` is a timeout, in %i rounds', (rounds) => {
  const [yes, no] = [{ success: true }, { success: false }];
  test.each([
    ['no put has it', 'valid', [put(1, yes), get(null, no), { f: 'delete', ...no }, get(1, yes)]],
    ['every put has it', 'valid', [put(1, no), get(null, yes)]],
    ['every operation has it', 'inconclusive', [put(1, no), get(null, no)]],
    ['a read is stale', 'violation', [put(1, yes), put(2, yes), get(null, no), get(1, yes)]],
  ])('also if %s', async (_, verdict, rows) => {
    for (const stream of [false, true])
      expect(await check(inTurn(repeat(rounds, rows)), { stream })).toMatchObject({ verdict });
  });
});

test.each([
  ['lock', 'try-acquire', { output: 0 }, 'acquired'],
  ['kv', 'put-if-absent', { input: 5 }, 'won'],
])('%s: a flag is the yes or no of %s', async (model, f, more, flag) => {
  const judge = async (...answers: boolean[]) =>
    (await check(inTurn(answers.map((answer) => ({ f, ...more, [flag]: answer }))), { model }))
      .verdict;
  expect(await judge(true, false)).toBe('valid');
  expect(await judge(false, true)).toBe('violation');
  expect(await judge(true, true)).toBe('violation');
});

test('a put-if-absent that answers yes or no is not accused', async () => {
  const rows = [true, false].map((output) => ({ f: 'put-if-absent', input: 5, output }));
  expect(await check(inTurn(rows))).toMatchObject({
    verdict: 'valid',
    notes: { fields: ['put-if-absent.answer=output'] },
  });
});

test("a pass says if a delete's 1 is wrong as an old value", async () => {
  const judge = (first: number, last: number) =>
    check(
      inTurn([
        put(first, { output: null }),
        put(last, { output: first }),
        { f: 'delete', output: 1 },
      ]),
    );
  const remark = expect.stringContaining(
    'delete answers with the value before it, the verdict is violation',
  );
  expect(await judge(1, 7)).toMatchObject({ verdict: 'valid', notes: { remarks: [remark] } });
  expect(await judge(7, 1)).toMatchObject({ verdict: 'valid', notes: { remarks: [] } });
});

test('a sum of 0 does not move the blame', async () => {
  const sums = [5, 7, 0, 3, 7, 9, 9];
  const adds = [5, 2, -7, 3, 4, 2, 2].map((input, at) => ({ f: 'add', input, output: sums[at] }));
  const result = await check(inTurn(adds), { model: 'counter' });
  expect(result).toMatchObject({ verdict: 'violation', calledInLine: 7 });
});

test('a field that only the last operations have is asked about too', async () => {
  const rows = [...repeat(2_500, [put(1), get(1)]), put(2, { rpc: 'E7' }), get(1)];
  expect(await check(inTurn(rows))).toMatchObject({
    problem: expect.stringMatching(/violation if rpc does not matter.*valid if rpc says with E7/s),
  });
});

test('a reading that divides the history is never called likelier', async () => {
  const result = await check(inTurn([put(1, { host: 'a' }), get(null, { host: 'b' })]));
  expect(result).toMatchObject({ problem: expect.stringContaining('valid if host is the key;') });
  expect(result).not.toMatchObject({ problem: expect.stringContaining('likelier') });
});

test('all readings share one time limit, and one that it cuts off leaves the verdict open', async () => {
  const fields = (word: number) => ({ a: word, b: word, c: word, d: word });
  const rows = [put(1, fields(3)), put(2, fields(4)), get(1, fields(5)), get(9, fields(4))];
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const limits: number[] = [];
  const slow = (source: Source): Source => ({
    ...source,
    reread: async (reading) => slow((await source.reread?.(reading)) as Source),
    check: (limitMs) => {
      limits.push(limitMs);
      nowMs += 400;
      return source.check(limitMs);
    },
  });
  const source = keptFiles([await readPart(save(inTurn(rows)))], { model: 'kv' });
  const { verdict, remarks } = await chooseReading(slow(source), 'kv', 1_000);
  expect(limits).toEqual([1_000, 600, 200, 0]);
  expect(verdict).toBe('inconclusive');
  expect(remarks[0]).toContain('the verdict is violation: pass --fields ignore=');
});

describe('an info without a call', () => {
  const read = (value: unknown) => [
    { process: 1, type: 'invoke', f: 'get' },
    { process: 1, type: 'ok', f: 'get', value },
  ];

  test.each([false, true])('is skipped and named (stream: %s)', async (stream) => {
    const note = { process: 1, type: 'info', f: 'start-capture' };
    expect(await check([note, note, ...read(null)], { stream })).toMatchObject({
      verdict: 'valid',
      notes: { remarks: ['info events without a call are skipped: start-capture'] },
    });
    expect(await check([note, ...read(5)], { stream })).toMatchObject({ verdict: 'violation' });
  });

  test('causes no violation if it is a write', async () => {
    const rows = [{ process: 0, type: 'info', f: 'put', value: 5 }, ...read(5)];
    expect(await check(rows)).toMatchObject({
      problem: expect.stringContaining('put has no call'),
    });
    expect(await check(rows, { allowTruncated: true })).toMatchObject({ verdict: 'valid' });
  });

  test('may be a timeout in a log that begins with the newest line', async () => {
    const write = ['invoke', 'info'].map((type) => ({ process: 0, type, f: 'put', value: 5 }));
    const rows = [...write, ...read(5)].map((row, at) => ({ ...row, time: 1e6 * (at + 1) }));
    const result = await check(rows.toReversed());
    expect(result).toMatchObject({ verdict: 'valid' });
  });
});

test.each([
  ['kv', 'put'],
  ['counter', 'add'],
])('%s: echoes stay echoes in a log that begins with the newest line', async (model, f) => {
  const events = [4, 2, 7].flatMap((value) =>
    ['invoke', 'ok'].map((type) => ({ process: 0, type, f, value })),
  );
  const rows = events.map((row, at) => ({ ...row, time: 1e6 * (at + 1) }));
  expect(await check(rows.toReversed(), { model })).toMatchObject({ verdict: 'valid' });
});

test('an excerpt does not take an answer for the argument', async () => {
  const rows = [
    { process: 0, type: 'ok', f: 'get-and-add', value: 0 },
    { process: 1, type: 'invoke', f: 'read' },
    { process: 1, type: 'ok', f: 'read', value: 5 },
  ];
  const result = await check(rows, { model: 'counter', allowTruncated: true });
  expect(result).toMatchObject({ problem: expect.stringContaining('get-and-add') });
});
