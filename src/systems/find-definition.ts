/** Finds the file that describes a store. Every run asks, so this loads no parser. */

import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { quote } from 'shlex';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';

/** The name that `init` writes, and that messages use. */
export const DEFINITION_FILE = 'splitbrain.yaml';
export const DEFINITION_NAMES: readonly string[] = [DEFINITION_FILE, 'splitbrain.yml'];

/**
 * The `splitbrain.yaml` or `splitbrain.yml` of a folder. Null if it has neither.
 *
 * @throws UsageError if it has both
 */
export function findDefinitionIn(folder: string): string | null {
  const [file = null, other] = DEFINITION_NAMES.map((name) => join(folder, name)).filter(isFile);
  if (other === undefined) return file;
  throw new UsageError(`both ${file} and ${other} exist. Remove or rename one of them.`);
}

/**
 * Finds the `splitbrain.yaml` that a path means: the file itself, or its folder.
 *
 * @throws UsageError unless there is exactly one
 */
export function definitionFile(path: string): string {
  const file = isFile(path) ? path : findDefinitionIn(path);
  if (file !== null) return file;
  const init = forReader.command('init', path, '--compose', 'compose.yaml');
  throw new UsageError(`${join(path, DEFINITION_FILE)} does not exist. To write one, run: ${init}`);
}

/**
 * The nearest `splitbrain.yaml` from the current folder up to the project's root, as a relative
 * path. The root is that of the Git repository. Without Git, it is the highest folder with a
 * `package.json`, so that the packages of a workspace belong to it.
 *
 * @throws UsageError if the file is in a folder above, and there is no project. It names code to
 *   run, and in a folder such as /tmp it may be somebody else's
 */
export function findLocalDefinition(): string | null {
  const folders = listFoldersUpward(process.cwd());
  const root =
    folders.find((folder) => existsSync(join(folder, '.git'))) ??
    folders.findLast((folder) => existsSync(join(folder, 'package.json')));
  for (const folder of folders) {
    const file = findDefinitionIn(relative('', folder));
    if (file !== null && root === undefined && folder !== process.cwd()) {
      const path = quote(forReader.path(file));
      throw new UsageError(
        `found ${path}, but no Git repository or package.json shows that it belongs to your project. To use it, add: --system ${path}`,
      );
    }
    if (file !== null || folder === root) return file;
  }
  return null;
}

/** A folder and all that contain it, the closest first. */
export function listFoldersUpward(folder: string): readonly string[] {
  const above = dirname(folder);
  return above === folder ? [folder] : [folder, ...listFoldersUpward(above)];
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
