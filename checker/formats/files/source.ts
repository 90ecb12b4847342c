import { type Checked, type Criterion, DEFAULT_MODEL } from '../../criteria.ts';
import type { Paired, StreamResult } from '../../index.ts';
import { appendArgument } from '../bytes/standard-input.ts';
import type { FileFacts } from '../event-stream.ts';
import { FileFormatError, type FileLocation } from '../file-format-error.ts';
import { type RevisedReading, reviseReading, startReading } from '../reading/answers/revise.ts';
import { type Judgment, mentionUnusedFields, settleDoubts } from '../reading/doubts.ts';
import { addRevision, mergeNotes } from '../reading/notes.ts';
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
  /** Whether the files have been read before `check`. */
  readonly isRead: boolean;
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
 * @param revised the revision that the files were read with, if the caller has made one
 * @throws FileFormatError if the files are malformed or do not fit together, an operation does not
 *   fit the model, or the verdict depends on a guess, such as whether `id` is the key
 */
export async function checkSource(
  given: Source,
  { fields, model = DEFAULT_MODEL }: CheckSettings,
  revised: RevisedReading = startReading(fields, model),
): Promise<HistorySource & CheckedHistory> {
  const { source, checked, reading } = await checkRevised(given, revised);
  const { result, history, criterion, lastNs, readMs, remarks = [], anomalyLines = [] } = checked;
  const { verdict, operations } = result;
  const files = source.listFiles();
  const [{ file, format }] = given.listFiles();
  const violation = findViolation(result);
  const { reread } = source;
  const doubted = await settleDoubts({
    file,
    verdict,
    operations,
    blamed: violation?.violatingOperation,
    fields: reading.fields,
    doubts: [...reading.doubts, ...files.flatMap(({ doubts }) => doubts)],
    recheck: reread && ((other) => judge(reread(other), startReading(other, reading.model))),
  });
  const notes = addRevision(mergeNotes(files.map((one) => one.notes)), reading);
  const counter = checked.countEvidence();
  const evidence = counter.finish(criterion.needsRealTime(result));
  const provesNothing = evidence.answers === 0 || evidence.order === 'one time';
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

/**
 * Checks a history as its contents say that it must be read. Those are known only when it has been
 * read once, which for a stream is after a first check.
 */
async function checkRevised(
  source: Source,
  earlier: RevisedReading,
): Promise<{ source: Source; checked: SourceCheck; reading: RevisedReading }> {
  const check = () => source.check().catch((error) => Promise.reject(addHints(error, source)));
  const early = source.isRead ? null : check();
  await early?.catch(() => {});
  const files = source.listFiles();
  const reading = reviseReading(files, earlier);
  const { fields } = reading;
  if (fields === undefined || fields === earlier.fields)
    return { source, checked: await (early ?? check()), reading };
  if (source.reread !== null) return checkRevised(await source.reread(fields), reading);
  if (!reading.corrects) {
    const stricter = {
      role: 'answer',
      claim: 'its flags are answers too',
      fields: reading.entries.join(','),
    };
    return {
      source,
      checked: await (early ?? check()),
      reading: { ...earlier, doubts: [stricter] },
    };
  }
  const problem = 'its flags or answers need another reading, but a pipe cannot be read again';
  const fix = `pass ${appendArgument('--fields', fields)}, or leave out --stream`;
  const facts = { kind: 'ambiguous', likelier: fields, assumed: [] } as const;
  throw new FileFormatError(files[0].file, null, `${problem}; ${fix}`, { facts });
}

async function judge(source: Promise<Source>, reading: RevisedReading): Promise<Judgment> {
  const { result } = (await checkRevised(await source, reading)).checked;
  return { verdict: result.verdict, blamed: findViolation(result)?.violatingOperation };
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
