import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { forReader, shellWord } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { DEFINITION_FILE } from '../../systems/definition-file.ts';
import { findProject } from './project.ts';
import { workflowText } from './workflow-text.ts';

/** The largest number of jobs that GitHub allows in a matrix. */
const MAX_MACHINES = 256;

/** What was written. Paths are relative to the project. */
export interface NewWorkflow {
  readonly file: string;
  /** The folder of the store that it tests. */
  readonly store: string;
  /** A file that must also be in the repository; null if there is none. */
  readonly packageFile: string | null;
}

/**
 * Writes a GitHub workflow that tests a store every night.
 *
 * @param project the folder of the npm project
 * @param machines how many machines share the work of a night
 * @param store the folder with its `splitbrain.yaml`, relative to the project; by default the only one there
 * @throws UsageError if the file exists, or the workflow would not work
 */
export function initGitHub(
  project: string,
  machines: number,
  store: string = findStore(project),
): NewWorkflow {
  if (!isStore(join(project, store))) {
    const init = forReader.command('init', store);
    throw new UsageError(
      `there is no ${DEFINITION_FILE} in '${store}'. To write one, run: ${init}`,
    );
  }
  if (!Number.isInteger(machines) || machines < 1 || machines > MAX_MACHINES) {
    throw new UsageError(`--machines must be a whole number from 1 to ${MAX_MACHINES}`);
  }
  const { root, folder, packageFile } = findProject(project);
  const path = join(root, '.github/workflows/nightly.yml');
  const file = relative(project, path);
  if (existsSync(path)) {
    throw new UsageError(`${file} exists already. To write it again, remove it first.`);
  }
  const isBundled = resolve(project, store) === packageFolder();
  const target = isBundled ? [] : ['--system', shellWord(store)];
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, workflowText({ folder, target, machines }));
  return { file, store, packageFile };
}

/** The folder of the project's store: the project itself, or a folder directly below. */
function findStore(project: string): string {
  if (isStore(project)) return '.';
  const found = readdirSync(project).filter((name) => isStore(join(project, name)));
  const [first] = found;
  if (first === undefined) {
    const init = forReader.command('init', 'my-store');
    throw new UsageError(
      `there is no ${DEFINITION_FILE} here. To describe your store, run: ${init}`,
    );
  }
  if (found.length === 1) return first;
  const example = forReader.command('init', '--github', first);
  throw new UsageError(
    `there are several stores: ${found.join(', ')}. Name one, as in: ${example}`,
  );
}

function isStore(folder: string): boolean {
  return existsSync(join(folder, DEFINITION_FILE));
}
