import type { Checked, Criterion } from '../../criteria.ts';
import type { Paired, StreamResult } from '../../index.ts';
import type { FileFacts } from '../event-stream.ts';
import { FileFormatError, type FileLocation } from '../file-format-error.ts';
import { mentionUnusedFields, settleDoubts } from '../reading/doubts.ts';
import { mergeNotes } from '../reading/notes.ts';
import type { EventTimes } from '../values/event-times.ts';
import type { EvidenceCounter } from './evidence.ts';
import type { CheckSettings } from './options.ts';
import { type CheckedHistory, findViolation, type HistorySource } from './result.ts';

/** If a history averages less time per operation, its times are probably not nanoseconds. */
const MIN_OPERATION_NS = 1_000;

type ReadFile = FileFacts & { readonly times: EventTimes };

/** Where a history comes from: files that are in memory, or a stream that keeps nothing. */
export interface Source {
  /** What is known about the files. For a stream, this grows during `check`. */
  listFiles(): readonly [ReadFile, ...ReadFile[]];
  /** Reads what is left, and checks it. Call this only once. */
  check(): Promise<SourceCheck>;
  /** The same files with another `fields` option. Null if they can be read only once. */
  readonly reread: ((fields: string) => Promise<Source>) | null;
}

/** The check of a history as it was read. The reader may have guessed wrong. */
export interface SourceCheck extends Omit<Checked, 'result'> {
  readonly result: Checked['result'] | StreamResult;
  readonly criterion: Criterion;
  readonly history: Paired | null;
  /** The time of the last call. Null if the history has no times. */
  readonly lastNs: number | null;
  readonly readMs: number;
  locate(event: number): FileLocation;
  countEvidence(): EvidenceCounter;
}

/**
 * The way from every source to its verdict. `valid` becomes `inconclusive` if no operation was
 * answered or all events have the same time, because the history then proves nothing.
 *
 * @throws FileFormatError if the files are malformed or do not fit together, an operation does not
 *   fit the model, or the verdict depends on a guess, such as whether `id` is the key
 */
export async function checkSource(
  source: Source,
  { fields }: CheckSettings,
): Promise<HistorySource & CheckedHistory> {
  const checked = await source.check().catch((error) => Promise.reject(addHints(error, source)));
  const { result, history, criterion, lastNs, readMs, remarks = [], anomalyLines = [] } = checked;
  const { verdict, operations } = result;
  const files = source.listFiles();
  const [{ file, format }] = files;
  const { reread } = source;
  const doubted = await settleDoubts({
    file,
    verdict,
    operations,
    fields,
    doubts: files.flatMap(({ doubts }) => doubts),
    recheck: reread && (async (other) => (await (await reread(other)).check()).result.verdict),
  });
  const notes = mergeNotes(files.map((one) => one.notes));
  const counter = checked.countEvidence();
  const evidence = counter.finish(criterion.needsRealTime(result));
  const provesNothing = evidence.answers === 0 || evidence.order === 'one time';
  const violation = findViolation(result);
  return {
    file,
    verdict: verdict === 'valid' && provesNothing ? 'inconclusive' : verdict,
    result,
    history,
    format,
    truncated: files.some(({ truncated }) => truncated),
    independent: files.some(({ independent }) => independent),
    skipped: files.reduce((sum, { skipped }) => sum + skipped, 0),
    timeUnit: describeTimeUnit(files, checked),
    notes: { ...notes, remarks: [...remarks, ...notes.remarks, ...doubted] },
    evidence,
    readMs,
    ...(violation && locateCall(files, checked, violation.violatingOperation)),
    details: {
      hasTimes: lastNs !== null,
      readsAppendedStrings: counter.readsAppendedStrings(violation),
      anomalyLines,
    },
  };
}

function addHints(error: unknown, source: Source): unknown {
  if (!(error instanceof FileFormatError)) return error;
  const files = source.listFiles();
  const { unused } = mergeNotes(files.map(({ notes }) => notes));
  return mentionUnusedFields(
    error,
    unused,
    files.flatMap(({ doubts }) => doubts),
  );
}

function locateCall(files: readonly ReadFile[], { locate }: SourceCheck, id: number) {
  const { file, line } = locate(id);
  return {
    ...(files.length > 1 && { calledAt: `${file}:${line}` }),
    ...((files[0]?.format === 'log' || line !== id + 1) && { calledInLine: line }),
  };
}

/**
 * Returns the time unit that the user should verify: any that the reader guessed, or the default
 * if there is a violation and the test seems impossibly short, such as 1,000 operations in 5,000 ns.
 */
function describeTimeUnit(
  files: readonly ReadFile[],
  { result, lastNs }: SourceCheck,
): string | null {
  const detected = files.find(({ times }) => times.detected !== null)?.times.detected ?? null;
  if (detected !== null || result.verdict !== 'violation' || lastNs === null) return detected;
  const isShort = lastNs < MIN_OPERATION_NS * result.operations;
  const isSinceStart = files.every(({ times }) => (times.origin ?? 0n) === 0n);
  return isShort && isSinceStart ? 'nanoseconds since the start of the test' : null;
}
