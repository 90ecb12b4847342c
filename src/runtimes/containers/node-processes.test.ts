import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RealClock } from '../../base/real-clock.ts';
import { eventually, temporaryFolder } from '../../cli/testing/command.ts';
import { watchContainers } from './engine/events.ts';
import type { ClusterLayout } from './layout.ts';
import { NodeProcesses } from './node-processes.ts';

test('watching events ends also if docker is a script that starts the real command', async () => {
  const { path, remove } = temporaryFolder();
  const pidFile = join(path, 'pid');
  const script = `#!/bin/sh\nsleep 600 &\necho $! >"${pidFile}.new"\nmv "${pidFile}.new" "${pidFile}"\nwait\n`;
  writeFileSync(join(path, 'docker'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${path}:${process.env.PATH}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    remove();
  });
  const stop = watchContainers('run', vi.fn(), vi.fn());
  await eventually('the script runs', () => existsSync(pidFile));
  const pid = readFileSync(pidFile, 'utf8').trim();
  const readState = async () =>
    (await execa('ps', ['-o', 'stat=', '-p', pid], { reject: false })).stdout;
  expect(await readState()).toMatch(/^[^Z]/);
  stop();
  await expect.poll(readState, { timeout: 50_000 }).toMatch(/^(Z|$)/);
});

test('a node whose start Docker reports late is not taken for one that has exited', async () => {
  const layout: Partial<ClusterLayout> = { project: 'p', nodes: [1, 2], services: new Map() };
  const processes = new NodeProcesses(
    layout as ClusterLayout,
    { control: vi.fn(), states: vi.fn() },
    new RealClock(),
  );
  processes.handle({ kind: 'start', container: 'p-n1', timeMs: 0, exitCode: 0 });
  processes.handle({ kind: 'die', container: 'p-n1', timeMs: 0, exitCode: 1 });
  setImmediate(() =>
    processes.handle({ kind: 'start', container: 'p-n2', timeMs: 0, exitCode: 0 }),
  );
  await processes.waitForFirstStarts();
  expect([processes.state(1), processes.state(2)]).toEqual(['down', 'running']);
});

test('an exit is not judged if the machine turns out to be short of something', async () => {
  const layout: Partial<ClusterLayout> = { project: 'p', nodes: [1], services: new Map() };
  const containers = { control: vi.fn(), states: vi.fn() };
  const processes = new NodeProcesses(layout as ClusterLayout, containers, new RealClock());
  const judge = vi.fn();
  processes.onExit = judge;
  processes.beforeJudging = async () => processes.abandon();
  processes.handle({ kind: 'die', container: 'p-n1', timeMs: 0, exitCode: 135 });
  await processes.start(1);
  expect(judge).not.toHaveBeenCalled();
  expect(containers.control).not.toHaveBeenCalled();
});

test('a node is not started on a disk that a failed power cut has left behind', async () => {
  const layout: Partial<ClusterLayout> = { project: 'p', nodes: [1], services: new Map() };
  const containers = { control: vi.fn(), states: vi.fn() };
  const processes = new NodeProcesses(layout as ClusterLayout, containers, new RealClock());
  const cutPower = () => Promise.reject(new Error('its disk cannot start again'));
  await expect(processes.stop(1, 'power cut', cutPower)).rejects.toThrow('cannot start again');
  await processes.start(1);
  expect(containers.control).not.toHaveBeenCalled();
});
