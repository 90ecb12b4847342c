import { ArgumentError } from '../../criteria.ts';
import type { CheckVerdict } from '../../result.ts';
import { AMBIGUOUS, refuseReadings } from '../choice/messages.ts';
import { parseOptions } from '../event-stream.ts';
import { FileFormatError, hasKind } from '../file-format-error.ts';
import { DEFAULT_READING } from '../reading/reading.ts';
import { addWatches } from '../watches/add-watches.ts';
import { checkFile } from './check-file.ts';
import { checkSource } from './check-source.ts';
import { canReadAgain, expandPath } from './find-history.ts';
import type { FileGroup } from './group-files.ts';
import { keptFiles } from './kept-files.ts';
import { findKeyUse, isOnlyReading, writesFor } from './key-use.ts';
import {
  type CheckFilesOptions,
  type CheckSettings,
  findOwnModel,
  MODEL_NAMES,
} from './options.ts';
import { type FileResult, type HistorySource, toFailure } from './result.ts';

const WORST_FIRST: readonly CheckVerdict[] = ['violation', 'inconclusive', 'valid'];
const NOT_MERGED = 'checked alone, as --no-merge says';
const JOINED_READER =
  'read as one history, because a file only reads keys that another one writes; --no-merge checks each alone';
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
  if (files.length > 1 && settings.merge === undefined) await joinReaders(results, settings);
  return files.flatMap((file) => {
    const result = results.get(file);
    return result === undefined ? [] : { file, result };
  });
}

/**
 * A history that only reads is none of its own if other files write its keys. Replaces the results
 * of such files by that of their common history, or by a refusal if the verdicts differ.
 */
async function joinReaders(
  results: Map<string, HistorySource | FileResult>,
  settings: CheckSettings,
): Promise<void> {
  const checked = [...new Set(results.values())].flatMap((result) =>
    'history' in result && result.history ? { result, table: result.history.table } : [],
  );
  if (!checked.some(({ table }) => isOnlyReading(table))) return;
  const uses = checked.map(({ result, table }) => ({
    result,
    ...findKeyUse(table, result.format),
  }));
  const readers = uses.filter(({ written }) => written.size === 0);
  const joined = uses.filter((one) =>
    readers.includes(one)
      ? uses.some((writer) => writesFor(writer, one))
      : readers.some((reader) => writesFor(one, reader)),
  );
  if (joined.length === 0) return;
  const alone = joined.map(({ result }) => result);
  const listFiles = (result: HistorySource) =>
    [...results.keys()].filter((file) => results.get(file) === result);
  const files = alone.flatMap(listFiles);
  const { groupAll } = await import('./group-files.ts');
  const merged = files.every(canReadAgain)
    ? await checkGroup({ ...(await groupAll(files, settings)), reading: JOINED_READER }, settings)
    : null;
  if (merged !== null && (!('problem' in merged) || hasKind(merged.error, 'ambiguous'))) {
    const result = refuseTwoGroupings(alone, merged, files, settings) ?? merged;
    for (const file of files) results.set(file, result);
    return;
  }
  for (const reader of joined.filter((one) => readers.includes(one))) {
    const writers = joined.filter((one) => writesFor(one, reader));
    const written = writers.flatMap(({ result }) => listFiles(result));
    for (const file of listFiles(reader.result))
      results.set(file, toFailure(file, refuseLoneReader(file, written, reader.result.verdict)));
  }
}

/** For files that cannot be merged, such as pipes and files without times. */
function refuseLoneReader(file: string, writers: readonly string[], alone: CheckVerdict): Error {
  const readings = [
    `${alone} if it is a test of its own; pass --no-merge`,
    'unknown if the files are one history; join them into one file, in the order of their events',
  ];
  const problem = `only reads keys that ${writers.join(', ')} writes, so ${AMBIGUOUS} ${readings.join('; or ')}`;
  return new FileFormatError(file, null, problem);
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
