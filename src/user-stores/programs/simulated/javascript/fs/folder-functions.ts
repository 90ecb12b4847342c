import { posix } from 'node:path';
import { DATA_FOLDER, diskCall, MAX_TRANSFER, OPEN, ROOT_NODE } from '../../disk/disk-call.ts';
import { parseListing } from '../../disk/names.ts';
import {
  callDisk,
  callOnPath,
  createFsError,
  type DiskSteps,
  type FsPath,
  ignoreError,
  toDiskPath,
  toText,
} from './calls.ts';
import type { FsFunctions } from './file-functions.ts';
import { createStats, Dirent } from './stats.ts';

/** The options of the functions for folders, as `node:fs` names them. */
interface Options {
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly bigint?: boolean;
}

/** The functions of `fs` that deal with names. */
export function createFolderFunctions(): FsFunctions {
  let temporaryFolders = 0;
  return {
    stat,
    lstat: stat,
    mkdir,
    readdir,
    rm,
    access: check('access'),
    // The disk has no owners and no permissions.
    chmod: check('chmod'),
    chown: check('chown'),
    rename: changeName('rename'),
    link: changeName('link'),
    *unlink(path: FsPath) {
      yield* callOnPath('unlink', 'remove file', path);
    },
    *rmdir(path: FsPath, options?: Options) {
      if (options?.recursive) yield* rm(path, options);
      else yield* callOnPath('rmdir', 'remove folder', path);
    },
    *mkdtemp(prefix: string) {
      for (;;) {
        const path = prefix + String(temporaryFolders++).padStart(6, '0');
        if (yield* ignoreError('EEXIST', callOnPath('mkdtemp', 'create folder', path))) return path;
      }
    },
    *realpath(path: FsPath) {
      yield* callOnPath('realpath', 'stat', path);
      return posix.resolve(DATA_FOLDER, toText(path));
    },
    *utimes(path: FsPath, _: unknown, modified: Date | number | string) {
      const position = modified instanceof Date ? modified.getTime() : Number(modified) * 1000;
      yield* callOnPath('utime', 'set time', path, { position });
    },
  };
}

/** A function that only fails if its path does not exist. */
function check(syscall: string): (path: FsPath) => DiskSteps {
  return function* (path) {
    yield* callOnPath(syscall, 'stat', path);
  };
}

function changeName(operation: 'rename' | 'link'): (from: FsPath, to: FsPath) => DiskSteps {
  return function* (from, to) {
    yield* callOnPath(operation, operation, from, {
      toNode: ROOT_NODE,
      bytes: toDiskPath(to, operation),
    });
  };
}

function* stat(path: FsPath, options?: Options): DiskSteps<object | undefined> {
  const steps = callOnPath('stat', 'stat', path);
  const answer = yield* options?.throwIfNoEntry === false ? ignoreError('ENOENT', steps) : steps;
  return answer === null ? undefined : createStats(answer, options?.bigint);
}

/** With `recursive`, returns the first folder that it created. */
function* mkdir(path: FsPath, options?: Options): DiskSteps<string | undefined> {
  if (!options?.recursive) return void (yield* callOnPath('mkdir', 'create folder', path));
  const absolute = posix.resolve(DATA_FOLDER, toText(path));
  const existing = yield* ignoreError('ENOENT', callOnPath('mkdir', 'stat', path));
  if (existing?.isFolder) return undefined;
  if (existing !== null) throw createFsError('EEXIST', 'mkdir', path);
  const first = yield* mkdir(posix.dirname(absolute), options);
  // Another call may have created it meanwhile.
  yield* ignoreError('EEXIST', callOnPath('mkdir', 'create folder', path));
  return first ?? absolute;
}

function* readdir(path: FsPath, options?: Options): DiskSteps<(Dirent | string)[]> {
  const root = toText(path);
  const entries = yield* listEntries(root);
  // The loop also visits the entries that it adds.
  for (const entry of options?.recursive ? entries : []) {
    if (entry.isDirectory())
      entries.push(...(yield* listEntries(posix.join(entry.parentPath, entry.name))));
  }
  if (options?.withFileTypes) return entries;
  return entries.map(({ parentPath, name }) => posix.relative(root, posix.join(parentPath, name)));
}

function* listEntries(path: string): DiskSteps<Dirent[]> {
  const { node } = yield* callOnPath('scandir', 'open', path, { length: OPEN.folder });
  const parts: Uint8Array[] = [];
  do {
    const range = { position: parts.length * MAX_TRANSFER, length: MAX_TRANSFER };
    parts.push((yield* callDisk('scandir', diskCall('list', { node, ...range }))).bytes.slice());
  } while (parts.at(-1)?.length === MAX_TRANSFER);
  yield* callDisk('scandir', diskCall('close', { node }));
  return parseListing(Buffer.concat(parts)).map(
    ({ name, isFolder }) => new Dirent(name, path, isFolder),
  );
}

function* rm(path: FsPath, options?: Options): DiskSteps {
  const steps = callOnPath('lstat', 'stat', path);
  const entry = yield* options?.force ? ignoreError('ENOENT', steps) : steps;
  if (entry === null) return;
  if (!entry.isFolder) return void (yield* callOnPath('unlink', 'remove file', path));
  if (!options?.recursive)
    throw Object.assign(createFsError('EISDIR', 'rm', path), { code: 'ERR_FS_EISDIR' });
  for (const { name } of yield* listEntries(toText(path)))
    yield* rm(posix.join(toText(path), name), options);
  yield* callOnPath('rmdir', 'remove folder', path);
}
