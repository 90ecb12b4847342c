import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
const [file, page] = [join(path, 'history.jsonl'), join(path, 'page.html')];
const guide = readFileSync(join(packageFolder(), 'docs/check-transactions.md'), 'utf8');
const JSONL = /```json\n([^`]*)```/.exec(guide)?.[1] ?? '';
const EDN = JSONL.replaceAll(/"(\w+)":?/g, ' :$1 ').replaceAll('null', 'nil');

function check(text: string, ...options: readonly string[]) {
  writeFileSync(file, text);
  return commandHere('check', file, '--report', page, ...options);
}

test('the history of the guide gets the answer that the guide shows', async () => {
  const { exitCode, stdout } = await check(JSONL, '--consistency', 'all');
  expect(exitCode).toBe(1);
  expect(stdout).toContain('strongest that holds: snapshot-isolation');
  expect(guide).toContain(stdout.split('\n').slice(1, -2).join('\n'));
});

test.each([
  ['JSON Lines', JSONL],
  ['JSON Lines without f', JSONL.replaceAll('"f":"txn",', '')],
  ['JSON Lines with another f', JSONL.replaceAll('txn', 'transfer')],
  ['EDN', EDN],
  ['EDN without :f', EDN.replaceAll(/:f +:txn/g, '')],
])('transactions are recognised in %s', async (_, text) => {
  expect((await check(text)).stdout).toContain('not strictly serializable: write skew (G2-item)');
  expect((await check(text, '--consistency', 'snapshot-isolation')).exitCode).toBe(0);
});

test('the page draws the cycle, and keys stay text', async () => {
  await check(JSONL.replaceAll('"x"', '"<i>"'));
  const html = readFileSync(page, 'utf8');
  expect(html.match(/class="edge"/g)).toHaveLength(2);
  expect(html).toContain('append 2 to &lt;i>');
  expect(html).not.toContain('<i>');
});

test.each([
  [['--stream'], 'leave out --stream'],
  [['--consistency', 'serializable', '--model', 'kv'], 'leave out --model kv'],
])('%j is refused', async (options, fix) => {
  expect(await check(JSONL, ...options)).toMatchObject({
    exitCode: 64,
    stderr: expect.stringContaining(fix),
  });
});

test('EDN needs no processes if one transaction follows the other', async () => {
  const text = '{:type :invoke :value [[:append 1 1]]}\n{:type :ok :value [[:append 1 1]]}\n';
  expect((await check(text)).exitCode).toBe(0);
  expect((await check(text.replaceAll(':value', ':f :write :value'))).exitCode).toBe(0);
  expect((await check(EDN.replaceAll(/:process \d/g, ''))).exitCode).toBe(64);
});

test.each([
  EDN.replaceAll(/:value (.*)}/g, ':value [7 $1]}'),
  `{:process 0 :type :invoke :f :init}\n{:process 0 :type :ok :f :init}\n${EDN}`,
])('tuples of jepsen.independent and an init are understood (%#)', async (text) => {
  expect((await check(text)).stdout).toContain('write skew');
});
