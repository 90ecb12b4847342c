import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check } from '../../check.ts';
import type { CheckVerdict } from '../../result.ts';
import type { HistoryFileOptions } from '../event-stream.ts';
import { parseOptions } from '../event-stream.ts';
import { type FilePart, readPart } from '../file-part.ts';

/** How a log was read, and its verdict. */
interface Read extends Pick<FilePart, 'format'> {
  readonly verdict: CheckVerdict;
  readonly skipped: number;
  readonly missing: readonly string[];
  readonly why: string | undefined;
}

/** Writes the lines to a temporary file, reads it, and checks the history. */
export async function read(
  lines: readonly string[],
  options: HistoryFileOptions = {},
  model = 'cas-register',
): Promise<Read> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-log-'));
  const file = join(folder, 'a.log');
  writeFileSync(file, lines.map((line) => `${line}\n`).join(''));
  try {
    const { history, format, skipped, missing } = await readPart(file, parseOptions(options));
    const { verdict, counterexample } = check(history, model);
    return { verdict, format, skipped, missing, why: counterexample?.explanation };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A stale read: a write completes, and then a read returns null. The events have no times. */
export const EVENTS: readonly Record<string, unknown>[] = [
  { process: 0, type: 'invoke', f: 'write', key: "it's", value: 'a, b' },
  { process: 0, type: 'ok', f: 'write', key: "it's", value: 'a, b' },
  { process: 1, type: 'invoke', f: 'read', key: "it's", value: null },
  { process: 1, type: 'ok', f: 'read', key: "it's", value: null },
];
export const JSONS: readonly string[] = EVENTS.map((event) => JSON.stringify(event));
export const PYTHON: readonly string[] = [
  `{'process': 0, 'type': 'invoke', 'f': 'write', 'key': "it's", 'value': 'a, b'}`,
  `{'process': 0, 'type': 'ok', 'f': 'write', 'key': "it's", 'value': 'a, b'}`,
  `{'process': 1, 'type': 'invoke', 'f': 'read', 'key': "it's", 'value': None}`,
  `{'process': 1, 'type': 'ok', 'f': 'read', 'key': "it's", 'value': None}`,
];
