import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { STANDARD_INPUT, withFile } from '../../../checker/formats/bytes/standard-input.ts';
import { refuseMissing } from '../../../checker/formats/event-stream.ts';
import { FileFormatError, locateErrors } from '../../../checker/formats/file-format-error.ts';
import { type FilePart, readPart } from '../../../checker/formats/file-part.ts';
import { mergeFiles } from '../../../checker/formats/merge-files.ts';
import { settleDoubts, withUnused } from '../../../checker/formats/reading/doubts.ts';
import { mergeNotes, type ReadingNotes } from '../../../checker/formats/reading/notes.ts';
import type { FormatName } from '../../../checker/formats/records/format.ts';
import type { Paired } from '../../../checker/history/pairing.ts';
import type { CheckResult, StreamResult } from '../../../checker/index.ts';
import { isOfTransactions } from '../../../checker/transactions/result.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import type { Verdict, VerdictFile } from '../../run/records/results.ts';
import { checkHistory } from './check-history.ts';
import { type Evidence, findEvidence } from './evidence.ts';
import { findHistory } from './files/find-history.ts';
import { olderLogs } from './files/rotated.ts';
import { hasModelOptions, type ModelOptions, modelFor } from './model-for.ts';
import { streamFile } from './stream-file.ts';
import { timeUnitOf } from './time-unit.ts';

const SORTED =
  'its events are not in the order of their times, as in joined files, so only the times count';
const SORTED_LOCALLY = `${SORTED}; dates without a time zone also fall when daylight saving time ends and the clock goes back: write them in UTC`;

export interface CheckFileOptions extends ModelOptions {
  readonly format?: FormatName;
  /** Where a log has the fields of events: `f=op,value=args.new`. */
  readonly fields?: string;
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
  readonly allowTruncated: boolean;
  /** Whether values are `[key value]` tuples; default: detected. */
  readonly independent?: boolean;
  /** Whether to check the file while it is read, without keeping all of it in memory. */
  readonly stream: boolean;
  /** Is called before each piece of a file is parsed, and may throw. */
  readonly beforeParse?: (file: string, bytes: number) => void;
}

/** The result for a history that could be read. */
export interface Checked {
  readonly result: CheckResult | StreamResult;
  /** Null if it was not kept. */
  readonly history: Paired | null;
  readonly format: FormatName;
  /** Whether an incomplete last line was ignored. */
  readonly truncated: boolean;
  /** Whether values were `[key value]` tuples. */
  readonly independent: boolean;
  /** How many records of a log are no events. */
  readonly skipped: number;
  /** The unit of the times, if it has to be shown: `milliseconds since 1970`. */
  readonly timeUnit: string | null;
  /** What was guessed or left out. */
  readonly notes: ReadingNotes;
  readonly evidence: Evidence;
  /** The time to read the file. `result` has the time to check it. */
  readonly readMs: number;
  /** Where the operation of a violation was called, `FILE:LINE`, if the history has several files. */
  readonly calledAt?: string;
  /** The line with this operation, if events have no lines of their own. */
  readonly calledInLine?: number;
}

/** The result for any file. */
export type FileResult = {
  readonly file: string;
  /** All files of the history, if it has several. */
  readonly files?: readonly string[];
  /** Why several files are one history, or why this one is one alone. */
  readonly reading?: string;
} & (
  | /** The folder of a splitbrain run. */
  { readonly verdict: Verdict; readonly run: VerdictFile }
  | ({ readonly verdict: CheckResult['verdict'] } & Checked)
  /** `refused`: the file is wrong. `error`: the checker failed. */
  | { readonly verdict: 'refused' | 'error'; readonly problem: string }
);

/**
 * Reads and checks one file, or the history in a run's folder. For a folder of a splitbrain run, all of its
 * records count, as at the end of the run.
 *
 * @throws FileFormatError if the file or its history is malformed
 * @throws UsageError if there is no such model, or no history in the folder
 */
export async function checkFile(path: string, options: CheckFileOptions): Promise<FileResult> {
  if (!hasModelOptions(options) && isRun(path) && !options.stream) {
    // Loading this takes longer than checking a small history.
    const { checkRun } = await import('./check-run.ts');
    return checkRun(path);
  }
  const [file] = findHistory(path);
  if (options.stream)
    return withVerdict(file, await streamFile(file, modelFor(file, options), options));
  const part = await readPart(file, options).catch((error: unknown) => {
    throw withOlderLogs(error, file);
  });
  const result = withVerdict(file, await checkParts([part], options));
  if (!part.isSorted) return { ...result, reading: part.times.isLocal ? SORTED_LOCALLY : SORTED };
  const reading = result.verdict === 'violation' ? olderPartsOf(file) : null;
  return reading === null ? result : { ...result, reading };
}

