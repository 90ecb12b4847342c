import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseOptions } from '../../../checker/formats/event-stream.ts';
import { checkFile } from '../../../checker/formats/files/check-file.ts';
import type { CheckFilesOptions } from '../../../checker/formats/index.ts';
import { folder } from '../../../checker/formats/testing/history-files.ts';
import { formatResult, toJson } from '../check/show.ts';

export type Row = Record<string, unknown>;

export const jsonl = (rows: readonly Row[]): string =>
  rows.map((row) => `${JSON.stringify(row)}\n`).join('');

export function tsv(rows: readonly Row[]): string {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  const cell = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
  const lines = rows.map((row) => names.map((name) => cell(row[name] ?? '')).join('\t'));
  return [names.join('\t'), ...lines, ''].join('\n');
}

/** Checks a file with this text, and returns what `splitbrain check` would print. */
export async function checkText(
  text: string,
  options: CheckFilesOptions = {},
): Promise<{ verdict: string; output: string; json: ReturnType<typeof toJson> }> {
  const file = join(folder, 'reading');
  writeFileSync(file, text);
  const result = await checkFile(file, parseOptions(options));
  return { verdict: result.verdict, output: formatResult(result).join('\n'), json: toJson(result) };
}
