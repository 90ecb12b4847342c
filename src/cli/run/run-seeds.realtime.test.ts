import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listRuns } from '../../run/records/list.ts';
import { command, eventually, recordedEvents, start, temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

const SMALL = 'run --seed 1 --nodes 3 --rate 20 --keys 1 --workload register'.split(' ');
const SERIES = [...SMALL, '--seeds', '2', '--duration', '10s'];

/** All that a series prints and leaves, without real times. */
async function observe(jobs: string, flags: readonly string[]): Promise<string> {
  const results = join(path, 'results');
  const args = [...SERIES, ...flags, '--jobs', jobs, '--results', results];
  const { exitCode, stdout } = await commandHere(...args);
  const files = listRuns(results).flatMap(({ folder }) => [
    `folder ${folder}: ${readdirSync(folder)}`,
    ...['history.jsonl', 'junit.xml'].map((name) => readFileSync(join(folder, name), 'utf8')),
  ]);
  rmSync(results, { recursive: true });
  const realTimes = /\d{8}T\d{6}|"(wallD|d)urationMs":[\d.]+| time="[\d.]+"/g;
  return [`exit ${exitCode}`, stdout, ...files].join('\n').replaceAll(realTimes, '');
}

test.each([
  ['--faults none --json', /^exit 0\n(\{.*"system":"raft-kv".*\n){2}folder/, 2],
  ['--reads stale --faults partition --stop-on-violation', /^exit 1\nTesting the bundled/, 1],
])('two jobs have the same results as one: %s', async (flags, beginning, folders) => {
  const alone = await observe('1', flags.split(' '));
  expect(alone).toMatch(beginning);
  expect(alone.match(/^folder /gm)).toHaveLength(folders);
  expect(await observe('2', flags.split(' '))).toBe(alone);
});

test('an error in a thread is printed like any other', async () => {
  const file = join(path, 'file');
  writeFileSync(file, '');
  const { exitCode, stderr } = await command(...SERIES, '--jobs', '2', '--results', file);
  expect(exitCode).toBe(3);
  expect(stderr).toMatch(/(^|\n)splitbrain: cannot write to .*--results\.$/);
});

test('after Ctrl-C, each run that has begun gets a verdict that says how far it came', async () => {
  const results = join(path, 'interrupted');
  const flags = ['--seeds', '50', '--jobs', '2', '--duration', '1h', '--results', results];
  const running = start([...SMALL, ...flags, '--quiet']);
  const hasBegun = (name: string) => recordedEvents(results, name) > 10;
  await eventually('both runs have begun', () => ['seed1', 'seed2'].every(hasBegun));
  running.kill('SIGINT');
  const { exitCode, stdout } = await running.ended;
  expect(exitCode).toBe(2);
  expect(stdout).toMatch(/^Testing the bundled store.*\nseed 1 .* after [\d.]+ s of 3600 s/);
  expect(stdout).toContain('inconclusive: interrupted (seeds 1, 2)');
  const endings = listRuns(results).map(({ verdict }) => verdict?.ending.how);
  expect(endings).toEqual(['interrupted', 'interrupted']);
});
