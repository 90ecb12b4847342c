import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { isOfTransactions } from '../../../checker/transactions/result.ts';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import type { FileResult } from './check-file.ts';
import { detailsOf, nameOf } from './show.ts';
import { describeEvidence, describeReading, describeWeakness } from './show-notes.ts';

/** Beside the runs. A page has the name of its file, so a later check of the same file replaces it. */
const FOLDER = join('results', 'checks');
const NAME_LENGTH = 100;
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
  one: FileResult,
  file: string | undefined,
  command: string,
): Promise<string | null> {
  const isWanted = file !== undefined;
  const page = await pageFor(one, isWanted, command);
  if (page === null) return null;
  const path = file ?? join(FOLDER, `${pageName(one.file)}.html`);
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, page);
    return path;
  } catch (error) {
    if (!isWanted) return null;
    throw new HarnessError(`cannot write ${path}: ${messageOf(error)}`);
  }
}

async function pageFor(
  one: FileResult,
  isWanted: boolean,
  command: string,
): Promise<string | Buffer | null> {
  if (!isWanted && ('run' in one || one.verdict !== 'violation')) return null;
  if ('run' in one) {
    // A run has a page of its own, with more than its history.
    const { writeReport } = await import('../../report/write.ts');
    return readFileSync(await writeReport(one.file));
  }
  if (!('result' in one)) return null;
  const { history, result } = one;
  if (history === null || 'violation' in result) {
    if (!isWanted) return null;
    throw new UsageError('--report needs the whole history; leave out --stream');
  }
  if (history.table.length > MAX_OPERATIONS) {
    if (!isWanted) return null;
    throw new UsageError('--report shows at most 1,000,000 operations; check fewer keys at a time');
  }
  // Loading this takes longer than checking a small history.
  const { renderReport } = await import('../../report/history/render-report.ts');
  // The page explains an anomaly itself.
  const details = isOfTransactions(result)
    ? [...describeWeakness(one), ...describeReading(one)]
    : detailsOf(one);
  const remarks = [...describeEvidence(one), ...details, one.reading ?? ''].map((line) =>
    line.trim(),
  );
  const isSaid = (line: string) => line === '' || line === result.counterexample?.explanation;
  return renderReport(history, result, {
    name: nameOf(one),
    command,
    remarks: remarks.filter((line) => !isSaid(line)),
  });
}

/** `client-1/history.jsonl` is `client-1-history.jsonl`. */
function pageName(file: string): string {
  if (file === STANDARD_INPUT) return 'standard-input';
  const path = relative('', file);
  const name = path.startsWith('..') ? basename(path) : path.replaceAll(sep, '-');
  return name.replaceAll(/[^\w.-]+/g, '-').slice(-NAME_LENGTH);
}
