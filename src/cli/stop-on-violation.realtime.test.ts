import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  eventually,
  recordedEvents,
  runFolder,
  start,
  temporaryFolder,
  workInTemporaryFolder,
} from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

workInTemporaryFolder();

let results: string;
let remove: () => void;
beforeAll(() => {
  ({ path: results, remove } = temporaryFolder());
});
afterAll(() => remove());

const ARGS = ['--stop-on-violation', '--reads', 'stale', '--seed', '1'];

describe('splitbrain run --stop-on-violation', () => {
  it('ends with exit code 1, and says when in its output, verdict.json and the report', async () => {
    const run = await commandHere('run', '--results', results, ...ARGS);
    expect(run.exitCode).toBe(1);
    expect(run.stdout).toMatch(/^violation: not linearizable: a read missed an earlier write/m);
    expect(run.stdout).toMatch(
      /^ {2}live check {2}found a violation of key k\d+ after \d\.\d s of 60 s and stopped the run$/m,
    );
    expect(run.stdout).toMatch(
      /^ {2}repeat .* run --seed 1 --reads stale --stop-on-violation --results/m,
    );
    expect(run.stderr).toMatch(/^Found a violation at \d\.\d s\. Healing the faults/m);
    const { exitCode, stdout, stderr } = await commandHere(
      'run',
      '--results',
      results,
      ...ARGS,
      '--json',
    );
    expect({ exitCode, stderr }).toEqual({ exitCode: 1, stderr: '' });
    const { stream, folder, report } = JSON.parse(stdout);
    expect(stream).toMatchObject({
      verdict: 'violation',
      violation: { foundNs: expect.any(Number) },
    });
    const file = JSON.parse(readFileSync(join(folder, 'verdict.json'), 'utf8'));
    expect(file.stream).toEqual(stream);
    expect(readFileSync(report, 'utf8')).toContain('Check during the run');
    expect((await commandHere('check', join(folder, 'history.jsonl'))).exitCode).toBe(1);
  });

  it('leaves the same records as other runs when it is killed', async () => {
    const args = ['--seed', '11', '--duration', '1h', '--stop-on-violation', '--quiet'];
    const child = start(['run', '--results', results, ...args]);
    await eventually('the run records', () => recordedEvents(results, 'seed11') > 500);
    child.kill('SIGKILL');
    await child.ended;
    const folder = runFolder(results, 'seed11');
    expect((await commandHere('report', folder)).exitCode).toBe(0);
    const verdict = JSON.parse(readFileSync(join(folder, 'verdict.json'), 'utf8'));
    expect(verdict.sentence).toMatch(
      /^inconclusive: the run was killed after .* are linearizable$/,
    );
    expect(verdict).not.toHaveProperty('stream');
  });
});
