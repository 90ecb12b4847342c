import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import type { PathResult } from './check-files.ts';
import { describeForPage, formatName } from './show.ts';

/** Beside the runs. A page has the name of its file, so a later check of the same file replaces it. */
const FOLDER = join('results', 'checks');
const MAX_NAME_LENGTH = 100;
/** The page of a longer history would take more memory than its check, and too long to open. */
const MAX_OPERATIONS = 1_000_000;

/**
 * Writes the page of a checked history. After a violation there is always one, if it can be written.
 *
 * @param file where the user wants it
 * @param command the command that checks the history again
 * @returns where it is; null if there is none
 * @throws UsageError if the user wants one that cannot be made
 * @throws HarnessError if it cannot be written where the user wants it
 */
export async function writePage(
  entry: PathResult,
  file: string | undefined,
  command: string,
): Promise<string | null> {
  const isRequested = file !== undefined;
  const page = await renderPage(entry, isRequested, command);
  if (page === null) return null;
  const path = file ?? join(FOLDER, `${choosePageName(entry.file)}.html`);
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, page);
    return path;
  } catch (error) {
    if (!isRequested) return null;
    throw new HarnessError(`cannot write ${path}: ${messageOf(error)}`);
  }
}

async function renderPage(
  entry: PathResult,
  isRequested: boolean,
  command: string,
): Promise<string | Buffer | null> {
  if (!isRequested && ('run' in entry || entry.verdict !== 'violation')) return null;
  if ('run' in entry) {
    // A run has a page of its own, with more than its history.
    const { writeReport } = await import('../../report/write.ts');
    return readFileSync(await writeReport(entry.file));
  }
  if (!('result' in entry)) return null;
  const { history, result } = entry;
  if (history === null || 'violation' in result) {
    if (!isRequested) return null;
    throw new UsageError('--report needs the whole history; leave out --stream');
  }
  if (history.table.length > MAX_OPERATIONS) {
    if (!isRequested) return null;
    throw new UsageError('--report shows at most 1,000,000 operations; check fewer keys at a time');
  }
  // Loading this takes longer than checking a small history.
  const { renderReport } = await import('../../report/history/render-report.ts');
  const remarks = describeForPage(entry);
  return renderReport(history, result, { name: formatName(entry), command, remarks });
}

/** `client-1/history.jsonl` is `client-1-history.jsonl`. */
function choosePageName(file: string): string {
  if (file === STANDARD_INPUT) return 'standard-input';
  const path = relative('', file);
  const name = path.startsWith('..') ? basename(path) : path.replaceAll(sep, '-');
  return name.replaceAll(/[^\w.-]+/g, '-').slice(-MAX_NAME_LENGTH);
}
