import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandNormalized, normalize } from '../testing/transcript.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
const file = join(path, 'history.jsonl');
const page = join(path, 'page.html');
const guide = readFileSync(join(packageFolder(), 'docs/check-transactions.md'), 'utf8');
const JSONL = /```json\n([^`]*)```/.exec(guide)?.[1] ?? '';
const EDN = JSONL.replaceAll(/"(\w+)":?/g, ' :$1 ').replaceAll('null', 'nil');

function check(text: string, ...options: readonly string[]) {
  writeFileSync(file, text);
  return commandNormalized('check', file, '--report', page, ...options);
}

test('the history of the guide gets the answer that the guide shows', async () => {
  const { exitCode, stdout } = await check(JSONL, '--consistency', 'all');
  expect(exitCode).toBe(1);
  expect(guide).toContain(stdout.split('\n').slice(1, -2).join('\n'));
});

test('the page draws the cycle, and keys stay text', async () => {
  await check(JSONL.replaceAll('"x"', '"<i>"'));
  const html = readFileSync(page, 'utf8');
  expect(html.match(/class="edge"/g)).toHaveLength(2);
  expect(html).toContain('<mark>append 2 to &lt;i></mark>');
  expect(html).not.toContain('<i>');
  expect(html).toContain('Must come before step 2: T0 read &lt;i> without the 2');
});

test('EDN needs no processes if one transaction follows the other', async () => {
  const text = '{:type :invoke :value [[:append 1 1]]}\n{:type :ok :value [[:append 1 1]]}\n';
  expect((await check(text)).exitCode).toBe(0);
  expect((await check(text.replaceAll(':value', ':f :write :value'))).exitCode).toBe(0);
  expect((await check(EDN.replaceAll(/:process \d/g, ''))).exitCode).toBe(64);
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
  expect(normalize(stdout, path)).toMatchInlineSnapshot(`
    "violation: <folder>/history.jsonl: not linearizable: two operations must each come before the other [stale read (G-single-realtime)]
        ✗ 1  event 0  T0: write 1 → ok (by process 0)
                      Must come before step 2: T0 was answered before T2 began.
        ✗ 2  event 2  T2: read    → null (by process 1)
                      Must come before step 1: T2 read null from the register, which is older than the 1 that T0 wrote.
      A transaction misses a write that was committed before it began. The write is late, or lost.
      each operation counts as a transaction; T4 is the one invoked at event 4, counting from 0
      strongest that holds: sequential
      weakest that fails: linearizable
      2 operations on 1 key, cas-register, checked as strict-serializable, … ms
      report: <folder>/page.html"
  `);
  expect(readFileSync(page, 'utf8')).toContain('<mark>write 1</mark>');
  expect((await check(text, '--consistency', 'sequential', '--model', 'register')).exitCode).toBe(
    0,
  );
});
