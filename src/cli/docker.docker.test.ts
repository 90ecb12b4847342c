import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectLecture } from '../run/testing/lecture-scenarios.ts';
import { readTraced } from '../run/testing/traced.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('whole runs in containers');
const { results } = dockerRuns();

/** Leaves CPU time for the test that runs beside this one. */
const LIGHT = ['--rate', '60'];

const run = (...args: readonly string[]) =>
  command('run', '--cluster', 'docker', '--results', results, '--json', ...args);

describe.skipIf(isSkipped)('splitbrain run in containers', () => {
  it('finds a mistake that it has planted, and names it in the report and the stored command (seed 1)', async () => {
    const faults = ['--faults', 'crash', '--nodes', '3', '--duration', '13s'];
    const { exitCode, stdout } = await run(
      '--seed',
      '1',
      ...LIGHT,
      ...faults,
      '--mistake',
      'forgotten-vote',
    );
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^violation: broken invariant 'one vote per term'/);
    expect(exitCode).toBe(1);
    expect(readFileSync(outcome.report, 'utf8')).toContain('forgotten-vote (a restarted node');
    expect(readFileSync(join(outcome.folder, 'run.json'), 'utf8')).toContain(
      '--mistake forgotten-vote',
    );
  });

  it('transfers leadership, and removes nodes and adds them again (seed 1)', {
    tags: 'nightly',
  }, async () => {
    const faults = ['--faults', 'transfer,membership', '--nodes', '3', '--duration', '15s'];
    const { exitCode, stdout } = await run('--seed', '1', ...LIGHT, ...faults);
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    const { voters, transfers } = readTraced(outcome.folder);
    expect(transfers).toBeGreaterThan(0);
    expect(voters.some(({ length }) => length === 2)).toBe(true);
    expect(voters.at(-1)).toEqual([1, 2, 3]);
    const notes = readFileSync(outcome.history, 'utf8');
    expect(notes).toMatch(/"phase":"end","what":"removed and later re-added n\d[^"]*"/);
    expect(notes).toMatch(/"phase":"start","what":"transferred leadership from n\d to n\d"/);
  });

  it('serves lease reads, with traces that order leases and elections (seed 1)', {
    tags: 'nightly',
  }, async () => {
    const lease = ['--reads', 'lease', '--max-clock-drift-ppm', '500000'];
    const faults = ['--faults', 'partition,skew', '--nodes', '3', '--duration', '20s'];
    const { exitCode, stdout } = await run('--seed', '1', ...LIGHT, ...lease, ...faults);
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    const { leases } = readTraced(outcome.folder);
    expect(leases.uses).toBeGreaterThan(0);
    expect(leases.areInOrder).toBe(true);
  });

  // All lectures run in the simulator. This one needs links that are cut and healed.
  it("follows the lecture on 'old-leader-heals', and stays linearizable (seed 1)", {
    tags: 'nightly',
  }, async () => {
    // With snapshots, nodes would not discard single entries as the lecture describes.
    const usual = ['--rate', '200', '--snapshot-every', '0'];
    const args = ['--seed', '1', '--scenario', 'old-leader-heals', '--duration', '20s', ...usual];
    const { exitCode, stdout } = await run(...args);
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    expectLecture('old-leader-heals', outcome.folder);
  });
});
