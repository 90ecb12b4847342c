import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { packageFolder } from '../../../base/package-folder.ts';

/** The packages that users install next to splitbrain. */
const USER_PACKAGES = ['vitest', 'typescript', '@types/node', 'pg', 'mongodb', 'ioredis'];

/**
 * Installs the result of `npm pack` in a folder, with links to the dependencies that it declares
 * and to no others.
 *
 * @returns the folder of the installed package
 */
export async function installPacked(folder: string): Promise<string> {
  const root = packageFolder();
  const pack = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
  const { stdout } = await execa('npm', pack, { cwd: root });
  const installed = join(folder, 'node_modules/splitbrain');
  mkdirSync(installed, { recursive: true });
  const tarball = join(folder, stdout.trim().split('\n').at(-1) ?? '');
  await execa('tar', ['-xzf', tarball, '-C', installed, '--strip-components=1']);
  const link = (name: string, into: string) => {
    mkdirSync(dirname(join(into, 'node_modules', name)), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), join(into, 'node_modules', name));
  };
  for (const name of Object.keys(manifestOf(installed).dependencies)) link(name, installed);
  for (const name of USER_PACKAGES) link(name, folder);
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  return installed;
}

/** The parts of a `package.json` that are used here. */
interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, string | { readonly types: string }>>;
}

function manifestOf(installed: string): Manifest {
  return JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')) as Manifest;
}

/** The type declarations of every entry point, by the name that users import. */
export function entryPoints(installed: string): ReadonlyMap<string, string> {
  const entries = new Map<string, string>();
  for (const [path, target] of Object.entries(manifestOf(installed).exports)) {
    if (typeof target === 'string') continue;
    entries.set(join('splitbrain', path), join(installed, target.types));
  }
  return entries;
}
