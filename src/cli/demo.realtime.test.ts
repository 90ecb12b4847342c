import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import type { VerdictFile } from '../run/records/results.ts';
import { chooseExitCode } from './demo.ts';
import { command, temporaryFolder } from './testing/command.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);

test('the demo names its mistake, catches a stale read, and shrinks it to one partition', async () => {
  const { exitCode, stdout, stderr } = await command('demo', '--no-open', '--results', path);
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/^This demo plants .* without asking the others/);
  expect(stdout).toMatch(/^violation: not linearizable: .*\[stale read\]/ms);
  const [, report = ''] = /1 fault is enough: (?:isolated|split) .*\n +(.+)/.exec(stdout) ?? [];
  expect(readFileSync(report, 'utf8')).toMatch(/<title>.*old leader.*during a partition/);
  expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/ init my-store --compose compose.yaml$/);
});

test('the same run without the mistake is valid', async () => {
  const flags = '--seed 1 --duration 30s --nodes 3 --workload register --faults partition';
  const words = ['run', ...flags.split(' '), '--reads', 'index', '--results', path];
  expect((await command(...words)).stdout).toMatch(/^valid: /m);
});

test.each([
  ['violation', 'violation', 0],
  ['violation', 'valid', 2],
  ['valid', 'valid', 2],
  ['inconclusive', 'inconclusive', 2],
  ['error', 'valid', 3],
])('a run that is %s, with a history that is %s, exits with %i', (verdict, checked, code) => {
  expect(chooseExitCode({ verdict, check: { verdict: checked } } as VerdictFile)).toBe(code);
});
