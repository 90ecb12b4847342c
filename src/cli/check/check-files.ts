import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { STANDARD_INPUT, withFile } from '../../../checker/formats/bytes/standard-input.ts';
import { type FilePart, readPart } from '../../../checker/formats/file-part.ts';
import { UsageError } from '../../base/errors.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import {
  type CheckFileOptions,
  checkFile,
  checkParts,
  type FileResult,
  failureOf,
  withVerdict,
} from './check-file.ts';
import { findHistory, isFolder } from './files/find-history.ts';
import { type Group, groupFiles, possibleParts, withOthers } from './files/group-files.ts';
import { joinLogs, logOf, possibleLog } from './files/join-logs.ts';

const TOGETHER = 'read as one history, as --merge says';
const ALONE = 'checked alone, as --no-merge says';
const PIPED =
  'checked alone, because pipes can be read only once; --merge reads all files as one history';

export interface CheckFilesOptions extends CheckFileOptions {
  /** Whether the files are one history; default: detected. */
  readonly merge?: boolean;
}

/** A file and its result. Files of one history have the same result. */
export interface CheckedFile {
  readonly file: string;
  readonly result: FileResult;
}

/** Checks several files and folders. Files that belong together are one history. */
export async function checkFiles(
  paths: readonly string[],
  options: CheckFilesOptions,
): Promise<CheckedFile[]> {
  const found = paths.map(filesOf);
  const files = found.flat();
  const results = new Map<string, FileResult>();
  const add = async (group: Group) => {
    const result = await checkGroup(group, options);
    for (const file of group.files) results.set(file, result);
  };
  if (options.merge === true) {
    if (options.stream) throw new UsageError('--merge reads whole files; leave out --stream');
    await add(await readTogether(files, options));
  } else if (options.merge === undefined) {
    // Files in different folders are never one history, unless they are named themselves.
    const named = found.filter(({ length }) => length === 1).flat();
    for (const some of [named, ...found.filter(({ length }) => length > 1)]) {
      const parts = [...new Set(some)].filter(mayBePart);
      if (options.stream) await refuseParts(parts, options);
      else if (parts.length > 1) {
        const logs = await joinLogs(parts, options);
        for await (const group of groupFiles(logs, some !== named, options)) await add(group);
      }
    }
  }
  for (const file of files) {
    if (results.has(file)) continue;
    const result = await checkFileAnyway(file, options);
    const reading = options.merge === false ? ALONE : canReadAgain(file) ? null : PIPED;
    results.set(file, reading === null ? result : { ...result, reading });
  }
  return files.flatMap((file) => {
    const result = results.get(file);
    return result === undefined ? [] : { file, result };
  });
}

/** The files of a folder that holds one for each client. Any other path stays as it is. */
export function filesOf(path: string): readonly string[] {
  try {
    const files = findHistory(path);
    return files.length === 1 ? [path] : files;
  } catch {
    // To check the folder gives the same error.
    return [path];
  }
}

/**
 * A stream reads one file after another, so it cannot merge them.
 *
 * @throws UsageError if two files may be one history
 */
async function refuseParts(files: readonly string[], options: CheckFileOptions): Promise<void> {
  const log = await possibleLog(files, options);
  if (log.length > 0) {
    const command = `${log.reduce(withFile, 'cat')} | npx splitbrain check --stream -`;
    const what = `${log.join(', ')} seem to be parts of one log`;
    throw new UsageError(`${what}; join them: ${command}, or pass --no-merge to check each alone`);
  }
  const [one, other] = await possibleParts(files, options);
  if (one === undefined || other === undefined) return;
  const what = `${one} and ${other} may be files of one history, which --stream cannot merge`;
  throw new UsageError(`${what}; leave out --stream, or pass --no-merge to check each alone`);
}

/** Reads what the caller says to be one history. */
async function readTogether(paths: readonly string[], options: CheckFileOptions): Promise<Group> {
  try {
    const parts: FilePart[] = [];
    const files = paths.map((path) => findHistory(path)[0]);
    const logs = await joinLogs(files.filter(canReadAgain), options);
    const withUnits = await withOthers(logs, options);
    const piped = files.filter((file) => !canReadAgain(file)).map(logOf);
    for (const log of [...logs, ...piped]) {
      parts.push(log.part ?? (await readPart(log.files[0], withUnits)));
    }
    return { files: paths, reading: TOGETHER, parts };
  } catch (error) {
    return { files: paths, reading: TOGETHER, parts: { error } };
  }
}

/** Whether the file may be one of several that hold one history. The folder of a run holds a whole one. */
function mayBePart(path: string): boolean {
  const isWhole = isFolder(path) || existsSync(join(dirname(path), RUN_FILES.run));
  return !isWhole && canReadAgain(path);
}

/** Standard input and pipes can be read only once. A missing file gives the same error each time. */
function canReadAgain(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return path !== STANDARD_INPUT && stats?.isFIFO() !== true && stats?.isSocket() !== true;
}

async function checkGroup(
  { files, reading, parts }: Group,
  options: CheckFileOptions,
): Promise<FileResult> {
  const [file = ''] = files;
  const about = { reading, ...(files.length === 1 ? {} : { files }) };
  try {
    if ('error' in parts) throw parts.error;
    const checked = await checkParts(parts, options);
    return { ...withVerdict(file, checked), ...about };
  } catch (error) {
    return { ...failureOf(file, error), ...(files.length === 1 ? {} : about) };
  }
}

/** Like `checkFile`, but returns errors as results, so that the other files are still checked. */
async function checkFileAnyway(file: string, options: CheckFileOptions): Promise<FileResult> {
  try {
    return await checkFile(file, options);
  } catch (error) {
    return failureOf(file, error);
  }
}
