import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import type { HistoryEvent } from '../../index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { parseOptions } from '../event-stream.ts';
import { checkFile } from '../files/check-file.ts';
import { checkEachFile } from '../files/check-files.ts';
import type { CheckFilesOptions, FileResult } from '../index.ts';

/** A temporary folder. It exists while the tests of a file run that has called `useFolder`. */
export const folder: string = join(tmpdir(), `splitbrain-check-files-${randomUUID()}`);

/** Test files may share one instance of this module, so each must create and delete the folder. */
export function useFolder(): void {
  mkdirSync(folder, { recursive: true });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
}

/** A line of a file, as a logger writes it. */
export type Line = Omit<HistoryEvent, 'index' | 'time' | 'key'> & {
  readonly time?: number | string | undefined;
  readonly key?: string | undefined;
};

export function writeHistory(name: string, lines: readonly Line[]): string {
  const file = join(folder, name);
  mkdirSync(dirname(file), { recursive: true });
  // Write each time as a JSON number. Tests pass times above 2^53 as strings, to avoid rounding.
  const texts = lines.map((line) => JSON.stringify(line).replace(/"time":"(\d+)"/, '"time":$1'));
  writeFileSync(file, texts.map((text) => `${text}\n`).join(''));
  return file;
}

export function parseLines(text: string, changes: Partial<Line> = {}): Line[] {
  return historyOf(text).map(({ index: _, ...event }) => ({ ...event, ...changes }));
}

export async function getResults(
  paths: readonly string[],
  options: CheckFilesOptions = {},
): Promise<FileResult[]> {
  return (await checkEachFile(paths, parseOptions(options), checkFile)).map(({ result }) => result);
}

export async function getVerdicts(
  files: readonly string[],
  options: CheckFilesOptions = {},
): Promise<FileResult['verdict'][]> {
  return (await getResults(files, options)).map(({ verdict }) => verdict);
}
