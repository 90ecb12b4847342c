import { readdirSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { PluginBuild } from 'esbuild';
import type { z } from 'zod';
import { splitWords } from '../../base/command-line.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import type { StoreSource } from '../../contract/store-choice.ts';
import { listStoreKeys } from '../definition-file.ts';
import { findDefinitionIn } from '../find-definition.ts';
import { hashFile, hashTexts, hashValue } from './hash.ts';
import { findRepository, isFile, listSourceFiles } from './source-files.ts';

export const JAVASCRIPT = /\.[cm]?[jt]sx?$/;
/** The imports of these languages are not followed, so all sources near the script count. */
const OTHER_SCRIPT = /\.(py|rb|pl|php|lua|clj|exs|sh)$/;
const MAX_DEPTH = 3;
const NOT_SOURCES = /^(\..*|node_modules|venv|results)$/;

/**
 * Identifies a program by its contents and those of its imports, as in `raft.js (1f2e3d4c5b6a)`.
 * The hash does not depend on where the files are. Null if no path is a file.
 *
 * @param paths the words of its command as absolute paths. The first file and all scripts count
 */
export async function describeCode(paths: readonly string[]): Promise<string | null> {
  const [main, ...others] = paths.filter(isFile);
  if (main === undefined) return null;
  const scripts = others.filter((path) => JAVASCRIPT.test(path) || OTHER_SCRIPT.test(path));
  const imports = (await Promise.all([main, ...scripts].map(listSources))).flat();
  const own = hashFile(main);
  const hashes = new Set([own, ...imports.map(hashFile)]);
  return `${basename(main)} (${hashes.size === 1 ? own : hashTexts([...hashes].sort())})`;
}

/**
 * Identifies a program that runs as a node: its code, its arguments, and the files that it can
 * read.
 *
 * @param words of its command
 * @param folder in which the command runs
 * @param isSimulated if so, it reads no file of this machine
 */
export async function describeProgram(
  words: readonly string[],
  folder: string,
  isSimulated: boolean,
): Promise<string> {
  const paths = words.map((word) => resolve(folder, word));
  const code = await describeCode(isSimulated ? paths.slice(0, 1) : paths);
  const parts = code === null ? [] : [code];
  if (words.length > 1 || code === null) {
    const names = paths.map((path, i) => (isFile(path) ? basename(path) : (words[i] ?? '')));
    parts.push(`command ${hashTexts(names)}`);
  }
  const root = isSimulated ? null : findProject(words, folder, code !== null);
  if (root !== null) parts.push(`files ${hashFiles(root, listSourceFiles(root))}`);
  return parts.join(', ');
}

/**
 * A hash by which nights recognise a store that was renamed or moved. For a program, it covers the
 * contents of the files that its command names, their imports, and its other words. For any other
 * store, it covers the files beside its `splitbrain.yaml`, and the keys that choose among them.
 *
 * @returns undefined if there are no such files
 */
export async function fingerprintStore({
  definition,
  node,
}: StoreSource): Promise<string | undefined> {
  const keys = definition === null ? { node } : Object(new YamlFile(definition).text);
  const folder = resolve(dirname(definition ?? '.'));
  const words = splitWords(keys.node ?? '');
  const paths = words.map((word) => resolve(folder, word));
  if (paths.some(isFile)) {
    const sources = (await Promise.all(paths.filter(isFile).map(listSources))).flat();
    const contents = paths.map((path, i) => (isFile(path) ? hashFile(path) : words[i]));
    return hashValue([contents, [...new Set(sources.map(hashFile))].sort()]);
  }
  const files = definition === null ? [] : listSourceFiles(folder);
  if (files.length === 0) return undefined;
  const { compose, kubernetes, nodes, client, command } = keys;
  return hashValue([hashFiles(folder, files), words, compose, kubernetes, nodes, client, command]);
}

/** Identifies the keys of a `splitbrain.yaml` that describe the store. */
export function describeDefinition(file: string): string {
  const { claims, knownBugs, ...keys } = Object(new YamlFile(file).text);
  return `config ${hashValue(keys)}`;
}

/**
 * The version of a store, without the keys of its `splitbrain.yaml` that only say how to test it.
 */
export function omitCheckerSettings(version: string, file: string, fields: z.ZodRawShape): string {
  const keys = Object.entries(Object(new YamlFile(file).text));
  const own = keys.filter(([key]) => listStoreKeys(fields).includes(key));
  return hashTexts([
    version.replace(describeDefinition(file), ''),
    hashValue(Object.fromEntries(own)),
  ]);
}

/** A hash of the contents of files, and of their paths from `root`. */
export function hashFiles(root: string, files: readonly string[]): string {
  const describe = (path: string) =>
    `${relative(root, path).split(sep).join('/')} ${hashFile(path)}`;
  return hashTexts([...new Set(files)].map(describe).sort());
}

/**
 * The folder whose files a process may read. Null if nothing marks one as a project: the current
 * folder may be the user's home.
 */
function findProject(words: readonly string[], folder: string, namesFile: boolean): string | null {
  const repository = findRepository(folder);
  if (repository === null) return findDefinitionIn(folder) === null ? null : folder;
  // A command such as `cargo run` looks for its sources in the folders above.
  const isAbove = (word: string) => !isAbsolute(word) && join(word).startsWith('..');
  return !namesFile || words.some(isAbove) ? repository : folder;
}

/** The files that a script may load. None for a compiled program. */
export async function listSources(file: string): Promise<readonly string[]> {
  if (JAVASCRIPT.test(file)) return await listImports(file);
  if (!OTHER_SCRIPT.test(file)) return [];
  const near = listNear(dirname(file), MAX_DEPTH);
  return [file, ...near.filter((path) => extname(path) === extname(file))];
}

/** Includes the module itself, and packages. */
async function listImports(file: string): Promise<readonly string[]> {
  const { build } = await import('esbuild');
  const files = [file];
  const setup = ({ onLoad }: PluginBuild) =>
    onLoad({ filter: /./, namespace: 'file' }, ({ path }) => void files.push(path));
  await build({
    entryPoints: [file],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    // Like Node, ignore what packages offer only to bundlers.
    conditions: [],
    logLevel: 'silent',
    plugins: [{ name: 'list', setup }],
  }).catch((error: unknown) => {
    // Native addons and missing optional packages fail the build, but all other files are still
    // read.
    if (!('errors' in Object(error))) throw error;
  });
  return files;
}

function listNear(folder: string, depth: number): readonly string[] {
  return readFolder(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (NOT_SOURCES.test(entry.name)) return [];
    if (entry.isDirectory()) return depth > 1 ? listNear(path, depth - 1) : [];
    return isFile(path) ? [path] : [];
  });
}

/** A folder that cannot be read, such as the data of a container, has no sources. */
function readFolder(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
