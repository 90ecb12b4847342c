import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { isRunning } from '../base/process-identity.ts';
import { readLines } from '../base/read-lines.ts';
import {
  foldersIn,
  makeFolders,
  tryMakeFolder,
  unwritable,
  writeWhole,
} from '../run/records/folder.ts';
import { readJsonLines } from '../run/records/json-lines.ts';
import { migrateFailureLine, migrateNight, migrateValue } from './migration/migrate-night.ts';
import type { FailureLine, NightEntry, NightRecord, RepeatLine, StoredNight } from './records.ts';
import { NIGHT_FORMAT } from './records.ts';

export const NIGHT_FILE = 'night.json';
export const NIGHT_PAGE = 'index.html';
export const FAILURES_FILE = 'failures.jsonl';
const REPEATS_FILE = 'repeats.jsonl';

export type { StoredNight };

/** The folders of all nights and shards in a results folder, oldest first. */
export function listNightFolders(results: string): readonly string[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const names = foldersIn(results).filter((name) => name.startsWith('night-'));
  return names.sort(compare).map((name) => join(results, name));
}

/** All nights and shards in a results folder, oldest first. */
export function readNightFolders(results: string): readonly StoredNight[] {
  return listNightFolders(results)
    .flatMap((folder) => readNightFolder(folder) ?? [])
    .sort((a, b) => a.night.number - b.night.number);
}

/** Null if the folder holds no night that this version can read. */
export function readNightFolder(folder: string): StoredNight | null {
  let night: NightRecord;
  try {
    night = JSON.parse(readFileSync(join(folder, NIGHT_FILE), 'utf8'), migrateValue) as NightRecord;
  } catch {
    return null;
  }
  const repeats = [...readRepeats(folder), ...(night?.repeats ?? [])];
  const stored = {
    folder,
    night,
    repeats,
    // Most readers need only the record, and the failures of a long night take a while.
    get failures() {
      return readFailures(folder);
    },
  };
  return night?.format === NIGHT_FORMAT ? stored : migrateNight(stored);
}

/** Leaves out damaged lines. `recoverFailures` notices that they are missing. */
export function readFailures(folder: string): readonly FailureLine[] {
  return [...readLines(join(folder, FAILURES_FILE))].flatMap((line) => {
    try {
      return migrateFailureLine(JSON.parse(line));
    } catch {
      return [];
    }
  });
}

/** @param folder the folder of a night or of a run */
export function readRepeats(folder: string): readonly RepeatLine[] {
  return readJsonLines(join(folder, REPEATS_FILE)) as RepeatLine[];
}

/**
 * Saves what `repeat` has measured. If the night has ended, the lines go into `night.json`, which
 * CI keeps.
 *
 * @throws HarnessError if they cannot be written
 */
export function addRepeats(folder: string, lines: readonly RepeatLine[]): void {
  const night = readNightFolder(folder)?.night;
  if (night?.format === NIGHT_FORMAT && night.endedAt !== null) {
    saveNight(folder, { ...night, repeats: [...(night.repeats ?? []), ...lines] });
    return;
  }
  const all = [...readRepeats(folder), ...lines];
  writeWhole(join(folder, REPEATS_FILE), all.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

/**
 * The unfinished night that the same command continues; null if there is none.
 *
 * @throws UsageError if another process is still working on it
 */
export function findUnfinished(
  nights: readonly StoredNight[],
  { command, version, shard }: Pick<NightRecord, 'command' | 'version' | 'shard'>,
): StoredNight | null {
  const found = nights.findLast(
    ({ night }) =>
      night.endedAt === null && night.command === command && night.shard?.job === shard?.job,
  );
  if (found === undefined) return null;
  const { harness } = found.night;
  // A night from another container counts as dead, because it was killed together with its
  // container.
  if (isRunning(harness) === true) {
    throw new UsageError(
      `process ${harness.pid} is still working on ${found.folder}. Wait for it, stop it, or choose another folder with --results.`,
    );
  }
  return found.night.version === version && found.night.format === NIGHT_FORMAT ? found : null;
}

/**
 * Makes the folder of a new night.
 *
 * @throws HarnessError if it cannot be written
 */
export function makeNightFolder(results: string, startedAt: string): string {
  const stamp = startedAt.slice(0, 19).replaceAll(/[-:]/g, '');
  try {
    makeFolders(results);
    for (let copy = 1; ; copy++) {
      const folder = join(results, copy === 1 ? `night-${stamp}` : `night-${stamp}-${copy}`);
      if (tryMakeFolder(folder)) return folder;
    }
  } catch (error) {
    throw unwritable(results, error);
  }
}

/**
 * Replaces the night's record in its folder.
 *
 * @throws HarnessError if it cannot be written
 */
export function saveNight(folder: string, night: NightRecord): void {
  writeWhole(join(folder, NIGHT_FILE), `${JSON.stringify(night)}\n`);
}

/** Replaces all lines, including a last line that was cut off by a kill. */
export function saveFailures(folder: string, lines: readonly FailureLine[]): void {
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  writeWhole(join(folder, FAILURES_FILE), text);
}

/**
 * Adds a failed run to the night's list.
 *
 * @throws HarnessError if it cannot be written
 */
export function appendFailure(folder: string, line: FailureLine): void {
  const file = join(folder, FAILURES_FILE);
  try {
    appendFileSync(file, `${JSON.stringify(line)}\n`);
  } catch (error) {
    throw unwritable(file, error);
  }
}

/**
 * The path of a file in the folder of a night, for a link in a page in the folder `from`. Null if
 * the file is gone: CI keeps only the records of earlier nights.
 */
export function linkFrom(from: string, folder: string, file: string): string | null {
  const path = join(folder, file);
  return existsSync(path) ? relative(from, path).split(sep).join('/') : null;
}

/** How much space the valid runs of all nights may take. */
const MAX_VALID_BYTES = 200_000_000;

/**
 * Removes the oldest valid runs beyond a limit. Failures stay, and so does what the nights have
 * learned.
 */
export function pruneValidRuns(
  results: string,
  nights: readonly Pick<NightEntry, 'name' | 'validRuns'>[],
  bytesMax: number = MAX_VALID_BYTES,
): void {
  let bytes = 0;
  for (const { name, validRuns } of nights.toReversed()) {
    for (const run of validRuns.map((valid) => join(results, name, valid))) {
      if (bytes <= bytesMax) bytes += measureFolder(run);
      if (bytes > bytesMax) rmSync(run, { recursive: true, force: true });
    }
  }
}

/** How much space the failed runs of one night, or of one call of `repeat`, may take. */
const MAX_FAILED_BYTES = 500_000_000;

/**
 * Whether another failure may be kept although its symptom has a report.
 *
 * @param kept the runs so far, with their folders in `folder`
 */
export function hasRoomForFailure(
  folder: string,
  kept: readonly Pick<FailureLine, 'run'>[],
  maxBytes: number = MAX_FAILED_BYTES,
): boolean {
  const sizes = kept.map(({ run }) => (run === null ? 0 : measureFolder(join(folder, run))));
  return sizes.reduce((sum, bytes) => sum + bytes, 0) < maxBytes;
}

/** The bytes in a folder; 0 if it is gone. */
function measureFolder(folder: string): number {
  try {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
  } catch {
    return 0;
  }
}
