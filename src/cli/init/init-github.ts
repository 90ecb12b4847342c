import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { shellWord } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { DEFINITION_FILE } from '../../systems/definition-file.ts';
import { readKubernetesDefinition } from '../../systems/kubernetes/read-definition.ts';
import { findBuild } from './find-build.ts';
import { findStore } from './find-store.ts';
import { workflowText } from './workflow-text.ts';

/** The largest number of jobs that GitHub allows in a matrix. */
const MAX_MACHINES = 256;

/** Paths are relative to the project. */
export interface NewWorkflow {
  readonly file: string;
  readonly store: string;
  /** A file that must also be in the repository; null if there is none. */
  readonly packageFile: string | null;
  readonly build: string | null;
  /** For a store on Kubernetes: the context that the workflow's kubeconfig must have. */
  readonly context: string | undefined;
}

/**
 * @param givenStore the folder with its `splitbrain.yaml`, relative to the project; by default the
 * only one there
 * @param givenBuild the command that builds the store; by default, it is derived from its files
 */
export function initGitHub(
  project: string,
  machines: number,
  givenStore?: string,
  givenBuild?: string,
): NewWorkflow {
  const store = findStore(project, '--github', givenStore);
  if (!Number.isInteger(machines) || machines < 1 || machines > MAX_MACHINES) {
    throw new UsageError(`--machines must be a whole number from 1 to ${MAX_MACHINES}`);
  }
  const context = readContext(join(project, store, DEFINITION_FILE));
  if (context !== undefined && machines > 1) {
    throw new UsageError(
      `the store in '${store}' is one cluster on Kubernetes, and only one run at a time can inject faults into it. Leave out --machines.`,
    );
  }
  const { root, folder, packageFile } = findProject(project);
  const path = join(root, '.github/workflows/nightly.yml');
  const file = relative(project, path);
  if (existsSync(path)) {
    throw new UsageError(`${file} exists already. To write it again, remove it first.`);
  }
  const isBundled = resolve(project, store) === packageFolder();
  const target = isBundled ? [] : ['--system', shellWord(store)];
  const build = (givenBuild ?? findBuild(project, store, root)) || null;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, workflowText({ folder, target, machines, build, context }));
  return { file, store, packageFile, build, context };
}

function readContext(file: string): string | undefined {
  return 'kubernetes' in Object(new YamlFile(file).text)
    ? readKubernetesDefinition(file).kubernetes.context
    : undefined;
}

interface Project {
  readonly root: string;
  /** Path from there to the project; empty if they are the same. */
  readonly folder: string;
  /** The package file from which splitbrain is installed; null if it comes from a registry. */
  readonly packageFile: string | null;
}

const INSTALL = 'Install it with: npm install --save-dev ./splitbrain-….tgz';

/**
 * @throws UsageError if `npm ci` in a fresh checkout would not install splitbrain. `npx splitbrain`
 * would then run any package that has this name in the registry.
 */
function findProject(folder: string): Project {
  const root = findRepositoryRoot(resolve(folder)) ?? folder;
  const project = { root, folder: relative(root, folder) };
  const file = join(folder, 'package.json');
  if (!existsSync(join(folder, 'package-lock.json'))) {
    throw new UsageError(
      `there is no package-lock.json here, so GitHub cannot install splitbrain. ${INSTALL}`,
    );
  }
  const { name, dependencies, devDependencies } = JSON.parse(readFileSync(file, 'utf8'));
  if (name === 'splitbrain') return { ...project, packageFile: null };
  const source: unknown = { ...dependencies, ...devDependencies }.splitbrain;
  if (typeof source !== 'string') {
    throw new UsageError(`package.json does not list splitbrain. ${INSTALL}`);
  }
  if (!source.startsWith('file:')) return { ...project, packageFile: null };
  const packageFile = join(project.folder, source.slice('file:'.length));
  if (!packageFile.startsWith('..')) return { ...project, packageFile };
  throw new UsageError(
    `package.json installs splitbrain from ${source}, which is not in this repository. Copy the file here. ${INSTALL}`,
  );
}

function findRepositoryRoot(folder: string): string | null {
  if (existsSync(join(folder, '.git'))) return folder;
  const above = dirname(folder);
  return above === folder ? null : findRepositoryRoot(above);
}
