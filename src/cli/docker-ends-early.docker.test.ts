import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { readRunFile } from '../run/records/folder.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { eventually } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('runs in containers that end early');
const { results, leftBehind, startRun } = dockerRuns();

describe.skipIf(isSkipped)('a run in containers that ends early', () => {
  it('removes everything at once when it is interrupted twice', async () => {
    const child = await startRun(502, '--faults', 'partition');
    child.kill('SIGINT');
    await eventually('it offers to stop at once', () => child.stderr().includes('Ctrl-C again'));
    child.kill('SIGINT');
    const { exitCode, stderr } = await child.ended;
    expect(stderr).toMatch(/^Stopping without a verdict/m);
    expect(exitCode).toBe(3);
    expect(await leftBehind()).toEqual([]);
  });

  it('is an error when Toxiproxy stops, and keeps the history', { tags: 'nightly' }, async () => {
    const child = await startRun(503, '--json');
    const run = readdirSync(results).find((folder) => folder.endsWith('-seed503'));
    const { engineId } = readRunFile(join(results, run ?? ''));
    const ofRun = ['--filter', `label=splitbrain.run=${engineId}`, '--filter', 'name=toxiproxy'];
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
