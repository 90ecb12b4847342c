import { checkFile } from '../../../checker/formats/files/check-file.ts';
import type { CheckSettings } from '../../../checker/formats/files/options.ts';
import { describeWorkload } from '../../../workloads/own/own.ts';
import { UsageError } from '../../base/errors.ts';
import { mentionStoredViolation } from '../../run/migration/stored-violation.ts';
import { formatModelCommand, readRunFile, readVerdictFile } from '../../run/records/folder.ts';
import { hashHistory } from '../../run/records/own-records.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { readRecords } from '../../run/records/run-records.ts';
import type { HistoryCheckOptions } from '../../run/verdict/check-history.ts';
import { conclude } from '../../run/verdict/conclude.ts';
import { findBundledStore } from '../../systems/index.ts';
import type { PathResult } from './path-result.ts';

const NOT_STREAMED = 'a run is judged as a whole, so --stream has no effect';

/**
 * Judges the folder of a splitbrain run by all of its records, as the run itself did. Flags such as
 * `--model` choose only how its history is checked.
 *
 * @throws UsageError if the folder is damaged, or only the user's own model can judge it
 */
export async function checkRun(folder: string, settings: CheckSettings): Promise<PathResult> {
  const { format, reading, independent, stream, ...options } = settings;
  const source = { file: folder, ...(stream === true && { reading: NOT_STREAMED }) };
  if (!choosesCheck(options)) {
    const run = await judgeAsRecorded(folder, options);
    return { ...source, verdict: run.verdict, run };
  }
  const records = await readRecords(folder, findBundledStore);
  const { model, config } = records.run;
  // The workload knows the total of its accounts, and the history does not.
  const initialValue = describeWorkload(config.workload).guarantee?.initialValue;
  const needsTotal = initialValue !== undefined && (options.model ?? model) === model;
  const chosenCheck = await checkFile(folder, {
    ...(needsTotal && { initialValue }),
    ...options,
    allowTruncated: true,
  });
  if (!('result' in chosenCheck)) return chosenCheck;
  const { result } = chosenCheck;
  if ('violation' in result) throw new Error('internal error: the history of a run was streamed');
  const run = conclude(records, { checked: result });
  return { ...source, verdict: run.verdict, run, chosenCheck };
}

/** Whether the flags ask for another check of the history than the run has made. */
function choosesCheck(settings: CheckSettings): boolean {
  const { model, consistency, initialValue, isInitialUnknown, initialValues } = settings;
  const chosen = [model, consistency, initialValue, isInitialUnknown, initialValues];
  return [...chosen, settings.maxLatenessMs].some((option) => option !== undefined);
}

async function judgeAsRecorded(folder: string, limits: HistoryCheckOptions): Promise<VerdictFile> {
  const { operations } = readRunFile(folder);
  if (operations !== undefined && operations.guarantee === undefined) return recallVerdict(folder);
  const run = conclude(await readRecords(folder, findBundledStore), limits);
  return { ...run, sentence: mentionStoredViolation(run, readStoredVerdict(folder)) };
}

/**
 * A run of the user's own operations has its model only as code, which must not run unasked. What
 * that model found counts as long as the history is the same.
 *
 * @throws UsageError if the model has not judged this history
 */
function recallVerdict(folder: string): VerdictFile {
  const stored = readStoredVerdict(folder);
  const check = formatModelCommand('check', folder);
  if (stored?.historyDigest === hashHistory(folder)) {
    const origin = `This is what the run's own model found. To check the history again, run: ${check}`;
    return { ...stored, sentence: `${stored.sentence.replace(/\.$/, '')}. ${origin}` };
  }
  const [problem, command] =
    stored === null
      ? ['the run has no verdict yet', formatModelCommand('report', folder)]
      : ['the history has changed since its verdict', check];
  throw new UsageError(
    `${problem}, and only your own model can judge it. If you trust the run's copy of the module, run: ${command}`,
  );
}

/** Returns null if `verdict.json` is missing or corrupted. The records are enough for a verdict. */
function readStoredVerdict(folder: string): VerdictFile | null {
  try {
    return readVerdictFile(folder);
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
