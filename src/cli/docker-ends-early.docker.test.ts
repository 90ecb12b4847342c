import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command, eventually, type Started, start } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('runs in containers that end early');
const { results, leftBehind, historyLines } = dockerRuns();

/** Starts the smallest cluster, and waits until its clients are at work. */
async function startRun(seed: number, ...options: readonly string[]): Promise<Started> {
  const args = ['--cluster', 'docker', '--nodes', '3', '--results', results, '--seed', `${seed}`];
  const child = start(['run', ...args, ...options]);
  await eventually('the run records', () => historyLines(seed) > 100, 120_000);
  return child;
}

describe.skipIf(isSkipped)('a run in containers that ends early', () => {
  it('has its traces saved by clean, or kept in Docker if the results folder is gone', {
    tags: 'nightly',
  }, async () => {
    const child = await startRun(504, '--faults', 'partition');
    await eventually('the nodes have traces', () => historyLines(504) > 500, 120_000);
    child.kill('SIGKILL');
    await child.ended;
    const name = readdirSync(results).find((folder) => folder.endsWith('-seed504')) ?? 'missing';
    const folder = join(results, name);
    const moved = join(results, 'moved');
    renameSync(folder, moved);
    expect((await command('clean')).stdout).toMatch(new RegExp(`traces of ${name}.* is gone`));
    // Each node has a volume with its data, and one with its trace.
    expect(await leftBehind()).toHaveLength(6);
    process.env.DOCKER_HOST = 'unix:///no-engine';
    const reported = await command('report', moved);
    delete process.env.DOCKER_HOST;
    expect(reported.exitCode, reported.stderr).toBe(0);
    const events = () =>
      JSON.parse(readFileSync(join(moved, 'verdict.json'), 'utf8')).invariants?.events;
    expect(events()).toBeUndefined();
    await command('report', moved);
    expect(events()).toBeGreaterThan(100);
    rmSync(join(moved, 'nodes'), { recursive: true });
    renameSync(moved, folder);
    expect((await command('clean')).stdout).toMatch(/removed volume/);
    const trace = readFileSync(join(folder, 'nodes/1.jsonl'), 'utf8').split('\n');
    expect(JSON.parse(trace[0] ?? '')).toMatchObject({ ev: 'start', node: 1 });
    expect(await leftBehind()).toEqual([]);
  });

  it('removes everything at once when it is interrupted twice', async () => {
    const child = await startRun(502, '--faults', 'partition');
    child.kill('SIGINT');
    await new Promise((resolve) => setTimeout(resolve, 300));
    child.kill('SIGINT');
    const { exitCode, stderr } = await child.ended;
    expect(stderr).toMatch(/^Stopping without a verdict/m);
    expect(exitCode).toBe(3);
    expect(await leftBehind()).toEqual([]);
  });

  it('is an error when Toxiproxy stops, and keeps the history', { tags: 'nightly' }, async () => {
    const child = await startRun(503, '--json');
    const run = readdirSync(results).find((folder) => folder.endsWith('-seed503'));
    const ofRun = ['--filter', `label=splitbrain.run=${run}`, '--filter', 'name=toxiproxy'];
    const { stdout: proxies } = await execa('docker', ['ps', '--quiet', ...ofRun]);
    await execa('docker', ['kill', ...proxies.split('\n')]);
    const { exitCode, stdout } = await child.ended;
    const outcome = JSON.parse(stdout);
    expect(outcome.sentence).toMatch(/^error: .*Toxiproxy/);
    expect(exitCode).toBe(3);
    expect(outcome.check.verdict).toBe('valid');
    expect(existsSync(outcome.report)).toBe(true);
    expect(await leftBehind()).toEqual([]);
  });
});
