import { constants } from 'node:fs';
import { withCode } from '../api/sandbox.ts';
import type { DiskSteps, FsPath } from './calls.ts';
import type { Descriptors } from './descriptors.ts';
import { createStats } from './stats.ts';

/** Functions of `fs` by their names. They take what a program passes, without the callback. */
export type FsFunctions = Readonly<Record<string, (...args: never[]) => DiskSteps<unknown>>>;

type Position = number | bigint | null | undefined;

/** Which bytes a read or a write is about. */
interface Range {
  readonly offset?: number | null | undefined;
  readonly length?: number | null | undefined;
  readonly position?: Position;
}

/** The options of `readFile`, `writeFile` and `appendFile`. */
interface FileOptions {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
}

type Options = FileOptions | BufferEncoding | null;

/** The functions of `fs` that read and write files. */
export function createFileFunctions(files: Descriptors): FsFunctions {
  return {
    readFile: (file: FsPath | number, options?: Options) => readFile(files, file, options),
    writeFile: (file: FsPath | number, data: unknown, options?: Options) =>
      writeFile(files, file, data, options, 'w'),
    appendFile: (file: FsPath | number, data: unknown, options?: Options) =>
      writeFile(files, file, data, options, 'a'),
    *copyFile(from: FsPath, to: FsPath, mode: number = 0) {
      const flag = (mode & constants.COPYFILE_EXCL) === 0 ? 'w' : 'wx';
      yield* writeFile(files, to, yield* readFile(files, from), null, flag);
    },
    open: (path: FsPath, flags?: string | number | null) => files.open(path, flags ?? 'r'),
    close: (fd: number) => files.close(fd),
    read: (fd: number, buffer: unknown, ...range: RangeArguments) =>
      files.read(fd, ...selectRange(buffer, range)),
    write: (fd: number, data: unknown, ...rest: RangeArguments) => {
      if (typeof data !== 'string') return files.write(fd, ...selectRange(data, rest));
      const [position, encoding] = rest as unknown as [Position?, BufferEncoding?];
      return files.write(fd, toBytes(data, encoding), toPosition(position));
    },
    writev: (fd: number, buffers: readonly unknown[], position?: Position) =>
      files.write(
        fd,
        Buffer.concat(buffers.map((buffer) => toBytes(buffer))),
        toPosition(position),
      ),
    fsync: (fd: number) => files.sync(fd),
    fdatasync: (fd: number) => files.sync(fd),
    ftruncate: (fd: number, length: number = 0) => files.resize(fd, length),
    truncate: (path: FsPath, length: number = 0) =>
      files.withFile(path, 'r+', (fd) => files.resize(fd, length)),
    *fstat(fd: number, options?: { bigint?: boolean }) {
      return createStats(yield* files.stat(fd), options?.bigint);
    },
    // The disk has no owners and no permissions.
    *fchmod(fd: number) {
      yield* files.stat(fd);
    },
  };
}

// V8 makes a new prototype for each generator function that it creates, so these exist only once.

function* readFile(
  files: Descriptors,
  file: FsPath | number,
  options?: Options,
): DiskSteps<Buffer | string> {
  const { encoding, flag = 'r' } = parseOptions(options);
  const bytes = yield* files.withFile(file, flag, (fd) => readToEnd(files, fd));
  return encoding ? bytes.toString(encoding) : bytes;
}

/** Standard input has no end, so a program that waits for it waits forever. */
function* readToEnd(files: Descriptors, fd: number): DiskSteps<Buffer> {
  const parts: Buffer[] = [];
  for (let size = fd === 0 ? 0 : (yield* files.stat(fd)).size; ; size = 0) {
    const part = Buffer.alloc(Math.max(size, 4096));
    const length = yield* files.read(fd, part, null);
    if (length === 0) return Buffer.concat(parts);
    parts.push(part.subarray(0, length));
  }
}

function* writeFile(
  files: Descriptors,
  file: FsPath | number,
  data: unknown,
  options: Options | undefined,
  defaultFlag: string,
): DiskSteps {
  const { encoding, flag = defaultFlag, flush = false } = parseOptions(options);
  const bytes = toBytes(data, encoding);
  yield* files.withFile(file, flag, (fd) => writeAll(files, fd, bytes, flush));
}

function* writeAll(files: Descriptors, fd: number, bytes: Uint8Array, syncs: boolean): DiskSteps {
  for (let done = 0; done < bytes.length; ) {
    done += yield* files.write(fd, done === 0 ? bytes : bytes.subarray(done), null);
  }
  if (syncs) yield* files.sync(fd);
}

type RangeArguments = [(Range | number | null)?, (number | null)?, Position?];

/** The part of a buffer and the position in the file, from arguments or from an object. */
function selectRange(
  buffer: unknown,
  [first, ...rest]: RangeArguments,
): [Uint8Array, number | null] {
  const { offset, length, position }: Range =
    typeof first === 'object' && first !== null
      ? first
      : { offset: first, length: rest[0], position: rest[1] };
  const bytes = toBytes(buffer);
  const from = offset ?? 0;
  const to = from + (length ?? bytes.length - from);
  if (!(from >= 0 && from <= to && to <= bytes.length)) {
    const message = `The bytes from ${from} to ${to} are out of range in a buffer of ${bytes.length}`;
    throw withCode('ERR_OUT_OF_RANGE', new RangeError(message));
  }
  return [bytes.subarray(from, to), toPosition(position)];
}

function toPosition(position: Position): number | null {
  const isNumber = typeof position === 'bigint' || Number.isInteger(position);
  return isNumber && Number(position) >= 0 ? Number(position) : null;
}

function parseOptions(options?: Options): FileOptions {
  return typeof options === 'string' ? { encoding: options } : (options ?? {});
}

/** Shares the memory of a buffer. */
function toBytes(data: unknown, encoding?: BufferEncoding | null): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding ?? 'utf8');
  if (ArrayBuffer.isView(data))
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  const message = `The "data" argument must be of type string or an instance of Buffer, TypedArray, or DataView. Received ${typeof data}`;
  throw withCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}
