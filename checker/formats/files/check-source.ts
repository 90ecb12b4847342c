import { isTransaction } from '../../core/history/steps.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import { DEFAULT_MODEL } from '../../criteria.ts';
import { findForeignAnswers, listUnchecked } from '../choice/answers.ts';
import { chooseReading } from '../choice/choose-reading.ts';
import { describeHistory } from '../choice/list-questions.ts';
import type { FileFacts } from '../event-stream.ts';
import { FileFormatError } from '../file-format-error.ts';
import { describeUnchecked, mergeNotes, type ReadingNotes } from '../reading/notes.ts';
import { formatFields, type Reading } from '../reading/reading.ts';
import type { CheckSettings } from './options.ts';
import { type CheckedHistory, findViolation, type HistorySource } from './result.ts';
import type { Source, SourceCheck, TimedFile } from './source.ts';

/** If a history averages less time per operation, its times are probably not nanoseconds. */
const MIN_OPERATION_NS = 1_000;

/**
 * The way from every source to its verdict. `valid` becomes `inconclusive` if no operation was
 * answered or all events have the same time, because the history then proves nothing.
 *
 * @throws FileFormatError if the files are malformed or do not fit together, an operation does not
 *   fit the model, or the verdict depends on a guess, such as whether `id` is the key
 */
export async function checkSource(
  given: Source,
  settings: CheckSettings,
): Promise<HistorySource & CheckedHistory> {
  const { model = DEFAULT_MODEL, timeLimitMs } = settings;
  const { source, checked, remarks: onOthers } = await chooseReading(given, model, timeLimitMs);
  const { result, history, criterion, lastNs, readMs, remarks = [], anomalyLines = [] } = checked;
  const { verdict } = result;
  const files = source.listFiles();
  const [{ file, format }] = given.listFiles();
  const violation = findViolation(result);
  if (verdict === 'violation') {
    refuseLostCalls(files);
    refuseOtherModel(files, source.reading, { ...settings, model });
  }
  const notes = collectNotes(files, source.reading, given.reading, model);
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
    notes: { ...notes, remarks: [...remarks, ...notes.remarks, ...onOthers] },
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

/** Returns the files' notes, with the entries that the reader added and the unchecked answers. */
export function collectNotes(
  files: readonly FileFacts[],
  reading: Reading,
  given: Reading,
  model: string | undefined,
): ReadingNotes {
  const notes = mergeNotes(files.map((file) => file.notes));
  const added = reading.entries
    .filter(
      (entry) => !given.entries.includes(entry) && !(entry.name === 'outcome' && entry.word === ''),
    )
    .map((entry) => formatFields([entry]));
  const unchecked = listUnchecked(describeHistory(files, reading, model));
  return {
    ...notes,
    fields: [...new Set([...notes.fields, ...added])],
    remarks: [...notes.remarks, ...describeUnchecked(unchecked)],
  };
}

/** An `info` that was skipped may be a write whose call is cut off, and explain the violation. */
function refuseLostCalls(files: readonly TimedFile[]): void {
  for (const { file, loneInfos, profile } of files) {
    for (const [f, line] of loneInfos) {
      const isNote = !isTransaction(f) && !profile.answered.has(f);
      if (KNOWN_OPERATIONS.get(f)?.isReadOnly ?? isNote) continue;
      const problem = `this ${f} has no call, and the history is a violation without it`;
      throw new FileFormatError(file, line, problem, { facts: { kind: 'no call' } });
    }
  }
}

/**
 * A store rarely gets the type of every answer wrong. More likely, its operations mean something
 * else.
 */
function refuseOtherModel(files: readonly TimedFile[], reading: Reading, settings: CheckSettings) {
  const { model, initialValue = null, initialValues } = settings;
  const types = findForeignAnswers(describeHistory(files, reading, model));
  if (types === undefined || initialValue !== null || initialValues !== undefined) return;
  const fix = 'if the history is of another workload, write a model: docs/write-a-model.md';
  const problem = `${types}, so the model ${model} may not fit; ${fix}`;
  throw new FileFormatError(files[0]?.file ?? '', null, problem, {
    facts: { kind: 'other model' },
  });
}

function locateCall(files: readonly TimedFile[], { locate }: SourceCheck, id: number) {
  const { file, line } = locate(id);
  return {
    ...(files.length > 1 && { calledAt: `${file}:${line}` }),
    ...((files[0]?.format === 'log' || line !== id + 1) && { calledInLine: line }),
  };
}

/**
 * Returns the time unit that the user should verify: any that the reader guessed, or the default
 * if there is a violation and the test seems impossibly short, such as 1,000 operations in 5,000
 * ns.
 */
function describeTimeUnit(
  files: readonly TimedFile[],
  { result, lastNs }: SourceCheck,
): string | null {
  const detected = files.find(({ times }) => times.detected !== null)?.times.detected ?? null;
  if (detected !== null || result.verdict !== 'violation' || lastNs === null) return detected;
  const isShort = lastNs < MIN_OPERATION_NS * result.operations;
  const isSinceStart = files.every(({ times }) => (times.origin ?? 0n) === 0n);
  return isShort && isSinceStart ? 'nanoseconds since the start of the test' : null;
}
