import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { PhaseRecord } from '../run/records/results.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command, eventually, start } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('the main job: whole runs in containers', 'skew');
const { results, leftBehind, historyLines } = dockerRuns();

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

  it('is kept by clean and report while it runs, and has its traces saved after kill -9', async () => {
    const child = start([
      'run',
      '--cluster',
      'docker',
      '--results',
      results,
      '--seed',
      '501',
      ...SMALL,
    ]);
    await eventually('the run records', () => historyLines(501) > 500, 120_000);
    const name = readdirSync(results).find((folder) => folder.endsWith('-seed501')) ?? 'missing';
    const folder = join(results, name);
    expect((await command('clean')).stdout).toContain(`kept ${name}: process`);
    expect((await command('report', folder)).stderr).toMatch(/is still working on/);
    const before = historyLines(501);
    await eventually('the run continues to record', () => historyLines(501) > before + 100);
    child.kill('SIGKILL');
    await child.ended;
    expect((await leftBehind()).length).toBeGreaterThan(0);
    const history = join(folder, 'history.jsonl');
    expect((await command('check', history, '--allow-truncated')).exitCode).toBe(0);
    expect((await command('report', folder)).exitCode).toBe(0);
    const verdict = JSON.parse(readFileSync(join(folder, 'verdict.json'), 'utf8'));
    expect(verdict.invariants.events).toBeGreaterThan(100);
    const cleaned = await command('clean');
    expect(cleaned.stdout).toMatch(/removed container/);
    expect(cleaned.stdout).toMatch(/removed network/);
    expect(cleaned.stdout).toMatch(/removed volume/);
    expect(await leftBehind()).toEqual([]);
  });
});
