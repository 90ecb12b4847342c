import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { listFoldersUpward } from '../../systems/find-definition.ts';
import { toSlashes } from './lab-files.ts';

/** The lock file and the commands of a package manager. */
interface PackageManager {
  readonly name: 'npm' | 'pnpm' | 'yarn';
  readonly lockFile: string;
  /** Installs exactly what the lock file lists. */
  readonly install: string;
  /** Starts the command of an installed package. */
  readonly exec: string;
  /** Adds a package for development. */
  readonly add: string;
}

const NPM: PackageManager = {
  name: 'npm',
  lockFile: 'package-lock.json',
  install: 'npm ci',
  exec: 'npx',
  add: 'npm install --save-dev',
};

const MANAGERS: readonly PackageManager[] = [
  NPM,
  {
    name: 'pnpm',
    lockFile: 'pnpm-lock.yaml',
    install: 'pnpm install --frozen-lockfile',
    exec: 'pnpm exec',
    add: 'pnpm add --save-dev',
  },
  {
    name: 'yarn',
    lockFile: 'yarn.lock',
    // Yarn 1 knows only this flag. Later versions take it for `--immutable`.
    install: 'yarn install --frozen-lockfile',
    exec: 'yarn run',
    add: 'yarn add --dev',
  },
];

/** A package that uses splitbrain, as a CI system finds it after a checkout. */
export interface UserPackage {
  /** The root of the Git repository. */
  readonly root: string;
  /** Path from there to the package; empty if they are the same. */
  readonly folder: string;
  /** The same for the folder with the lock file, which is further up in a workspace. */
  readonly lockFolder: string;
  readonly manager: PackageManager;
  /** The package file from which splitbrain is installed; null if it comes from a registry. */
  readonly packageFile: string | null;
}

/**
 * Reads the project in a folder.
 *
 * @throws UsageError if a fresh checkout would not install splitbrain. `npx splitbrain` would then
 * run any package that has this name in the registry.
 */
export function findProject(given: string): UserPackage {
  const path = resolve(given);
  const upwards = listFoldersUpward(path);
  const root = upwards.find((folder) => existsSync(join(folder, '.git'))) ?? path;
  const { manager, lockPath } = findLockFile(upwards.slice(0, upwards.indexOf(root) + 1));
  const fromRoot = (to: string) => toSlashes(relative(root, to));
  const project = {
    root,
    folder: fromRoot(path),
    lockFolder: fromRoot(dirname(lockPath)),
    manager,
  };
  const file = join(path, 'package.json');
  if (!existsSync(file)) throw notInstalledError('there is no package.json here', manager);
  const { name, dependencies, devDependencies } = JSON.parse(readFileSync(file, 'utf8'));
  if (name === 'splitbrain') return { ...project, packageFile: null };
  const source: unknown = { ...dependencies, ...devDependencies }.splitbrain;
  if (typeof source !== 'string') {
    throw notInstalledError('package.json does not list splitbrain', manager);
  }
  // A lock file further up may belong to another project.
  if (dirname(lockPath) !== path && !LOCKED.test(readFileSync(lockPath, 'utf8'))) {
    throw notInstalledError(`${relative(path, lockPath)} does not list splitbrain`, manager);
  }
  // Yarn writes a path without `file:`.
  if (!/^(file:|\.|\/)/.test(source)) return { ...project, packageFile: null };
  const packageFile = fromRoot(resolve(path, source.replace(/^file:/, '')));
  if (!packageFile.startsWith('..')) return { ...project, packageFile };
  throw notInstalledError(
    `package.json installs splitbrain from ${source}, which is not in this repository. Copy the file here`,
    manager,
  );
}

/** An entry in the lock file of npm, or in that of pnpm or Yarn. */
const LOCKED = /node_modules\/splitbrain"|^\s*"?splitbrain[@:]/m;

/** The lock file in the first of these folders that has one. */
function findLockFile(folders: readonly string[]) {
  const found = folders
    .flatMap((folder) =>
      MANAGERS.map((manager) => ({ manager, lockPath: join(folder, manager.lockFile) })),
    )
    .find(({ lockPath }) => existsSync(lockPath));
  if (found !== undefined) return found;
  throw notInstalledError(
    'there is no lock file of npm, pnpm or Yarn here, so GitHub cannot install splitbrain',
    NPM,
  );
}

function notInstalledError(problem: string, { add }: PackageManager): UsageError {
  return new UsageError(`${problem}. Install it with: ${add} ./splitbrain-….tgz`);
}
