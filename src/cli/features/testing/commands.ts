/** Commands on the virtual store, with what the tests of features read from their results. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { VerdictFile } from '../../../run/records/results.ts';
import type { VirtualStore } from '../../../testing/virtual/virtual-store.ts';

export const SHORT: readonly string[] = ['--duration', '30s'];

export function run(
  store: VirtualStore,
  ...flags: readonly string[]
): Promise<VerdictFile & { readonly folder: string }> {
  return store.ask('run', '--seed', '1', ...SHORT, ...flags);
}

export async function repeat(
  store: VirtualStore,
  bug: string,
  ...flags: readonly string[]
): Promise<string> {
  return (await store.ask<{ result: string }>('repeat', bug, ...flags)).result;
}

/** Returns a function that reads a file of the shared folder. */
export async function share(store: VirtualStore, bug: string): Promise<(name: string) => string> {
  const { folder } = await store.ask<{ folder: string }>('share', bug);
  return (name) => readFileSync(join(folder, name), 'utf8');
}

/**
 * Copies the folder of a run as `kill -9` leaves it: without a verdict, and cut off inside its last
 * records.
 */
export function copyAsKilled(folder: string): string {
  const copy = join(folder, '../../killed', folder.replace(/.*[/\\]/, ''));
  cpSync(folder, copy, { recursive: true });
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(copy, name), change(readFileSync(join(copy, name), 'utf8')));
  edit('run.json', (text) => JSON.stringify({ ...JSON.parse(text), harness: undefined }));
  edit('observations.jsonl', (text) => text.slice(0, text.indexOf('"roles"')));
  for (const name of ['verdict.json', 'report.html', 'junit.xml']) rmSync(join(copy, name));
  return copy;
}
