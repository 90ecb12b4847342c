import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readHistoryFile } from '../history-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-unit-'));
afterAll(() => rmSync(folder, { recursive: true }));

const WRITE = { process: 0, f: 'write' };
const listEvents = (name: string) => [
  { ...WRITE, type: 'invoke', value: 1, [name]: 2 },
  { ...WRITE, type: 'ok', value: 1, [name]: 7 },
];

test.each([
  ['unit=ms', [{ ...WRITE, input: 1, callAt: 2, returnAt: 7 }]],
  ['unit=ms,returnAt=end', [{ ...WRITE, input: 1, callAt: 2, end: 7 }]],
  ['unit=ms', listEvents('time')],
  ['unit=ms,time=at', listEvents('at')],
])('%s applies once to each time, whether it names the field or not', async (fields, records) => {
  const file = join(folder, 'history.jsonl');
  writeFileSync(file, records.map((record) => `${JSON.stringify(record)}\n`).join(''));
  const { events } = await readHistoryFile(file, { fields });
  expect(events.map(({ time }) => time)).toEqual([2e6, 7e6]);
});
