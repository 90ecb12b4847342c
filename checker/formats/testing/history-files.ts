import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { HistoryEvent } from '../../index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { checkFile } from '../files/check-file.ts';
import { checkEachFile } from '../files/check-files.ts';
import type { CheckFilesOptions, FileResult } from '../index.ts';

/** A folder for the files of a test file, which must call `afterAll(removeFiles)`. */
export const folder: string = mkdtempSync(join(tmpdir(), 'splitbrain-check-files-'));

/** Test files may share this module. A hook in it would count only for the first of them. */
export function removeFiles(): void {
  rmSync(folder, { recursive: true, force: true });
}

/** A line of a file, as a logger writes it. */
export type Line = Omit<HistoryEvent, 'index' | 'time' | 'key'> & {
  readonly time?: number | string | undefined;
  readonly key?: string | undefined;
};

export function fileOf(name: string, lines: readonly Line[]): string {
  const file = join(folder, name);
  mkdirSync(dirname(file), { recursive: true });
  // Quotes around digits are for times that do not fit into a number.
  const texts = lines.map((line) => JSON.stringify(line).replace(/"time":"(\d+)"/, '"time":$1'));
  writeFileSync(file, texts.map((text) => `${text}\n`).join(''));
  return file;
}

export function linesOf(text: string, changes: Partial<Line> = {}): Line[] {
  return historyOf(text).map(({ index: _, ...event }) => ({ ...event, ...changes }));
}

export async function resultsOf(
  paths: readonly string[],
  options: CheckFilesOptions = {},
): Promise<FileResult[]> {
  return (await checkEachFile(paths, options, checkFile)).map(({ result }) => result);
}

export async function verdictsOf(
  files: readonly string[],
  options: CheckFilesOptions = {},
): Promise<FileResult['verdict'][]> {
  return (await resultsOf(files, options)).map(({ verdict }) => verdict);
}
