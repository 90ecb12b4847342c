import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { System } from '../../../src/contract/system.ts';
import { loadProgram } from '../../../src/user-stores/programs/index.ts';
import { HOSTS, type Program } from './program.ts';

/** What the leases of full-raft tolerate. The other hosts have no leases. */
const MAX_CLOCK_DRIFT_PERCENT = 50;

/**
 * Copies a host into `folder`, and plants a mistake in it.
 *
 * @throws Error if the host lacks the text that the mistake replaces
 */
export function plant(root: string, folder: string, { id, example, changes }: Program): void {
  cpSync(join(root, HOSTS[example]), folder, { recursive: true });
  for (const [name, before, after] of changes) {
    const parts = readFileSync(join(folder, name), 'utf8').split(before);
    if (parts.length !== 2) throw new Error(`${id}: ${example}/${name} must have '${before}' once`);
    writeFileSync(join(folder, name), parts.join(after));
  }
}

/** Loads a file that `build` has returned, with the clock drift that its host tolerates. */
export async function loadPlanted(file: string): Promise<System> {
  return { ...(await loadProgram(file)), maxClockDriftPercent: MAX_CLOCK_DRIFT_PERCENT };
}

/** Returns the file that runs as a node. */
export function build(folder: string, { example }: Program): string {
  if (example !== 'raft-go') return join(folder, 'raft.ts');
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
  execFileSync('go', ['build', '-o', 'raft.wasm', '.'], { cwd: folder, env });
  return join(folder, 'raft.wasm');
}
