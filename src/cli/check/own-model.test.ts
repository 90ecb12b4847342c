import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { temporaryFolder, workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);

function write(name: string, content: string): string {
  writeFileSync(join(path, name), content);
  return join(path, name);
}

function writeHistory(name: string, lines: string): string {
  return write(
    name,
    historyOf(lines)
      .map((event) => `${JSON.stringify(event)}\n`)
      .join(''),
  );
}

const model = write(
  'max.mjs',
  `export default {
    name: 'max',
    init: () => 0,
    nextStates: (max, { f, input, output }) =>
      f === 'offer' ? [Math.max(max, input)] : output === max ? [max] : [],
    describeOperation: ({ f, input, output }) => f === 'offer' ? 'bid <' + input + '>' : 'asks',
    describeState: (max) => 'highest bid ' + max,
  };`,
);
const valid = writeHistory('valid.jsonl', '0 1 2 offer 5\n0 3 4 offer 3\n1 5 6 read 5');
const wrong = writeHistory('wrong.jsonl', '0 1 2 offer 5\n0 3 4 offer 3\n1 5 6 read 3');
const late = writeHistory('late.jsonl', '0 1 2 offer 5 info\n1 10 11 read 0\n1 20 21 read 5');

test.each([[[]], [['--stream']]])('--model takes a module, with the flags %j', async (flags) => {
  const passed = await commandHere('check', valid, '--model', model, ...flags);
  expect(passed.exitCode).toBe(0);
  expect(passed.stdout).toContain('model max');
  expect(passed.stdout).not.toContain('proves little');
  expect((await commandHere('check', wrong, '--model', model, ...flags)).exitCode).toBe(1);
});

test("the page has the model's words, as text", async () => {
  const page = join(path, 'page.html');
  await commandHere('check', wrong, '--model', model, '--report', page);
  const html = readFileSync(page, 'utf8');
  expect(html).toMatch(/<code>bid &lt;5(>|&gt;)/);
  expect(html).toContain('"State after it">highest bid 5</td>');
});

test('--max-lateness names its assumption, and is refused where it cannot apply', async () => {
  const check = (...flags: string[]) => commandHere('check', late, '--model', model, ...flags);
  expect((await check('--max-lateness', '1s')).exitCode).toBe(0);
  expect((await check('--max-lateness', '5ms')).stdout).toContain(
    'more than 5 ms after its timeout',
  );
  expect(await check('--max-lateness', '5ms', '--stream')).toMatchObject({ exitCode: 64 });
});

test.each([
  ['empty.mjs', 'export const x = 1;', 'exports no model as its default'],
  ['partial.mjs', "export default { name: 'a', init: () => 0 };", 'without the function step'],
  ['throws.mjs', "throw new Error('no database');", 'no database'],
  [
    'mutates.mjs',
    "export default { name: 'a', init: () => [], step: (s) => (s.push(1), s) };",
    'changed the state',
  ],
])('the mistake in %s is named', async (name, code, message) => {
  const { exitCode, stderr } = await commandHere('check', valid, '--model', write(name, code));
  expect(stderr).toContain(message);
  expect(exitCode).toBe(64);
});

test('a missing module is named', async () => {
  const { exitCode, stderr } = await commandHere('check', valid, '--model', './missing.mjs');
  expect([exitCode, stderr]).toEqual([
    64,
    expect.stringContaining('there is no file ./missing.mjs'),
  ]);
});
