import { ArgumentError } from '../../criteria.ts';
import type { CheckVerdict } from '../../result.ts';
import { refuseReadings } from '../choice/messages.ts';
import { parseOptions } from '../event-stream.ts';
import { hasKind } from '../file-format-error.ts';
import { DEFAULT_READING } from '../reading/reading.ts';
import { addWatches } from '../watches/add-watches.ts';
import { checkFile } from './check-file.ts';
import { checkSource } from './check-source.ts';
import { canReadAgain, expandPath } from './find-history.ts';
import type { FileGroup } from './group-files.ts';
import { keptFiles } from './kept-files.ts';
import {
  type CheckFilesOptions,
  type CheckSettings,
  findOwnModel,
  MODEL_NAMES,
} from './options.ts';
import { type FileResult, type HistorySource, toFailure } from './result.ts';

const WORST_FIRST: readonly CheckVerdict[] = ['violation', 'inconclusive', 'valid'];
const NOT_MERGED = 'checked alone, as --no-merge says';
const PIPED =
  'checked alone, because pipes can be read only once; --merge reads all files as one history';

/**
 * Checks history files and folders, and reaches the same verdicts as `splitbrain check`. Of a
 * splitbrain run, it checks only the history; the command also judges the run's other records.
 *
 * Files that belong together are checked as one history. Examples are the files of different
 * clients whose times overlap, and a rotated log such as `ops.log.1` and `ops.log`. A folder stands
 * for the history files in it.
 *
 * @returns one result for each history, in the order of `paths`. A malformed file does not throw:
 *   its verdict is `refused`, and the other histories are still checked.
 * @throws RangeError if `model` or `fields` is invalid, or if `stream` is set for files that must
 *   be merged
 */
export async function checkHistoryFiles(
  paths: readonly string[],
  options: CheckFilesOptions = {},
): Promise<FileResult[]> {
  const { model } = options;
  if (model !== undefined && !MODEL_NAMES.includes(model) && !(await findOwnModel(model))) {
    throw new ArgumentError(`there is no model '${model}'; choose from ${MODEL_NAMES.join(', ')}`);
  }
  const files = await checkEachFile(paths, parseOptions(options), checkFile);
  return [...new Set(files.map(({ result }) => result))];
}

/**
 * Like `checkHistoryFiles`, but returns one entry per file, not per history. Files that were merged
 * have the same result.
 *
 * @param checkAlone called for each path that is a history of its own
 */
export async function checkEachFile<Result extends HistorySource>(
  paths: readonly string[],
  settings: CheckSettings,
  checkAlone: (path: string, settings: CheckSettings) => Promise<Result>,
): Promise<{ readonly file: string; readonly result: Result | FileResult }[]> {
  const filesByPath = paths.map(expandPath);
  const files = filesByPath.flat();
  const results = new Map<string, Result | FileResult>();
  if (files.length > 1 && settings.merge !== false) {
    const { groupAll, groupFiles } = await import('./group-files.ts');
    const byPeriod = new Map<number, FileResult[]>();
    for await (const group of groupFiles(filesByPath, settings)) {
      const { period } = group;
      const result = await checkGroup(group, settings);
      for (const file of group.files) results.set(file, result);
      if (period !== undefined) byPeriod.set(period, [...(byPeriod.get(period) ?? []), result]);
    }
    for (const alone of byPeriod.values()) {
      const together = alone.flatMap((result) => result.files ?? result.file);
      const merged = await checkGroup(await groupAll(together, settings), settings);
      const refusal = refuseTwoGroupings(alone, merged, together, settings);
      if (refusal !== null) for (const file of together) results.set(file, refusal);
    }
  }
  for (const file of files) {
    if (results.has(file)) continue;
    const result = await checkAlone(file, settings);
    const reading = files.length === 1 ? null : explainAlone(file, settings);
    results.set(file, reading === null ? result : { ...result, reading });
  }
  return files.flatMap((file) => {
    const result = results.get(file);
    return result === undefined ? [] : { file, result };
  });
}

/**
 * Files with the same processes may be separate tests, or the hosts of one test.
 *
 * @returns null if both readings have the same verdict, or if the files cannot be read in both ways
 */
function refuseTwoGroupings(
  alone: readonly FileResult[],
  merged: FileResult,
  files: readonly string[],
  { reading = DEFAULT_READING }: CheckSettings,
): FileResult | null {
  if (alone.some((result) => 'problem' in result)) return null;
  const apart = WORST_FIRST.find((verdict) => alone.some((result) => result.verdict === verdict));
  if ('problem' in merged && !hasKind(merged.error, 'ambiguous')) return null;
  const together = 'problem' in merged ? 'inconclusive' : merged.verdict;
  if (apart === undefined || apart === together) return null;
  const describe = (verdict: CheckVerdict, claim: string, merge: boolean) => {
    return { verdict, claim, reading, isLikelier: false, grouping: { files, merge } };
  };
  const error = refuseReadings(merged.file, [
    describe(together, 'the files come from the hosts of one test', true),
    describe(apart, 'each file is a test of its own', false),
  ]);
  return { ...toFailure(merged.file, error), files };
}

function explainAlone(file: string, { merge }: CheckSettings): string | null {
  if (merge === false) return NOT_MERGED;
  return canReadAgain(file) ? null : PIPED;
}

async function checkGroup(
  { files, reading, parts }: FileGroup,
  settings: CheckSettings,
): Promise<FileResult> {
  const [file = ''] = files;
  const source = { reading, ...(files.length > 1 && { files }) };
  try {
    if ('error' in parts) throw parts.error;
    const checked = await checkSource(keptFiles(parts, settings), settings);
    return { ...(await addWatches(checked, parts, settings)), file, ...source };
  } catch (error) {
    return { ...toFailure(file, error), ...(files.length > 1 && source) };
  }
}
