/**
 * `clean` acts on the whole engine. So all tests that call it are in this file, and run one after
 * another.
 */
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { docker } from '../runtimes/containers/engine/docker-cli.ts';
import { baseImage } from '../runtimes/containers/engine/images.ts';
import { clean } from '../runtimes/containers/leftovers/clean.ts';
import { findRuns } from '../runtimes/containers/leftovers/engine-runs.ts';
import { skipsDocker } from '../runtimes/containers/machine/testing/skip.ts';
import { command, eventually } from './testing/command.ts';
import { dockerRuns } from './testing/docker-runs.ts';

const isSkipped = await skipsDocker('cleaning up after killed runs');
const { results, leftBehind, historyLines, startRun } = dockerRuns();
const RUN_ID = `test-${process.pid}-released`;
const PREFIX = `splitbrain-${RUN_ID}`;

describe.skipIf(isSkipped)('clean', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-clean-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('saves and removes what the first release left behind: a volume with data and trace for each node', async () => {
    const harness = JSON.stringify({ pid: 1, startedAt: '1', scope: 'another machine' });
    const labels = [
      'splitbrain=1',
      `splitbrain.run=${RUN_ID}`,
      `splitbrain.harness=${harness}`,
      `splitbrain.folder=${folder}`,
    ].flatMap((label) => ['--label', label]);
    const start = (name: string, ...options: string[]) =>
      docker(['run', '--detach', '--name', `${PREFIX}-${name}`, ...labels, ...options]);
    const image = baseImage();
    await docker(['network', 'create', '--internal', ...labels, `${PREFIX}_n1`]);
    const trace = ['--label', 'splitbrain.trace=/data/trace.jsonl'];
    await docker(['volume', 'create', ...labels, ...trace, `${PREFIX}_n1`]);
    await start('n1-net', '--network', `${PREFIX}_n1`, image, 'sleep', 'infinity');
    const write = 'echo \'{"ev":"start"}\' > /data/trace.jsonl; echo started; sleep infinity';
    const own = ['--network', `container:${PREFIX}-n1-net`, '--volume', `${PREFIX}_n1:/data`];
    await start('n1', ...own, image, 'sh', '-c', write);
    await expect.poll(() => docker(['logs', `${PREFIX}-n1`])).toContain('started');
    await start('toxiproxy', image, 'true');
    await expect
      .poll(async () => (await findRuns(RUN_ID))[0]?.containers.get(`${PREFIX}-toxiproxy`))
      .toBe('exited');

    const { removed } = await clean();
    expect(removed.containers).toEqual(
      expect.arrayContaining(['n1', 'n1-net', 'toxiproxy'].map((name) => `${PREFIX}-${name}`)),
    );
    expect(readFileSync(join(folder, 'nodes', '1.jsonl'), 'utf8')).toBe('{"ev":"start"}\n');
    expect(await findRuns(RUN_ID)).toEqual([]);
  });
});

describe.skipIf(isSkipped)('a run in containers', () => {
  test('is kept by clean and report while it runs, and has its traces saved after kill -9', async () => {
    const child = await startRun(501, '--faults', 'partition');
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

  test('has its traces saved by clean, or kept in Docker if the results folder is gone', {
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
});
