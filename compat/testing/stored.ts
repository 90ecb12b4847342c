import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { temporaryFolder } from '../../src/cli/testing/command.ts';

const DATA = join(packageFolder(), 'compat/testdata');

/** The paths in `testdata/` that match, sorted. */
export function listStored(pattern: RegExp): string[] {
  const paths = readdirSync(DATA, { recursive: true, encoding: 'utf8' });
  return paths.filter((path) => pattern.test(path) && !path.endsWith('.DS_Store')).sort();
}

/** The files in a folder of `testdata/`, as they were before they were compressed. */
export function readStored(folder: string): [name: string, bytes: Buffer][] {
  return listStored(new RegExp(`^${folder}/`))
    .filter((path) => statSync(join(DATA, path)).isFile())
    .map((path) => {
      const [name, bytes] = [path.slice(folder.length + 1), readFileSync(join(DATA, path))];
      return name.endsWith('.gz') ? [name.slice(0, -3), gunzipSync(bytes)] : [name, bytes];
    });
}

/** Copies a folder of `testdata/` for the current test, and returns the path of the copy. */
export function copyStored(folder: string): string {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  for (const [name, bytes] of readStored(folder)) {
    const file = join(path, folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
  return join(path, folder);
}
