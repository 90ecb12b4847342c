import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder, workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

/** Checks a history with a wrong read, and returns the name of its page. */
async function checkAt(file: string): Promise<string> {
  mkdirSync(dirname(file), { recursive: true });
  const read = (type: string, value: unknown) =>
    `${JSON.stringify({ process: 0, type, f: 'read', value })}\n`;
  writeFileSync(file, read('invoke', null) + read('ok', 7));
  const { stdout } = await commandHere('check', file);
  return basename(/report: (\S+)/.exec(stdout)?.[1] ?? stdout);
}

test('each history of one name keeps a page of its own, which a later check replaces', async () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const files = ['a-h.jsonl', 'a/h.jsonl', join(path, 'a-h.jsonl')];
  const pages = ['a-h.jsonl.html', 'a-h.jsonl-2.html', 'a-h.jsonl-3.html'];
  for (const i of [0, 1, 2, 1, 0, 2]) expect(await checkAt(files[i] ?? '')).toBe(pages[i]);
});

test('a page of unknown origin stays', async () => {
  mkdirSync('results/checks', { recursive: true });
  writeFileSync('results/checks/h.jsonl.html', '<html>mine');
  expect(await checkAt('h.jsonl')).toBe('h.jsonl-2.html');
  expect(readFileSync('results/checks/h.jsonl.html', 'utf8')).toBe('<html>mine');
});
