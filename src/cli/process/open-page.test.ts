import { existsSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const open = vi.hoisted(() => vi.fn());
vi.mock('open', () => ({ default: open }));

const HISTORY = `{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write","value":1}
`;

workInTemporaryFolder();
beforeEach(() => {
  writeFileSync('h.jsonl', HISTORY);
  open.mockReset().mockResolvedValue({ exitCode: 0 });
});

test.each([
  ['check h.jsonl', 'results/checks/h.jsonl.html'],
  ['check h.jsonl --json --report mine.html', 'mine.html'],
  ['report h.jsonl', 'h.jsonl.html'],
])('%s opens %s, but only with --open', async (line, page) => {
  await commandHere(...line.split(' '));
  await commandHere(...line.split(' '), '--open');
  expect(open.mock.calls).toEqual([[resolve(page)]]);
  expect(existsSync(page)).toBe(true);
});

test.each([
  ['finds no browser', async () => ({ exitCode: 3 })],
  ['is missing', () => Promise.reject(new Error('ENOENT'))],
])('an opener that %s does not change the exit code', async (_, opener) => {
  open.mockImplementation(opener);
  const { exitCode, stderr } = await commandHere('check', 'h.jsonl', '--open');
  expect([exitCode, stderr]).toEqual([0, expect.stringContaining('Could not start a browser')]);
});

test('check refuses --open where it cannot write a page', async () => {
  const { exitCode, stderr } = await commandHere('check', 'h.jsonl', '--stream', '--open');
  expect([exitCode, stderr]).toEqual([64, expect.stringContaining('--open needs the whole')]);
});
