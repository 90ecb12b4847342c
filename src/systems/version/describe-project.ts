import { readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { listBindMounts } from '../../runtimes/containers/project/mounts.ts';
import type { Service } from '../../runtimes/containers/project/read-project.ts';
import { hashFiles } from './describe-code.ts';
import { listCopyPatterns } from './dockerfile.ts';
import { hashFile, hashTexts, hashValue } from './hash.ts';
import { expandPattern, isFile, isIgnoredByGit, listSourceFiles } from './source-files.ts';

/** The keys under which a compose file names other files: variables, configs and other services. */
const FILE_KEYS = ['env_file', 'file', 'include', 'path'];

const MACHINE_FOLDER =
  /^\/(etc|dev|proc|sys|run|var\/run|(usr\/)?lib\/modules|usr\/share)(\/|$)|^\/$/;

/** The compose files of a store, as absolute paths. */
interface ProjectFiles {
  readonly composeFile: string;
  readonly overrideFiles?: readonly string[];
}

/**
 * Identifies a compose project by its files, by those that its services mount, and by what it
 * builds. The id of a built image would change with each build on a new machine.
 *
 * @param services as the compose tool has resolved them
 */
export function describeProject(
  { composeFile, overrideFiles = [] }: ProjectFiles,
  services: readonly Service[],
): string {
  const folder = dirname(composeFile);
  const files = [composeFile, ...overrideFiles];
  const values = files.map((file) => new YamlFile(file, 'other').text);
  // A file of variables that Git ignores has the secrets of one machine.
  const named = ['.env', ...values.flatMap((value) => listNamedFiles(value, false))]
    .map((name) => resolve(folder, name))
    .filter((path) => isFile(path) && !isIgnoredByGit(path));
  // What a service writes and Git ignores is the data of the user's own copy.
  const mounted = services
    .flatMap(listBindMounts)
    .filter(
      ({ path, isReadOnly }) => !isOfMachine(path, folder) && (isReadOnly || !isIgnoredByGit(path)),
    )
    .map(({ path }) => path);
  // The nodes usually share one build.
  const builds = new Map(
    services.flatMap(({ build }) => (build ? [[hashValue(build), build]] : [])),
  );
  const list = (path: string) => listPath(path).filter((file) => !files.includes(file));
  return `compose ${hashTexts([
    hashValue(values),
    hashFiles(folder, named),
    // The compose files say where they are.
    ...new Set(mounted.map((path) => hashFiles(path, list(path))).sort()),
    ...[...builds.values()].map((build) => hashBuild(build, folder, list)).sort(),
  ])}`;
}

function listPath(path: string): readonly string[] {
  return isFile(path) ? [path] : listSourceFiles(path);
}

function listNamedFiles(value: unknown, isPath: boolean): readonly string[] {
  if (typeof value === 'string') return isPath ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => listNamedFiles(item, isPath));
  return Object.entries(Object(value)).flatMap(([key, inner]) =>
    key === 'secrets' ? [] : listNamedFiles(inner, FILE_KEYS.includes(key)),
  );
}

/** Files such as `/etc/localtime` belong to the machine, and not to the store. */
export function isOfMachine(path: string, folder: string): boolean {
  return MACHINE_FOLDER.test(path) && !path.startsWith(folder + sep);
}

function hashBuild(
  { context = '.', dockerfile = 'Dockerfile', args, target }: Readonly<Record<string, unknown>>,
  folder: string,
  list: typeof listPath,
): string {
  const root = resolve(folder, String(context));
  const recipe = resolve(root, String(dockerfile));
  const files = listBuildFiles(root, listCopied(recipe, root, Object(args)), list);
  // An argument that the Dockerfile does not declare has no effect.
  const declared = readLines(recipe)
    .filter((line) => /^\s*ARG\s/i.test(line))
    .join(' ')
    .split(/[\s=]+/);
  const used = Object.entries(Object(args)).filter(([name]) => declared.includes(name));
  return hashTexts([
    hashValue({ args: Object.fromEntries(used), target }),
    hashFile(recipe),
    hashFiles(root, files),
  ]);
}

/** The files of a build context that may go into its image. */
function listBuildFiles(
  root: string,
  copied: readonly string[],
  list: typeof listPath,
): readonly string[] {
  const ignored = listDockerIgnored(root);
  return [root, ...copied]
    .flatMap(list)
    .filter((file) => !ignored.some((path) => file === path || file.startsWith(path + sep)));
}

/**
 * What a Dockerfile copies by name or pattern counts even if Git ignores it, such as a compiled
 * program.
 */
function listCopied(
  dockerfile: string,
  root: string,
  args: Readonly<Record<string, unknown>>,
): readonly string[] {
  // `*` names no more than `.` does.
  return listCopyPatterns(readLines(dockerfile).join('\n'), args)
    .filter((pattern) => !/node_modules|\.md$|^[*/]+$/.test(pattern))
    .flatMap((pattern) => expandPattern(root, pattern));
}

/** Follows only the plain paths in `.dockerignore`, and none if it has exceptions. */
function listDockerIgnored(root: string): readonly string[] {
  const lines = readLines(join(root, '.dockerignore')).filter((line) => line.trim() !== '');
  if (lines.some((line) => line.startsWith('!'))) return [];
  return lines.map((line) => resolve(join(root, line)));
}

function readLines(file: string): readonly string[] {
  return isFile(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
}
