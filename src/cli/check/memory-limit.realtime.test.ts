import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, it } from 'vitest';
import { syntheticHistory, withFewValues } from '../../../checker/testing/histories/synthetic.ts';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import {
  BIN,
  commandMeasured,
  temporaryFolder,
  workInTemporaryFolder,
} from '../testing/command.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);

/** Memory for Node and for the command itself, including garbage. */
const OVERHEAD_MIB = 400;

it.each([
  ['whole history', []],
  ['--stream', ['--stream']],
])(
  'a search that needs tens of gigabytes stops at its limits, and says so (%s)',
  async (_, flags) => {
    const plan = { operations: 5_000, clients: 50, keys: 1, infoPerMille: 5, seed: 7 };
    const history = withFewValues(syntheticHistory(plan), 30);
    const file = join(path, 'hard.jsonl');
    writeFileSync(file, history.map((event) => `${JSON.stringify(event)}\n`).join(''));
    const limits = ['--time-limit', '15s', '--memory-limit', '64'];
    const ended = await commandMeasured('check', file, '--model', 'register', ...limits, ...flags);
    expect(ended.exitCode).toBe(2);
    expect(ended.stdout).toMatch(/^inconclusive: /);
    expect(ended.stdout).toMatch(/limit of/);
    expect(ended.peakMiB).toBeGreaterThan(30);
    expect(ended.peakMiB).toBeLessThan(64 + OVERHEAD_MIB);
  },
);

it('says how to raise the heap before it runs out', async () => {
  const file = join(path, 'wide.jsonl');
  const call = (process: number) => {
    const value = `${process}`.padEnd(20_000, 'x');
    return `${JSON.stringify({ process, type: 'invoke', f: 'write', value })}\n`;
  };
  writeFileSync(file, Array.from({ length: 4_000 }, (_, process) => call(process)).join(''));
  const args = ['--max-old-space-size=64', BIN, 'check', file];
  const { exitCode, stderr } = await execa(process.execPath, args, { reject: false });
  expect(exitCode).toBe(64);
  expect(stderr).toMatch(/more memory than Node's heap of \d+ MiB has; .*--max-old-space-size=/);
});

it.each(
  repetitions([
    ['unordered-queue', 'enqueue', 'dequeue'],
    ['fifo-queue', 'enqueue', 'dequeue'],
  ]),
)(
  'says the same if only the check of %s fills the heap',
  { tags: 'nightly' },
  async (model, put, take) => {
    const file = join(path, `${model}.jsonl`);
    const line = (type: string, f: string, value: number | null) =>
      `${JSON.stringify({ process: 0, type, f, value })}\n`;
    const round = (_: unknown, n: number) =>
      line('invoke', put, n) +
      line('ok', put, n) +
      line('invoke', take, null) +
      line('ok', take, n);
    writeFileSync(file, Array.from({ length: 200_000 }, round).join(''));
    const args = ['--max-old-space-size=48', BIN, 'check', file, '--model', model];
    const { exitCode, stderr } = await execa(process.execPath, args, { reject: false });
    expect(exitCode).toBe(64);
    expect(stderr).toMatch(/^splitbrain: the check needs more memory than Node's heap .*=\d+$/);
  },
);

it('a supervised check reads the pipes of its shell, and keeps its exit code', async () => {
  const call = (type: string, value: number | null) =>
    `{"process":0,"type":"${type}","f":"read","value":${value}}`;
  const script = `"$0" "$1" check --json <(echo "$2"; echo "$3")`;
  const args = ['-c', script, process.execPath, BIN, call('invoke', null), call('ok', 1)];
  expect(await execa('bash', args, { reject: false })).toMatchObject({ exitCode: 1, stderr: '' });
});
