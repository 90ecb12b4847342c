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
const wrong = writeHistory('wrong.jsonl', '0 1 2 offer 5\n0 3 4 offer 3\n1 5 6 read 3');

test("the page has the model's words, as text", async () => {
  const page = join(path, 'page.html');
  await commandHere('check', wrong, '--model', model, '--report', page);
  const html = readFileSync(page, 'utf8');
  expect(html).toMatch(/① x: bid &lt;5(>|&gt;)/);
  expect(html).toContain('>highest bid 5</text>');
});
