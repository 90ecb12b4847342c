import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import { eventually, type Started, start } from './command.ts';

/**
 * The results folder of a test file, and what its runs left in Docker. Other tests use Docker at
 * the same time.
 */
export interface DockerRuns {
  readonly results: string;
  /** Names of the runs whose Docker objects are still there, once for each object. */
  leftBehind(): Promise<readonly string[]>;
  /** The length of the history that the run with this seed has written so far. */
  historyLines(seed: number): number;
  /** Starts the smallest cluster, and waits until its clients are at work. */
  startRun(seed: number, ...options: readonly string[]): Promise<Started>;
}

/** Gives a test file a results folder for runs in containers, and removes it afterwards. */
export function dockerRuns(): DockerRuns {
  const results = join(tmpdir(), `splitbrain-${randomUUID().slice(0, 6)}`);
  // A hook creates the folder, because no hook would remove it if all tests are skipped.
  beforeAll(() => mkdirSync(results));
  afterAll(() => rmSync(results, { recursive: true, force: true }));
  const runIds = new Set<string>();
  const runs: DockerRuns = {
    results,
    leftBehind: async () => {
      // The runs of a night are in its own folder.
      for (const path of readdirSync(results, { recursive: true }))
        runIds.add(basename(String(path)));
      return (await runsInDocker()).filter((name) => runIds.has(name));
    },
    historyLines: (seed) => {
      const name = readdirSync(results).find((folder) => folder.endsWith(`-seed${seed}`));
      if (name !== undefined) runIds.add(name);
      const file = join(results, name ?? 'missing', 'history.jsonl');
      return existsSync(file) ? readFileSync(file, 'utf8').split('\n').length : 0;
    },
    startRun: async (seed, ...options) => {
      const args = [
        '--cluster',
        'docker',
        '--nodes',
        '3',
        '--results',
        results,
        '--seed',
        `${seed}`,
      ];
      const child = start(['run', ...args, ...options]);
      await eventually('the run records', () => runs.historyLines(seed) > 100, 120_000);
      return child;
    },
  };
  return runs;
}

async function runsInDocker(): Promise<readonly string[]> {
  const listed = ['--filter', 'label=splitbrain=1', '--format', '{{.Label "splitbrain.folder"}}'];
  const lists = await Promise.all([
    execa('docker', ['ps', '--all', ...listed]),
    execa('docker', ['network', 'ls', ...listed]),
    execa('docker', ['volume', 'ls', ...listed]),
  ]);
  return lists.flatMap(({ stdout }) => stdout.split('\n')).map((folder) => basename(folder));
}
