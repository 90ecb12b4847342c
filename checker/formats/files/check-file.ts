import { checkGuarantee } from '../../guarantees/check-guarantee.ts';
import { isOfGuarantee } from '../../guarantees/result.ts';
import { areSteps, isTransaction } from '../../history/steps.ts';
import type { CheckResult, Paired } from '../../index.ts';
import { isForSingleOperations, RULES } from '../../transactions/consistency.ts';
import { isOfTransactions } from '../../transactions/result.ts';
import { checkWithWorkers } from '../../workers/check-with-workers.ts';
import { appendArgument, STANDARD_INPUT } from '../bytes/standard-input.ts';
import { EventStream, refuseMissingFields } from '../event-stream.ts';
import {
  CHECK_COMMAND,
  extendError,
  FileFormatError,
  hasKind,
  locateErrors,
} from '../file-format-error.ts';
import { type FilePart, readPart } from '../file-part.ts';
import { mentionUnusedFields, settleDoubts } from '../reading/doubts.ts';
import { mergeNotes } from '../reading/notes.ts';
import { EvidenceCounter } from './evidence.ts';
import { findHistory, findOlderLogs } from './find-history.ts';
import { mergeFiles } from './merge-files.ts';
import {
  ArgumentError,
  type CheckSettings,
  chooseConsistency,
  chooseGuarantee,
  chooseModel,
  RW_REGISTER,
} from './options.ts';
import { describeTimeUnit, type FileResult, type FirstCheck, toFailure } from './result.ts';

const UNSORTED =
  'its events are not in the order of their times, as in joined files, so only the times count';
const UNSORTED_LOCAL_TIMES = `${UNSORTED}; dates without a time zone also fall when daylight saving time ends and the clock goes back: write them in UTC`;
const LATENESS_NEEDS_MODEL = '--max-lateness applies only to linearizability; leave it out';
/**
 * How many operations to examine when deciding whether a history has transactions. One is not
 * enough, because a test may begin with plain setup operations.
 */
const MAX_SEARCHED_OPERATIONS = 100;

/**
 * Reads and checks one file, or the history file in a folder. Never throws: an error becomes the
 * verdict `refused` or `error`.
 */
export async function checkFile(path: string, settings: CheckSettings): Promise<FileResult> {
  try {
    const [file] = findHistory(path);
    if (!settings.stream) return await checkWholeFile(file, settings);
    const { streamFile } = await import('./stream-file.ts');
    return await decideVerdict(file, await streamFile(file, settings), settings.fields);
  } catch (error) {
    return toFailure(path, error);
  }
}

async function checkWholeFile(file: string, settings: CheckSettings): Promise<FileResult> {
  const part = await readPart(file, settings).catch(async (error: unknown) => {
    if (!(error instanceof FileFormatError && hasKind(error, 'invalid event'))) throw error;
    const hint = suggestOlderLogs(file);
    if (hint === null || !(await lacksCall(file, error.line ?? 0, settings))) throw error;
    throw extendError(error, `; ${hint}`);
  });
  const result = await checkParts([part], settings);
  if (!part.isSorted) {
    return { ...result, reading: part.times.isLocal ? UNSORTED_LOCAL_TIMES : UNSORTED };
  }
  const reading = result.verdict === 'violation' ? suggestOlderLogs(file) : null;
  return reading === null ? result : { ...result, reading };
}

/**
 * Returns a message that tells the user how to check `ops.log` together with its older files, such
 * as `ops.log.1`. Returns null if there are none.
 */
function suggestOlderLogs(file: string): string | null {
  const [oldest, ...others] = file === STANDARD_INPUT ? [] : findOlderLogs(file);
  if (oldest === undefined) return null;
  const command = [oldest, ...others, file].reduce(appendArgument, CHECK_COMMAND);
  return `its beginning may be in ${oldest}: ${command}`;
}

/** Whether the file has a completion without a matching call, in the lines up to `lastLine`. */
async function lacksCall(file: string, lastLine: number, settings: CheckSettings) {
  const stream = new EventStream(file, settings);
  const busyProcesses = new Set<number | string>();
  let position = 0;
  for await (const events of stream.batches()) {
    for (const { process, type } of events) {
      const line = stream.lineOf(position++);
      if (type === 'invoke') busyProcesses.add(process);
      else if (process !== 'nemesis' && !busyProcesses.delete(process)) return true;
      if (line >= lastLine) return false;
    }
  }
  return false;
}

/**
 * Checks a history whose files are already in memory.
 *
 * @throws FileFormatError if the files do not fit together, an operation does not fit the model,
 *   or the verdict depends on an unused field
 */
