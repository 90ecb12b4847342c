import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { quote } from 'shlex';
import { UsageError } from '../../base/errors.ts';
import { type GitArguments, runGit } from '../../base/git.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { definitionFile } from '../../systems/find-definition.ts';
import { readKubernetesDefinition } from '../../user-stores/kubernetes/read-definition.ts';
import { readProgramWords } from '../../user-stores/programs/index.ts';
import { findProject, type UserPackage } from './find-project.ts';
import { findStore } from './find-store.ts';
import { readLabPath } from './init-lab.ts';
import { toSlashes } from './lab-files.ts';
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
  /** The command that builds the store before each night; null if there is none. */
  readonly build: string | null;
  /** For a store on Kubernetes: the context that the workflow's kubeconfig must have. */
  readonly context: string | undefined;
}

/**
 * Writes a GitHub workflow that tests a store every night.
 *
 * @param project the folder with the `package.json` that lists splitbrain
 * @param machines how many machines share the work of a night
 * @param givenStore the folder with its `splitbrain.yaml`, relative to the project; by default the
 *   only one there
 * @param givenBuild the command that builds the store; by default, it is derived from its files
 * @throws UsageError if the file exists, or the workflow would not work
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
  const context = readContext(definitionFile(join(project, store)));
  if (context !== undefined && machines > 1) {
    throw new UsageError(
      `the store in '${store}' is one cluster on Kubernetes, and only one run at a time can inject faults into it. Leave out --machines.`,
    );
  }
  const checkout = findProject(project);
  const { root, packageFile } = checkout;
  const path = join(root, '.github/workflows/nightly.yml');
  const file = relative(project, path);
  if (existsSync(path)) {
    throw new UsageError(`${file} already exists. To write it again, remove it first.`);
  }
  const isBundled = resolve(project, store) === packageFolder();
  const target = isBundled ? [] : ['--system', quote(store)];
  const build = (givenBuild ?? findBuild(project, store, checkout)) || null;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, workflowText({ ...checkout, target, machines, build, context }));
  return { file, store, packageFile, build, context };
}

/** Undefined unless the store runs on Kubernetes. */
function readContext(file: string): string | undefined {
  return 'kubernetes' in Object(new YamlFile(file).text)
    ? readKubernetesDefinition(file).kubernetes.context
    : undefined;
}

/**
 * The command that builds the program of a store after a checkout. Null if there is nothing to
 * build.
 *
 * @param project the folder in which the command will run
 * @param store the folder with the `splitbrain.yaml`, relative to the project
 * @throws UsageError if a checkout would lack the program, and we do not know how to build it
 */
function findBuild(project: string, store: string, { root, manager }: UserPackage): string | null {
  const folder = resolve(project, store);
  const toWord = (path: string) => {
    if (relative(root, path).startsWith('..')) {
      throw new UsageError(
        `${path} is not in this repository, so GitHub cannot build it. Move it here, or say how to get it with --build.`,
      );
    }
    return quote(toSlashes(relative(project, path)) || '.');
  };
  const lab = readLabPath(folder);
  if (lab !== null) {
    return `${manager.exec} splitbrain init ${toWord(folder)} --lab ${toWord(resolve(folder, lab))}`;
  }
  const program = readProgramWords(folder)
    .filter((word, i) => isBuilt(word, i === 0, folder))
    .map((word) => resolve(folder, word))
    .at(0);
  if (program === undefined) return null;
  const command = findGoBuild(program, toWord) ?? findCargoBuild(program, toWord);
  if (command !== null || askGit(folder, 'ls-files', '--error-unmatch', program)) return command;
  throw new UsageError(
    `${relative(project, program)} is not in Git, so GitHub has to build it before the night. Say how, as in: --build 'make'`,
  );
}

/** Whether a word of a node's command is a file that a compiler writes. */
function isBuilt(word: string, isFirst: boolean, folder: string): boolean {
  // An absolute path names a program of the machine, such as /usr/bin/python3.
  if (word.startsWith('/') || word.startsWith('-')) return false;
  if (word.endsWith('.wasm')) return true;
  const path = resolve(folder, word);
  if (!existsSync(path)) return isFirst && word.includes('/');
  const isBinary = isFirst && word.includes('/') && readFileSync(path).includes(0);
  return isBinary || askGit(folder, 'check-ignore', '--quiet', path);
}

function findGoBuild(program: string, toWord: (path: string) => string): string | null {
  const folder = dirname(program);
  const isMain = (name: string) => {
    return (
      name.endsWith('.go') && /^package main\b/m.test(readFileSync(join(folder, name), 'utf8'))
    );
  };
  if (!existsSync(folder) || !readdirSync(folder).some(isMain)) return null;
  const target = program.endsWith('.wasm') ? 'GOOS=wasip1 GOARCH=wasm ' : '';
  // Otherwise, Go writes the commit and the folder into the program, and so changes its version.
  const flags = '-buildvcs=false -trimpath';
  return `${target}go build -C ${toWord(folder)} ${flags} -o ${quote(basename(program))} .`;
}

function findCargoBuild(program: string, toWord: (path: string) => string): string | null {
  const [, crate, target, profile] =
    /^(.*)\/target\/(?:([^/]+)\/)?(debug|release)\/[^/]+$/.exec(toSlashes(program)) ?? [];
  const manifest = join(crate ?? '', 'Cargo.toml');
  if (crate === undefined || !existsSync(manifest)) return null;
  const build = `cargo build --manifest-path ${toWord(manifest)}${profile === 'release' ? ' --release' : ''}`;
  if (target === undefined) return build;
  return `rustup target add ${quote(target)} && ${build} --target ${quote(target)}`;
}

function askGit(cwd: string, ...args: GitArguments): boolean {
  return runGit(cwd, args).output !== null;
}
