import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { PhaseRecord } from '../run/records/results.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('the main job: whole runs in containers', 'skew');
const { results, leftBehind } = dockerRuns();

const SMALL = ['--nodes', '3', '--faults', 'partition'];

const run = (...args: readonly string[]) =>
  command('run', '--cluster', 'docker', '--results', results, '--json', ...args);

describe.skipIf(isSkipped)('a run in containers', () => {
  it('is valid after 60 s of partitions, crashes and clock skew (seed 1)', async () => {
    const { exitCode, stdout } = await run('--seed', '1', '--faults', 'partition,crash,skew');
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    // How many operations there are depends on the machine. All phases must have some.
    const served = outcome.phases.filter(
      ({ okReads, okWrites }: PhaseRecord) => okReads && okWrites,
    );
    expect(served.map(({ name }: PhaseRecord) => name)).toEqual(
      expect.arrayContaining(['warm-up', 'faults', 'healed']),
    );
    expect(outcome.leaderChanges.duringFaults).toBeGreaterThanOrEqual(2);
    expect(outcome.effects.skew.effective).toBeGreaterThanOrEqual(1);
    expect(readFileSync(outcome.report, 'utf8')).toMatch(/skew/);
    expect(await leftBehind()).toEqual([]);
  });

  it('detects stale reads, and stops there (seed 1)', { tags: 'nightly' }, async () => {
    const { exitCode, stdout } = await run(
      '--seed',
      '1',
      '--reads',
      'stale',
      '--stop-on-violation',
      ...SMALL,
    );
    expect(JSON.parse(stdout).sentence).toMatch(/^violation: not linearizable: /);
    expect(exitCode).toBe(1);
  });
});
