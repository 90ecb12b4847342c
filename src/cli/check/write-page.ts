import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import type { Model } from '../../../checker/index.ts';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import { requireRoomForPage } from '../../base/page-file.ts';
import type { Diagnosis } from '../../run/findings/diagnosis.ts';
import type { PathResult } from './path-result.ts';
import { describeForPage, formatName } from './show.ts';

/** The default folder for pages. */
const FOLDER = join('results', 'checks');
const MAX_NAME_LENGTH = 100;
/**
 * The page of a longer history would need more memory than the check, and would load too slowly.
 */
const MAX_OPERATIONS = 1_000_000;
/** A page that nobody asked for must not take longer than the check. */
const MAX_UNREQUESTED = 20_000;

/** The diagnosis of a result, and its page. */
export interface PreparedPage {
  readonly diagnosis: Diagnosis | null;
  /** Null if no page is needed. */
  renderPage(): string | null | Promise<string>;
}

/**
 * Writes the HTML page of a result. Without `file`, write errors are ignored.
 *
 * @param file the path that the user asked for
 * @returns the path of the page, or null if none was written
 * @throws UsageError if a requested page would replace a file of another kind
 * @throws HarnessError if a requested page cannot be written
 */
export async function writePage(
  entry: PathResult,
  prepared: PreparedPage | null,
  file: string | undefined,
): Promise<string | null> {
  const isRequested = file !== undefined;
  const page = (await prepared?.renderPage()) ?? null;
  if (page === null) return null;
  const path = file ?? choosePagePath(entry);
  try {
    requireRoomForPage(path, 'Move it away.');
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, page + (formatMark(entry) ?? ''));
    return path;
  } catch (error) {
    if (!isRequested) return null;
    if (error instanceof UsageError) throw error;
    throw new HarnessError(`cannot write ${path}: ${messageOf(error)}`);
  }
}

/**
 * Unless a page is requested, only a violation or an unexplained answer gets one.
 *
 * @param command the command that repeats the check
 * @param model a custom model, which may word its operations and states
 * @returns null if the result has neither a page nor a diagnosis
 * @throws UsageError if a requested page is impossible for this history
 */
export async function preparePage(
  entry: PathResult,
  isRequested: boolean,
  command: string,
  model?: Model,
): Promise<PreparedPage | null> {
  const isStuck = 'result' in entry && 'unexplained' in entry.result;
  if (!isRequested && entry.verdict !== 'violation' && !isStuck) return null;
  if ('run' in entry) {
    const { diagnoseFolder, renderFolder } = await import('../../report/write.ts');
    // The page in the run's folder shows the same, unless the history was checked in another way.
    const isNeeded = isRequested || entry.chosenCheck !== undefined;
    return {
      diagnosis: await diagnoseFolder(entry.file, entry.run),
      renderPage: () => (isNeeded ? renderFolder(entry.file, entry.run) : null),
    };
  }
  if (!('result' in entry)) return null;
  const { history, result } = entry;
  if (history === null || 'violation' in result) return null;
  if (history.table.length > MAX_OPERATIONS) {
    if (!isRequested) return null;
    throw new UsageError('a page shows at most 1,000,000 operations; check fewer keys at a time');
  }
  // Loading the renderer takes longer than checking a small history.
  const { prepareHistory } = await import('../../report/history-report.ts');
  const remarks = describeForPage(entry);
  const options = {
    name: formatName(entry),
    command,
    remarks,
    wrongEvent: entry.watches?.wrong,
    ...(model && { model }),
  };
  return prepareHistory(history, result, options, isRequested ? MAX_OPERATIONS : MAX_UNREQUESTED);
}

/**
 * Where a page is written if the user names no file. It replaces only the page of the same files.
 * If another history has the name, it gets a number: `history.jsonl-2.html`.
 */
export function choosePagePath(entry: PathResult): string {
  const start = join(FOLDER, choosePageName(entry.file));
  const mark = formatMark(entry);
  for (let copy = 1; ; copy++) {
    const path = copy === 1 ? `${start}.html` : `${start}-${copy}.html`;
    if (!existsSync(path) || (mark !== null && endsWith(path, mark))) return path;
  }
}

/**
 * The last line of a page, which identifies the files of its history without showing their paths.
 * Null for a pipe, because that has another history each time.
 */
function formatMark({ file, files = [file] }: PathResult): string | null {
  const isStored = (path: string) => {
    const stats = path === STANDARD_INPUT ? undefined : statSync(path, { throwIfNoEntry: false });
    return stats !== undefined && (stats.isFile() || stats.isDirectory());
  };
  if (!files.every(isStored)) return null;
  const paths = files.map((path) => relative('', realpathSync(path))).sort();
  return `<!-- history ${createHash('sha256').update(paths.join('\0')).digest('hex')} -->\n`;
}

function endsWith(path: string, mark: string): boolean {
  try {
    return readFileSync(path, 'latin1').endsWith(mark);
  } catch {
    return false;
  }
}

/** Flattens a path into a file name: `client-1/history.jsonl` becomes `client-1-history.jsonl`. */
function choosePageName(file: string): string {
  if (file === STANDARD_INPUT) return 'standard-input';
  const path = relative('', file);
  const name = path.startsWith('..') ? basename(path) : path.replaceAll(sep, '-');
  return name.replaceAll(/[^\w.-]+/g, '-').slice(-MAX_NAME_LENGTH);
}
