import { ArgumentError } from '../../criteria.ts';
import { parseOptions } from '../event-stream.ts';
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
    throw new ArgumentError(`no model is called '${model}'; choose from ${MODEL_NAMES.join(', ')}`);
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
    const { groupFiles } = await import('./group-files.ts');
    for await (const group of groupFiles(filesByPath, settings)) {
      const result = await checkGroup(group, settings);
      for (const file of group.files) results.set(file, result);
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
