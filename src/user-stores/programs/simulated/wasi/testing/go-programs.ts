import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packageFolder } from '../../../../../base/package-folder.ts';
import { skipsLoudly } from '../../../../../base/testing/skip.ts';

const SOURCES = join(packageFolder(), 'src/user-stores/programs/simulated/wasi/testing');
const FOR_WASI = { GOOS: 'wasip1', GOARCH: 'wasm' };

/** Whether to skip tests that need Go. Says what was not tested. */
export function skipsGo(what: string): boolean {
  const lacksGo = spawnSync('go', ['version']).status !== 0;
  return skipsLoudly(what, lacksGo && 'go: not found; fix: install Go');
}

/** Builds one of the programs beside this file, and returns the path of the result. */
export function buildGo(
  name: 'node' | 'files',
  folder: string,
  env: NodeJS.ProcessEnv = FOR_WASI,
): string {
  const file = join(folder, env === FOR_WASI ? `${name}.wasm` : name);
  const options = {
    cwd: join(SOURCES, name),
    env: { ...process.env, ...env },
    encoding: 'utf8',
  } as const;
  const { status, stderr } = spawnSync('go', ['build', '-o', file, 'main.go'], options);
  if (status !== 0) throw new Error(`cannot build ${name}: ${stderr}`);
  return file;
}

export function temporaryFolder(): { readonly folder: string; readonly remove: () => void } {
  const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
  return { folder, remove: () => rmSync(folder, { recursive: true }) };
}
