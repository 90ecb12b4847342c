import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { type GitArguments, runGit } from '../../base/git.ts';
import { DEFINITION_NAMES } from '../find-definition.ts';

/** Hidden files, and installed packages, for which their lock file stands. */
const SKIPPED_NAME = /^(\..*|node_modules|venv|__pycache__)$/;
/** Deeper down, a folder named `results` or `docs` may be a package of the store. */
const SKIPPED_FOLDER = /^results\/|\/results\/checks\//;
const DOCUMENT_FOLDER = /^docs?\//;
const DOCUMENT = /\.(mdx?|rst|adoc|pdf|png|jpe?g|gif|svg)$/i;
const NOTICE = /^(README|LICEN[CS]E|COPYING|NOTICE|CHANGELOG|AUTHORS|CODEOWNERS|TODO)(\.txt)?$/;
const OUTPUT = /\.log$|^nohup\.out$/;
const WILDCARD = /[*?[]/;

/**
 * The files in a folder that may affect what runs, as absolute paths. Documentation, hidden files,
 * results and what Git ignores are left out. So is `splitbrain.yaml`, of which only some keys
 * count. With `hasDocuments`, the documentation stays.
 */
export function listSourceFiles(root: string, { hasDocuments = false } = {}): readonly string[] {
  const names = listNames(root).filter(
    (name) => isSource(name) && (hasDocuments || !isDocument(name)),
  );
  const folders = new Set(names.flatMap(listParents));
  const results = [...folders].flatMap((name) => findResults(root, name));
  return names
    .filter((name) => !results.some((folder) => name.startsWith(`${folder}/`)))
    .map((name) => join(root, name))
    .filter(isFile);
}

/**
 * The paths that a pattern such as `target/*.jar` names. A wildcard also matches what Git ignores,
 * but nothing else that `listSourceFiles` leaves out.
 */
export function expandPattern(root: string, pattern: string): readonly string[] {
  const [first = '', ...rest] = pattern.split('/');
  if (!WILDCARD.test(pattern)) return [join(root, pattern)];
  const counts = (name: string) => !SKIPPED_NAME.test(name) && isSource(name) && !isDocument(name);
  const names = WILDCARD.test(first) ? listMatches(root, first).filter(counts) : [first];
  return names.flatMap((name) => expandPattern(join(root, name), rest.join('/')));
}

function listMatches(folder: string, pattern: string): readonly string[] {
  const source = pattern
    .replaceAll(/[.+$(){}|]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll(/\*+/g, '.*');
  try {
    const expression = new RegExp(`^${source}$`);
    return readdirSync(folder).filter((name) => expression.test(name));
  } catch {
    // The build reports a missing folder, or a pattern that is not valid.
    return [];
  }
}

/** Null outside of a repository, or without Git. */
export function findRepository(folder: string): string | null {
  const up = git(folder, 'rev-parse', '--show-cdup');
  return up === null ? null : join(folder, up.trim(), '.');
}

export function isIgnoredByGit(file: string): boolean {
  return git(dirname(file), 'check-ignore', '--quiet', '--', basename(file)) !== null;
}

/** A word of a command need not be a valid path. */
export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Paths relative to the folder, with slashes. In a folder that Git ignores, all files count. */
function listNames(folder: string): readonly string[] {
  const list = (...flags: string[]) =>
    (git(folder, 'ls-files', '-z', ...flags)?.split('\0') ?? []).filter(
      (name) => name !== '' && name !== './',
    );
  const tracked = list('--cached');
  // A new source file looks like the others, and a download or a report does not.
  const kinds = new Set(tracked.map((name) => extname(name)));
  const added = list('--others', '--exclude-standard').filter(
    (name) => tracked.length === 0 || kinds.has(extname(name)),
  );
  const names = new Set([...tracked, ...added]);
  if (names.size === 0) return walk(folder);
  // Git lists a submodule as one name.
  return [...names].flatMap((name) => expand(folder, name.replace(/\/$/, ''), listNames));
}

function walk(folder: string): readonly string[] {
  try {
    return readdirSync(folder).flatMap((name) => expand(folder, name, walk));
  } catch {
    // A folder that cannot be read, such as the data of a container, has no sources.
    return [];
  }
}

function expand(folder: string, name: string, list: typeof walk): readonly string[] {
  if (name.split('/').some((part) => SKIPPED_NAME.test(part))) return [];
  const path = join(folder, name);
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return [name];
  return list(path).map((inner) => `${name}/${inner}`);
}

function isSource(path: string): boolean {
  const name = basename(path);
  return !DEFINITION_NAMES.includes(name) && !OUTPUT.test(name) && !SKIPPED_FOLDER.test(path);
}

function isDocument(path: string): boolean {
  return DOCUMENT_FOLDER.test(path) || DOCUMENT.test(path) || NOTICE.test(basename(path));
}

function listParents(name: string): readonly string[] {
  const parent = dirname(name);
  return parent === '.' ? [] : [parent, ...listParents(parent)];
}

/** The folder of a run, or that of a night with the results folder around it. Otherwise nothing. */
function findResults(root: string, name: string): readonly string[] {
  const has = (file: string) => existsSync(join(root, name, file));
  if (basename(name).startsWith('night-') && has('night.json')) return [name, dirname(name)];
  return has('run.json') && (has('scenario.json') || has('history.jsonl')) ? [name] : [];
}

/** Null if the command fails. */
function git(folder: string, ...args: GitArguments): string | null {
  return runGit(folder, args).output;
}
