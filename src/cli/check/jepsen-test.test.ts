import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder, workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);

type Operation = readonly [f: string, input: string, output?: string];

function writeTest(name: string, operations: readonly Operation[], options?: string): string {
  const folder = join(path, name);
  const lines = operations.map(([f, input, output = input]) =>
    [`invoke :value ${input}`, `ok :value ${output}`]
      .map((rest) => `{:process 0 :f :${f} :type :${rest}}\n`)
      .join(''),
  );
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'history.edn'), lines.join(''));
  if (options !== undefined) writeFileSync(join(folder, 'jepsen.log'), `{:args []\n${options}}\n`);
  return folder;
}

const adds = (read: string): Operation[] => [
  ['add', '4'],
  ['read', 'nil :final? true', read],
];
const staleRead: Operation[] = [
  ['txn', '[[:w 1 7]]'],
  ['txn', '[[:r 1 nil]]'],
];

test.each([
  ['logged', adds('4'), ' :workload :pn-counter', 'model pn-counter'],
  ['store/g-set/20260102T030405.678Z', adds('[4 4]'), undefined, 'model g-set'],
  [
    'weak',
    staleRead,
    ' :workload :txn-rw-register\n :consistency-models (:read-committed)',
    'checked as read-committed',
  ],
])('the folder %s is checked as its test says', async (name, operations, options, words) => {
  const { exitCode, stdout } = await commandHere('check', writeTest(name, operations, options));
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining(words)]);
});

test.each<[string, Operation[], string | undefined, RegExp]>([
  ['set', adds('[4]'), ' :workload :set', /check \S+set --model set-full/],
  ['sum', adds('4'), undefined, /check \S+sum --model counter/],
  ['log', [['txn', '[[:send 1 2] [:poll]]']], undefined, /check \S+log --model kafka/],
  [
    'level',
    staleRead,
    ' :workload :append\n :consistency-models [:cursor-stability]',
    /cursor-stability; choose one with --consistency/,
  ],
])('the folder %s is refused with the flag to pass', async (name, operations, options, words) => {
  const { exitCode, stderr } = await commandHere('check', writeTest(name, operations, options));
  expect([exitCode, stderr]).toEqual([64, expect.stringMatching(words)]);
});
