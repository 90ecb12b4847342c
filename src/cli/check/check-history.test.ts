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
  expect(stdout).toContain('strongest that holds: strong-snapshot-isolation');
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
  expect(html).toContain('<mark>append 2 to &lt;i></mark>');
  expect(html).not.toContain('<i>');
  expect(html).toContain('part of the cycle');
  expect(html).not.toContain('no order of the operations explains this');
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

test('reads and writes that are not linearizable get the strongest level that holds', async () => {
  const text = [
    '{:type :invoke :process 0 :f :write :value 1}',
    '{:type :ok :process 0 :f :write :value 1}',
    '{:type :invoke :process 1 :f :read :value nil}',
    '{:type :ok :process 1 :f :read :value nil}\n',
  ].join('\n');
  const { exitCode, stdout } = await check(text, '--consistency', 'all');
  expect(exitCode).toBe(1);
  expect(stdout).toContain('strongest that holds: sequential\n  weakest that fails: linearizable');
  expect(readFileSync(page, 'utf8')).toContain('<mark>write 1</mark>');
  expect((await check(text, '--consistency', 'sequential', '--model', 'register')).exitCode).toBe(
    0,
  );
});

test.each([
  ['r(1,0,0,0)\nr(2,0,1,1)\nw(2,5,0,0)\nw(1,5,1,1)', 'snapshot-isolation', 0, 'starts as 0'],
  ['r(1,0,0,0)\nr(2,0,1,1)\nw(2,5,0,0)\nw(1,5,1,1)', 'serializable', 1, 'write skew'],
  ['w(1,5,0,0)\nr(1,0,0,1)\n', 'causal', 1, 'One process ran T0 before T2'],
  ['w(1,5,0,0)\nr(1,0,1,1)\n', 'strict-serializable', 2, 'this format has no times'],
  ['w(1,5,0,-1)\nr(1,5,1,1)\n', 'read-committed', 1, 'aborted read'],
  ['w(1,9007199254740993,0,0)\nr(1,9007199254740992,1,1)\n', 'causal', 1, 'unwritten value'],
  ['w(1,5,0,0)\nr(1,5,1,0)\n', 'causal', 64, ':2: expected transaction 0 to stay in session 0'],
  ['w(1,5,0,0)\nr(1,5', 'causal', 64, ':2: expected r(key,value,session,transaction)'],
])('the steps %j as %s exit with %i: %s', async (text, level, code, words) => {
  const { exitCode, stdout, stderr } = await check(text, '--consistency', level);
  expect([exitCode, stdout + stderr]).toEqual([code, expect.stringContaining(words)]);
});
