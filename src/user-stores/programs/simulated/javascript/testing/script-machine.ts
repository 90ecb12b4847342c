import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { ThreadPool } from '../../thread/thread-pool.ts';
import { type TestMachine, testMachine } from '../../wasi/testing/test-machine.ts';
import { readScript } from '../read-script.ts';

/** The content of files by their paths. The first one is the main file. A string is `main.mjs`. */
export type Sources = string | Readonly<Record<string, string>>;

/** Writes the files into a folder that exists only during `use`. */
export async function withSources<T>(
  sources: Sources,
  use: (main: string, folder: string) => Promise<T>,
): Promise<T> {
  const files = Object.entries(typeof sources === 'string' ? { 'main.mjs': sources } : sources);
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-script-'));
  try {
    for (const [name, text] of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    return await use(files[0]?.[0] ?? '', folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export function loadSources(sources: Sources): Promise<ThreadPool> {
  return withSources(sources, readScript);
}

/** A machine on which the program has started. */
export async function startScript(sources: Sources): Promise<TestMachine> {
  const test = await testMachine(await loadSources(sources));
  test.machine.start();
  return test;
}

/** What a program prints in a minute, and how it ends. */
export async function runScript(
  sources: Sources,
  input: readonly string[] = [],
): Promise<{ lines: string[]; log: string; ends: string[] }> {
  const { machine, virtualTime, lines, logs, ends } = await startScript(sources);
  for (const line of input) machine.write(line);
  await virtualTime.sleep(60_000);
  await machine.close();
  return { lines: lines.map(([line]) => line), log: logs(), ends };
}
