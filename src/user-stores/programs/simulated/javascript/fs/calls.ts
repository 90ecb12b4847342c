import { constants } from 'node:os';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  DATA_FOLDER,
  type DiskAnswer,
  type DiskCall,
  diskCall,
  type ProgramDiskOperation,
  ROOT_NODE,
} from '../../disk/disk-call.ts';
import { ERRNO } from '../../disk/errno.ts';
import { withCode } from '../api/sandbox.ts';

/**
 * A function of `fs`, as the disk calls that it makes. So it is written once for its synchronous
 * form, its callback form and its promise form.
 */
export type DiskSteps<Result = void> = Generator<DiskCall, Result, DiskAnswer>;

export type FsPath = string | Uint8Array | URL;

const DESCRIPTIONS = {
  EACCES:
    'only the data folder is simulated. Use a relative path or the folder in SPLITBRAIN_DATA, and import files that belong to the program',
  EBADF: 'bad file descriptor',
  EEXIST: 'file already exists',
  EINVAL: 'invalid argument',
  EIO: 'i/o error',
  EISDIR: 'illegal operation on a directory',
  ENOENT: 'no such file or directory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EPERM: 'operation not permitted',
} as const;

type Code = keyof typeof DESCRIPTIONS;

const CODES = new Map(
  Object.entries(ERRNO).map(([name, errno]) => [errno, `E${name.toUpperCase()}` as Code]),
);

/** An error as Node's `fs` throws it. */
export function createFsError(code: Code, syscall: string, path?: FsPath): Error {
  const where = path === undefined ? {} : { path: toText(path) };
  const message = `${code}: ${DESCRIPTIONS[code]}, ${syscall}${where.path === undefined ? '' : ` '${where.path}'`}`;
  return Object.assign(new Error(message), {
    errno: -constants.errno[code],
    code,
    syscall,
    ...where,
  });
}

/** Makes one call. @param path for the message of an error */
export function* callDisk(syscall: string, call: DiskCall, path?: FsPath): DiskSteps<DiskAnswer> {
  const answer = yield call;
  if (answer.errno === ERRNO.success) return answer;
  throw createFsError(CODES.get(answer.errno) ?? 'EIO', syscall, path);
}

/** Makes one call about a path. */
export function* callOnPath(
  syscall: string,
  operation: ProgramDiskOperation,
  path: FsPath,
  args: Partial<DiskCall> = {},
): DiskSteps<DiskAnswer> {
  const call = diskCall(operation, { node: ROOT_NODE, path: toDiskPath(path, syscall), ...args });
  return yield* callDisk(syscall, call, path);
}

/** Returns null instead of throwing an error with this code. */
export function* ignoreError<Result>(
  code: Code,
  steps: DiskSteps<Result>,
): DiskSteps<Result | null> {
  try {
    return yield* steps;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === code) return null;
    throw error;
  }
}

export function toText(path: FsPath): string {
  if (typeof path === 'string') return path;
  if (path instanceof URL) return fileURLToPath(path);
  if (path instanceof Uint8Array) return Buffer.from(path).toString();
  const message = `The "path" argument must be of type string or an instance of Buffer or URL. Received ${path}`;
  throw withCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}

/** The path from the root of the disk. */
export function toDiskPath(path: FsPath, syscall: string): Uint8Array {
  const text = toText(path);
  if (text === '') throw createFsError('ENOENT', syscall, path);
  const absolute = posix.resolve(DATA_FOLDER, text);
  if (!`${absolute}/`.startsWith(`${DATA_FOLDER}/`)) throw createFsError('EACCES', syscall, path);
  return Buffer.from(absolute.slice(DATA_FOLDER.length + 1));
}
