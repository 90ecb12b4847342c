import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ArgumentError } from '../../criteria.ts';
import { WATCHES_FILE } from '../../other-criteria/watches/records.ts';
import { STANDARD_INPUT } from '../bytes/standard-input.ts';

const JEPSEN_HISTORIES = ['history.edn', 'history.txt', 'jepsen.log'];
/** The names of a test's history file, in order of preference. */
const HISTORIES = ['history.jsonl', ...JEPSEN_HISTORIES];
const COMPRESSIONS = ['', '.gz', '.zst', '.zip', '.xz', '.bz2'];
/** A folder with this file holds a complete splitbrain run. */
export const RUN_MARKER = 'run.json';
/** Jepsen's symbolic link to the most recent run of a test. */
const LATEST = 'latest';
/** The file that each client of etcd's robustness tests writes into its own folder. */
export const ETCD_CLIENT_FILE = 'operations.json';
/** File names that may hold the history of one client. */
const POSSIBLE_HISTORY = /\.(?:jsonl|ndjson|json|edn|log|txt)(?:\.(?:gz|zst|zip))?$/;
/** File names that almost certainly hold events. A `.json` or `.txt` file may be just a summary. */
const LIKELY_HISTORY = /\.(?:jsonl|ndjson|edn|log)(?:\.(?:gz|zst|zip))?$/;
const TABLE = /\.(?:csv|tsv)(?:\.(?:gz|zst|zip))?$/i;
/** The name of a rotated log file: the log's own name, followed by a number or a date. */
const ROTATED = /^(.*\.(?:jsonl|ndjson|json|edn|log|txt))[.-]\d[\d.T:_-]*(?:\.(?:gz|zst))?$/;
/** macOS adds this folder to zip archives. */
const MACOS_METADATA = '__MACOSX';

/**
 * Finds the history files in a folder. A path that is not a folder is returned unchanged.
 *
 * - The folder of a splitbrain or Jepsen run has one history file, which may have been rotated.
 * - Other folders have a file for each client, either directly or in a subfolder for each client.
 * - If a folder holds only another folder, as extracted archives do, the inner one is searched.
 *
 * @throws ArgumentError if the folder contains no history
 */
export function findHistory(path: string): readonly [string, ...string[]] {
  if (!isFolder(path)) return [path];
  const history = findFirstFile(path, HISTORIES);
  if (history !== undefined) return [history, ...findOlderLogs(history)];
  const names = readdirSync(path).sort();
  const [only, ...others] = names.filter(isVisible);
  if (only !== undefined && others.length === 0 && isFolder(join(path, only))) {
    return findHistory(join(path, only));
  }
  const run = [LATEST, ...names.toReversed()].find((name) => isRunFolder(join(path, name)));
  const [first, ...more] = run === undefined ? findClientFiles(path, names) : [];
  if (first !== undefined) return [first, ...more];
  const hint = run === undefined ? '' : `; did you mean ${join(path, run)}?`;
  throw new ArgumentError(`${path} contains no history (${HISTORIES.join(', ')})${hint}`);
}

/** Returns the history files in a folder if there are two or more, and `[path]` otherwise. */
export function expandPath(path: string): readonly string[] {
  try {
    const files = findHistory(path);
    return files.length === 1 ? [path] : files;
  } catch {
    // The same error is reported later, when the folder is checked.
    return [path];
  }
}

/**
 * Whether a path may be merged with other files into one history. A folder or a file of a
 * splitbrain run may not, because it already holds a whole history. A pipe may not, because it can
 * be read only once.
 */
export function mayBePart(path: string): boolean {
  const isWhole = isFolder(path) || existsSync(join(dirname(path), RUN_MARKER));
  return !isWhole && canReadAgain(path);
}

/** Whether a path can be read twice. Standard input, pipes and sockets cannot. */
export function canReadAgain(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return path !== STANDARD_INPUT && stats?.isFIFO() !== true && stats?.isSocket() !== true;
}

export function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function isVisible(name: string): boolean {
  return !name.startsWith('.') && name !== MACOS_METADATA;
}

/**
 * Whether a folder holds a splitbrain or Jepsen run. A `history.jsonl` is not enough to tell,
 * because a single client's file can have that name too.
 */
function isRunFolder(folder: string): boolean {
  return findFirstFile(folder, [RUN_MARKER, ...JEPSEN_HISTORIES]) !== undefined;
}

/** Returns the first of these files that a folder has, compressed or not. */
export function findFirstFile(folder: string, names: readonly string[]): string | undefined {
  return names
    .flatMap((name) => COMPRESSIONS.map((end) => join(folder, name + end)))
    .find(existsSync);
}

/** Finds the clients' files directly in the folder, or else in its subfolders. */
function findClientFiles(folder: string, names: readonly string[]): string[] {
  const etcdFiles = ['', ...names]
    .map((name) => join(folder, name, ETCD_CLIENT_FILE))
    .filter(existsSync);
  if (etcdFiles.length > 0) return etcdFiles;
  const subfolders = names
    .filter(isVisible)
    .map((name) => join(folder, name))
    .filter(isFolder);
  const levels = [[folder], subfolders];
  const candidates = levels.map((folders) => listFiles(folders, POSSIBLE_HISTORY));
  const likely = candidates.find((files) =>
    files.some((file) => LIKELY_HISTORY.test(stripRotation(file))),
  );
  if (likely !== undefined) return likely;
  // No file has a typical extension such as `.jsonl`. That leaves four candidate sets: text files
  // or CSV/TSV tables, each in the folder itself or in its subfolders. Take the largest set.
  const sets = [...candidates, ...levels.map((folders) => listFiles(folders, TABLE))];
  return sets.reduce((largest, files) => (files.length > largest.length ? files : largest));
}

function listFiles(folders: readonly string[], pattern: RegExp): string[] {
  return folders.flatMap((folder) =>
    readdirSync(folder)
      .sort()
      .filter((name) => pattern.test(stripRotation(name)) && !name.startsWith('.'))
      .filter((name) => !name.startsWith(WATCHES_FILE))
      .map((name) => join(folder, name))
      .filter((file) => !isFolder(file)),
  );
}

/** Whether the name is that of a rotated log file, such as `ops.log.1`. */
export function isRotated(file: string): boolean {
  return ROTATED.test(file);
}

/** Turns `ops.log.1` into `ops.log`. Other names stay as they are. */
export function stripRotation(file: string): string {
  return ROTATED.exec(file)?.[1] ?? file;
}

/** Finds the rotated files of a log in its folder, oldest first. */
export function findOlderLogs(file: string): string[] {
  const folder = dirname(file);
  const names = readdirSync(folder).filter(
    (name) => isRotated(name) && stripRotation(name) === basename(file),
  );
  return sortOldestFirst(names).map((name) => join(folder, name));
}

/** Sorts the files of a rotated log by age, judging by their names. */
export function sortOldestFirst(files: readonly string[]): string[] {
  const sorted = files.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const rotated = sorted.filter(isRotated);
  // logrotate numbers files backwards: log.2 is older than log.1. If the suffix is a date or comes
  // from `split -d`, a higher number means a newer file.
  const isHigherOlder = rotated.every((file) => /\.[1-9]\d{0,3}(?:\.\w+)?$/.test(file));
  const current = sorted.filter((file) => !isRotated(file));
  return [...(isHigherOlder ? rotated.toReversed() : rotated), ...current];
}
