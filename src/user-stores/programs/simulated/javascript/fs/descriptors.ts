import { constants } from 'node:fs';
import {
  CURRENT,
  type DiskAnswer,
  diskCall,
  END,
  MAX_TRANSFER,
  OPEN,
} from '../../disk/disk-call.ts';
import { ERRNO } from '../../disk/errno.ts';
import { type Sandbox, withCode } from '../api/sandbox.ts';
import { callDisk, callOnPath, createFsError, type DiskSteps, type FsPath } from './calls.ts';

const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND } = constants;
/** Windows has none of these, so they get the values of Linux there. */
export const POSIX_FLAGS: Readonly<Record<'O_SYNC' | 'O_DSYNC' | 'O_DIRECTORY', number>> = {
  O_SYNC: constants.O_SYNC ?? 0x101000,
  O_DSYNC: constants.O_DSYNC ?? 0x1000,
  O_DIRECTORY: constants.O_DIRECTORY ?? 0x10000,
};
const { O_SYNC, O_DSYNC, O_DIRECTORY } = POSIX_FLAGS;

export const STANDARD_STREAMS: readonly unknown[] = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

/** What a file descriptor refers to. */
interface OpenFile {
  readonly node: number;
  readonly cursor: number;
  readonly flags: number;
}

/** The open files of a program, and the system calls on them. */
export class Descriptors {
  readonly #sandbox: Sandbox;
  readonly #files = new Map<number, OpenFile>();
  #lastCursor = 0;

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox;
  }

  *open(path: FsPath, given: string | number): DiskSteps<number> {
    if (STANDARD_STREAMS.includes(path)) return STANDARD_STREAMS.indexOf(path);
    const flags = typeof given === 'number' ? given : parseFlags(given);
    const pick = (mask: number, bit: number) => ((flags & mask) === 0 ? 0 : bit);
    const length =
      pick(O_CREAT, OPEN.create) |
      pick(O_EXCL, OPEN.exclusive) |
      pick(O_TRUNC, OPEN.truncate) |
      pick(O_DIRECTORY, OPEN.folder) |
      pick(O_WRONLY | O_RDWR, OPEN.write);
    const { node } = yield* callOnPath('open', 'open', path, { length });
    let fd = STANDARD_STREAMS.length;
    while (this.#files.has(fd)) fd += 1;
    this.#files.set(fd, { node, flags, cursor: ++this.#lastCursor });
    return fd;
  }

  *close(fd: number): DiskSteps {
    if (fd in STANDARD_STREAMS) return;
    const { node, cursor } = this.#find(fd, 'close');
    this.#files.delete(fd);
    yield* callDisk('close', diskCall('close', { node, cursor }));
  }

  /** @param from null for the file's own position */
  *read(fd: number, target: Uint8Array, from: number | null): DiskSteps<number> {
    if (fd === 0) return this.#sandbox.loop.readInput(target);
    const { node, cursor, flags } = this.#find(fd, 'read');
    if ((flags & O_WRONLY) !== 0) throw createFsError('EBADF', 'read');
    for (let done = 0; ; ) {
      const length = Math.min(target.length - done, MAX_TRANSFER);
      const at = from === null ? { position: CURRENT, cursor } : { position: from + done };
      const { bytes } = yield* callDisk('read', diskCall('read', { node, length, ...at }));
      target.set(bytes, done);
      done += bytes.length;
      if (bytes.length < length || done === target.length) return done;
    }
  }

  /** Returns how much was written. A full disk may take only a part. */
  *write(fd: number, all: Uint8Array, from: number | null): DiskSteps<number> {
    if (fd === 1 || fd === 2) {
      this.#sandbox.host.write(fd, all);
      return all.length;
    }
    const { node, cursor, flags } = this.#find(fd, 'write');
    if ((flags & (O_WRONLY | O_RDWR)) === 0) throw createFsError('EBADF', 'write');
    const operation = (flags & (O_SYNC | O_DSYNC)) === 0 ? 'write' : 'write through';
    for (let done = 0; ; ) {
      const bytes = all.length <= MAX_TRANSFER ? all : all.subarray(done, done + MAX_TRANSFER);
      const ownPosition = from === null ? CURRENT : from + done;
      // Linux appends even if the call names a position.
      const position = (flags & O_APPEND) === 0 ? ownPosition : END;
      const call = diskCall(operation, {
        node,
        bytes,
        position,
        cursor: from === null ? cursor : 0,
      });
      const { errno, length } = done === 0 ? yield* callDisk('write', call) : yield call;
      if (errno === ERRNO.io) throw createFsError('EIO', 'write');
      done += length;
      if (length < bytes.length || done === all.length) return done;
    }
  }

  *sync(fd: number): DiskSteps {
    if (fd in STANDARD_STREAMS) throw createFsError('EINVAL', 'fsync');
    yield* callDisk('fsync', diskCall('sync', { node: this.#find(fd, 'fsync').node }));
  }

  *resize(fd: number, length: number): DiskSteps {
    const { node, flags } = this.#find(fd, 'ftruncate');
    if ((flags & (O_WRONLY | O_RDWR)) === 0) throw createFsError('EINVAL', 'ftruncate');
    yield* callDisk('ftruncate', diskCall('resize', { node, length: Math.max(0, length) }));
  }

  *stat(fd: number): DiskSteps<DiskAnswer> {
    return yield* callDisk('fstat', diskCall('stat', { node: this.#find(fd, 'fstat').node }));
  }

  /** Opens a file for the time of `use`. A descriptor is open already, and stays so. */
  withFile<Result>(
    file: FsPath | number,
    flags: string | number,
    use: (fd: number) => DiskSteps<Result>,
  ): DiskSteps<Result> {
    return typeof file === 'number' ? use(file) : this.#withPath(file, flags, use);
  }

  *#withPath<Result>(
    file: FsPath,
    flags: string | number,
    use: (fd: number) => DiskSteps<Result>,
  ): DiskSteps<Result> {
    const fd = yield* this.open(file, flags);
    try {
      return yield* use(fd);
    } finally {
      yield* this.close(fd);
    }
  }

  #find(fd: number, syscall: string): OpenFile {
    const file = this.#files.get(fd);
    if (file === undefined) throw createFsError('EBADF', syscall);
    return file;
  }
}

function parseFlags(text: string): number {
  if (!/^(rs?|sr|wx?|xw|a[xs]?|[xs]a)\+?$/.test(text)) {
    const message = `The argument 'flags' is invalid. Received '${text}'`;
    throw withCode('ERR_INVALID_ARG_VALUE', new TypeError(message));
  }
  const pick = (letter: string, flags: number) => (text.includes(letter) ? flags : 0);
  const access = text.includes('+') ? O_RDWR : text.includes('r') ? 0 : O_WRONLY;
  const creation = pick('w', O_CREAT | O_TRUNC) | pick('a', O_CREAT | O_APPEND) | pick('x', O_EXCL);
  return access | creation | pick('s', O_SYNC);
}