export async function checkParts(
  parts: readonly FilePart[],
  settings: CheckSettings,
): Promise<FileResult> {
  const [first] = parts;
  if (first === undefined) throw new Error('internal error: a history without files');
  const doubts = parts.flatMap((part) => part.doubts);
  const notes = mergeNotes(parts.map((part) => part.notes));
  const mergeAndCheck = async (files: readonly FilePart[]) => {
    refuseMissingFields(files);
    if (first.format === 'steps' && settings.initialValue !== undefined)
      throw new ArgumentError(
        '--initial-value: in this format, every key starts as 0. Leave it out',
      );
    const { history, locate } = files.length === 1 ? (files[0] ?? first) : mergeFiles(files);
    const checked = await locateErrors(locate, () => checkHistory(history, first.file, settings));
    return { history, locate, ...checked };
  };
  const {
    history,
    locate,
    result,
    anomalyLines,
    remarks = [],
  } = await mergeAndCheck(parts).catch((error: unknown) => {
    throw error instanceof FileFormatError
      ? mentionUnusedFields(error, notes.unused, doubts)
      : error;
  });
  const recheck = async (fields: string) => {
    const reread: FilePart[] = [];
    for (const part of parts) reread.push(await part.readAgain(fields));
    return (await mergeAndCheck(reread)).result.verdict;
  };
  const counter = new EvidenceCounter(result.model, settings);
  const needsOrder = !isOfTransactions(result) || RULES[result.consistency].order === 'real time';
  for (const operation of history.table) counter.add(operation);
  const evidence = counter.finish(needsOrder && !isOfGuarantee(result));
  const detected = parts.find(({ times }) => times.detected !== null)?.times.detected ?? null;
  const hasTimes = history.clock === 'time';
  const isSinceStart = hasTimes && parts.every(({ origin }) => origin === 0n);
  const lastNs = isSinceStart ? (history.table.callsAt[history.table.length - 1] ?? 0) : null;
  const violation = result.counterexample;
  const firstCheck: FirstCheck = {
    result,
    history,
    format: first.format,
    truncated: parts.some(({ truncated }) => truncated),
    independent: parts.some(({ independent }) => independent),
    skipped: parts.reduce((sum, { skipped }) => sum + skipped, 0),
    timeUnit: describeTimeUnit(detected, lastNs, result),
    notes: { ...notes, remarks: [...remarks, ...notes.remarks] },
    evidence,
    readMs: parts.reduce((sum, { readMs }) => sum + readMs, 0),
    ...(violation && locateCall(parts, locate, violation.violatingOperation)),
    details: {
      hasTimes,
      readsAppendedStrings: counter.readsAppendedStrings(violation),
      anomalyLines,
    },
    doubts,
    recheck,
  };
  return decideVerdict(first.file, firstCheck, settings.fields);
}

function locateCall(parts: readonly FilePart[], locate: FilePart['locate'], id: number) {
  const { file, line } = locate(id);
  return {
    ...(parts.length > 1 && { calledAt: `${file}:${line}` }),
    ...((parts[0]?.format === 'log' || line !== id + 1) && { calledInLine: line }),
  };
}

/** Checks a history as transactions if it has any, and against its model otherwise. */
async function checkHistory(
  history: Paired,
  file: string,
  settings: CheckSettings,
): Promise<{ result: CheckResult; anomalyLines: readonly string[]; remarks?: readonly string[] }> {
  const { model, consistency, timeLimitMs, memoryLimitBytes, maxLatenessMs } = settings;
  const isRequested = consistency !== undefined || model === RW_REGISTER;
  const isPossible = model === undefined || model === 'list-append';
  const isRecorded = model === undefined && isForSingleOperations(settings.findConsistency?.(file));
  if (isRequested || isRecorded || (isPossible && hasTransactions(history))) {
    if (maxLatenessMs !== undefined) throw new ArgumentError(LATENESS_NEEDS_MODEL);
    const { analyzeTransactions } = await import('../../transactions/check-transactions.ts');
    const level = chooseConsistency(file, settings);
    return analyzeTransactions(history, { ...settings, consistency: level });
  }
  const guarantee = chooseGuarantee(file, settings);
  if (guarantee !== undefined) {
    if (maxLatenessMs !== undefined) throw new ArgumentError(LATENESS_NEEDS_MODEL);
    return { ...checkGuarantee(history, guarantee, settings.initialValue), anomalyLines: [] };
  }
  if (maxLatenessMs !== undefined && history.clock !== 'time')
    throw new ArgumentError(`--max-lateness needs times, and ${file} has none`);
  const result = await checkWithWorkers(history, await chooseModel(file, settings), {
    ...(maxLatenessMs !== undefined && { maxLatenessMs }),
    ...(timeLimitMs !== undefined && { timeLimitMs }),
    ...(memoryLimitBytes !== undefined && { memoryLimitBytes }),
    stopAtViolation: false,
  });
  return { result, anomalyLines: [] };
}

function hasTransactions({ table }: Paired): boolean {
  const length = Math.min(MAX_SEARCHED_OPERATIONS, table.length);
  const operations = Array.from({ length }, (_, row) => table.at(row));
  // Jepsen's long-fork test names its transactions `read` and `write`, so look at the values too.
  const allHaveSteps = length > 0 && operations.every(({ input }) => areSteps(input));
  return allHaveSteps || operations.some(({ f }) => isTransaction(f));
}

/**
 * Returns the result to show to the user. `valid` becomes `inconclusive` if no operation was
 * answered or all events have the same time, because the history then proves nothing.
 *
 * @throws FileFormatError if the verdict depends on a guess, such as whether `id` is the key
 */
async function decideVerdict(
  file: string,
  { doubts, recheck, ...checked }: FirstCheck,
  fields: string | undefined,
): Promise<FileResult> {
  const { result, notes, evidence } = checked;
  const { verdict, operations } = result;
  const remarks = await settleDoubts({ file, verdict, operations, fields, doubts, recheck });
  const provesNothing = evidence.answers === 0 || evidence.order === 'one time';
  return {
    file,
    verdict: verdict === 'valid' && provesNothing ? 'inconclusive' : verdict,
    ...checked,
    notes: { ...notes, remarks: [...notes.remarks, ...remarks] },
  };
}
