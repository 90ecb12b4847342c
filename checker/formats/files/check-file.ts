import { appendArgument, isRegularFile, STANDARD_INPUT } from '../bytes/standard-input.ts';
import { EventStream } from '../event-stream.ts';
import { CHECK_COMMAND, extendError, FileFormatError, hasKind } from '../file-format-error.ts';
import { readPart } from '../file-part.ts';
import { addWatches, describeUnreadFiles } from '../watches/add-watches.ts';
import { checkSource } from './check-source.ts';
import { findHistory, findOlderLogs } from './find-history.ts';
import { keptFiles } from './kept-files.ts';
import type { CheckSettings } from './options.ts';
import { type FileResult, toFailure } from './result.ts';

const UNSORTED =
  'its events are not sorted by time, as in concatenated files, so only their times are used';
const UNSORTED_LOCAL_TIMES = `${UNSORTED}; dates without a time zone also go backwards when daylight saving time ends: write them in UTC`;

/**
 * Reads and checks one file, or the history file in a folder. Never throws: an error becomes the
 * verdict `refused` or `error`.
 */
export async function checkFile(path: string, settings: CheckSettings): Promise<FileResult> {
  try {
    const [file] = findHistory(path);
    const unread = file === path ? [] : describeUnreadFiles(file);
    return await readAndCheck(file, settings, unread).catch(async (error: unknown) => {
      if (!(error instanceof FileFormatError && hasKind(error, 'invalid event'))) throw error;
      if (!isRegularFile(file) || !(await lacksCall(file, error.line ?? 0, settings))) throw error;
      const hint = suggestOlderLogs(file);
      if (hint !== null) throw extendError(error, `; ${hint}`);
      if (settings.allowTruncated && !settings.stream) throw error;
      throw new FileFormatError(file, error.line, error.problem, { facts: { kind: 'no call' } });
    });
  } catch (error) {
    return toFailure(path, error);
  }
}

/** @param remarks on the folder of the file */
async function readAndCheck(
  file: string,
  settings: CheckSettings,
  remarks: readonly string[],
): Promise<FileResult> {
  const part = settings.stream ? null : await readPart(file, settings);
  const source = part
    ? keptFiles([part], settings)
    : (await import('./streamed-file.ts')).streamedFile(file, settings);
  const { notes, ...checked } = await checkSource(source, settings);
  const result = await addWatches(
    { ...checked, notes: { ...notes, remarks: [...notes.remarks, ...remarks] } },
    part ? [part] : [],
    settings,
  );
  if (part?.isSorted === false) {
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