/** Says how to read a log that began before it was rotated. */
function withOlderLogs(error: unknown, file: string): unknown {
  if (!(error instanceof FileFormatError) || !error.problem.includes('without a call'))
    return error;
  const beginning = olderPartsOf(file);
  if (beginning === null) return error;
  const problem = `${error.problem}; ${beginning}`;
  return new FileFormatError(error.file, error.line, problem, { cause: error });
}

/** Says how to check a rotated log with its older parts; null if it has none. */
function olderPartsOf(file: string): string | null {
  const [older, ...more] = file === STANDARD_INPUT ? [] : olderLogs(file);
  if (older === undefined) return null;
  const command = [older, ...more, file].reduce(withFile, 'npx splitbrain check');
  return `its beginning may be in ${older}: ${command}`;
}

/** Whether this is the folder of a splitbrain run with all its records. */
function isRun(path: string): boolean {
  return existsSync(join(path, RUN_FILES.observations));
}

/** A history is never valid without any answered operation, or if its clock never moved. */
export function withVerdict(file: string, checked: Checked): FileResult & Checked {
  const { verdict } = checked.result;
  const { answers, order } = checked.evidence;
  const provesNothing = verdict === 'valid' && (answers === 0 || order === 'one time');
  return { file, verdict: provesNothing ? 'inconclusive' : verdict, ...checked };
}

/**
 * Checks the history in one or several files.
 *
 * @throws FileFormatError if the files do not fit together, an operation does not fit the model, or the verdict
 *   depends on a field that is not used
 */
export async function checkParts(
  parts: readonly FilePart[],
  options: CheckFileOptions,
): Promise<Checked> {
  const [first, ...more] = parts;
  if (first === undefined) throw new Error('internal error: a history without files');
  const doubts = parts.flatMap((part) => part.doubts);
  const notes = mergeNotes(parts.map((part) => part.notes));
  const { history, placeOf, result } = await checkReading(parts, first, options).catch(
    (error: unknown) => {
      throw error instanceof FileFormatError ? withUnused(error, notes.unused, doubts) : error;
    },
  );
  const judge = async (fields: string) => {
    const again: FilePart[] = [];
    for (const part of parts) again.push(await part.readAgain(fields));
    return (await checkReading(again, again[0] ?? first, options)).result.verdict;
  };
  const { file } = first;
  const others = await settleDoubts({
    file,
    verdict: result.verdict,
    operations: result.operations,
    fields: options.fields,
    doubts,
    judge,
  });
  const needsOrder = !isOfTransactions(result) || result.consistency === 'strict-serializable';
  const { length } = history.table;
  const wrong = result.counterexample?.violatingOperation;
  const detected = parts.find(({ times }) => times.detected !== null)?.times.detected ?? null;
  // Times since 1970 were told apart from those since the start.
  const isSinceStart = history.clock === 'time' && parts.every(({ origin }) => origin === 0n);
  const lastNs = isSinceStart ? (history.table.callsAt[length - 1] ?? 0) : null;
  const place = wrong === undefined ? null : placeOf(wrong);
  return {
    ...{ result, history },
    format: first.format,
    truncated: parts.some(({ truncated }) => truncated),
    independent: parts.some(({ independent }) => independent),
    skipped: parts.reduce((sum, { skipped }) => sum + skipped, 0),
    timeUnit: timeUnitOf(detected, lastNs, result),
    notes: { ...notes, remarks: [...notes.remarks, ...others] },
    evidence: findEvidence(history, result.model, options, needsOrder),
    readMs: parts.reduce((sum, { readMs }) => sum + readMs, 0),
    ...(place !== null && more.length > 0 && { calledAt: `${place.file}:${place.line}` }),
    ...(place !== null &&
      (first.format === 'log' || place.line !== (wrong ?? 0) + 1) && { calledInLine: place.line }),
  };
}

async function checkReading(
  parts: readonly FilePart[],
  first: FilePart,
  options: CheckFileOptions,
) {
  refuseMissing(parts);
  const { history, placeOf } = parts.length === 1 ? first : mergeFiles(parts);
  const result = await locateErrors(placeOf, () => checkHistory(history, first.file, options));
  return { history, placeOf, result };
}

/** The result for a file that could not be checked. */
export function failureOf(file: string, error: unknown): FileResult {
  const isRefused = error instanceof FileFormatError || error instanceof UsageError;
  return { file, verdict: isRefused ? 'refused' : 'error', problem: messageOf(error) };
}
