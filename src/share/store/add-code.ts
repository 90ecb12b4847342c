/** Finds the files and packages of a client or a program, without running it. */

import { existsSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, delimiter, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { build, type PluginBuild } from 'esbuild';
import { splitWords } from '../../base/command-line.ts';
import { listSecretVariables, looksSecret } from '../../base/secrets/variables.ts';
import { parseObject } from '../../report/records/run-folder.ts';
import { isFile, listFoldersUpward } from '../../systems/find-definition.ts';
import { JAVASCRIPT, listSources } from '../../systems/version/describe-code.ts';
import { addPackage } from './add-package.ts';
import { type Inventory, isInside } from './inventory.ts';

const MANIFESTS = ['requirements.txt', 'pyproject.toml', 'Gemfile', 'deps.edn', 'go.mod', 'go.sum'];
/** A string that may name a file that a module reads, such as `./kv.proto`. */
const FILE_NAME = /(?<=["'`])[\w.][\w./-]*\.\w+(?=["'`])/g;
/** A command that names one of these needs the files beside it. */
const PROJECT_FILE = /\.(go|java|csproj)$|Cargo\.toml$|pom\.xml$/;

/**
 * Adds what a command names. A command such as `cargo run` names nothing, and gets its whole
 * folder.
 *
 * @param file has the command, which runs in its folder
 */
export async function addCommand(
  inventory: Inventory,
  file: string,
  command: string,
): Promise<void> {
  const folder = dirname(file);
  const [first = '', ...others] = splitWords(command);
  const isTool = !isFile(resolve(folder, first)) || isInstalled(first);
  if (isTool && basename(first) !== 'node') {
    inventory.needed.push({
      name: basename(first),
      note: 'this program, and the libraries that the code uses',
    });
  }
  const named = [
    ...(isTool ? [] : [first]),
    ...others.map((word) => word.replace(/^-[\w-]+=/, '')),
  ].filter(
    (word) => word !== '' && (isAbsolute(word) ? isFile(word) : existsSync(resolve(folder, word))),
  );
  const paths = named.map((word) => inventory.follow(file, word));
  for (const path of paths) await addCode(inventory, path);
  if (paths.some(isFile)) return;
  // Without such a mark, the folder may be the user's home.
  const marks = [basename(file), 'Cargo.toml', 'package.json', ...MANIFESTS];
  if (marks.some((name) => isFile(join(folder, name)))) inventory.add(inventory.follow(file, '.'));
  else if (paths.length === 0)
    inventory.needed.push({ name: 'the code', note: 'the command names no file that was found' });
}

/** Names an installed program without its folder, which differs on another machine. */
export function shortenTool(command: string): string {
  const [first = ''] = splitWords(command);
  return isInstalled(first) ? command.replace(first, basename(first)) : command;
}

function isInstalled(word: string): boolean {
  return (
    isAbsolute(word) &&
    (word === process.execPath || (process.env.PATH ?? '').split(delimiter).includes(dirname(word)))
  );
}

/** Adds a file with all that it imports. Packages of npm are only declared. */
export async function addCode(inventory: Inventory, path: string): Promise<void> {
  inventory.add(path);
  if (!isFile(path)) return;
  if (JAVASCRIPT.test(path)) return await addModules(inventory, path);
  if (PROJECT_FILE.test(path)) return inventory.add(dirname(path));
  const sources = await listSources(path);
  const manifests = MANIFESTS.map((name) => join(dirname(path), name)).filter(isFile);
  if (sources.length > 0) inventory.addFolder(dirname(path), [...sources, ...manifests]);
}

async function addModules(inventory: Inventory, entry: string): Promise<void> {
  const modules = new Set([entry]);
  const setup = ({ onResolve, onLoad }: PluginBuild) => {
    onResolve({ filter: /./ }, ({ path, importer, kind }) => {
      if (kind === 'entry-point' || path.startsWith('#')) return undefined;
      if (path.startsWith('.') || isAbsolute(path)) return void inventory.follow(importer, path);
      if (!isBuiltin(path)) addPackage(inventory, path, importer);
      return { external: true };
    });
    onLoad({ filter: /./, namespace: 'file' }, ({ path }) => void modules.add(path));
  };
  await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    preserveSymlinks: true,
    logLevel: 'silent',
    plugins: [{ name: 'list', setup }],
  }).catch((error: unknown) => {
    if (!('errors' in Object(error))) throw error;
    inventory.needed.push({
      name: basename(entry),
      note: 'some of its imports, which could not be read',
    });
  });
  for (const module of [...modules].sort()) {
    inventory.add(module);
    if (JAVASCRIPT.test(module)) addSurroundings(inventory, module);
  }
}

/** The files and variables that a module reads, and what tells Node how to load it. */
function addSurroundings(inventory: Inventory, module: string): void {
  const folder = dirname(module);
  const text = readFileSync(module, 'utf8');
  for (const name of text.match(FILE_NAME) ?? []) {
    if (isFile(resolve(folder, name))) inventory.add(inventory.follow(module, name));
  }
  for (const name of text.match(/(?<=process\.env\.)\w+/g) ?? []) {
    const value = new Map(listSecretVariables()).get(name) ?? '';
    if (!looksSecret([name, value])) continue;
    inventory.secrets.push([name, value]);
    inventory.needed.push({ name, note: `a variable that ${basename(module)} reads` });
  }
  const manifest = findUpward(folder, 'package.json');
  if (manifest === undefined) return;
  const { type, imports } = parseObject(readFileSync(manifest, 'utf8')) ?? {};
  if (imports !== undefined) inventory.follow(module, relative(folder, manifest));
  if (imports === undefined && (type === undefined || /\.[cm][jt]s$/.test(module))) return;
  const isMirrored = inventory.roots.some((root) => isInside(manifest, root));
  inventory.generated.set(
    isMirrored ? manifest : join(folder, 'package.json'),
    `${JSON.stringify({ type, imports })}\n`,
  );
}

function findUpward(folder: string, name: string): string | undefined {
  return listFoldersUpward(folder)
    .map((path) => join(path, name))
    .find(isFile);
}
