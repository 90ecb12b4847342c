import { diskCall, END, MAX_TRANSFER } from '../../disk/disk-call.ts';
import { ERRNO } from '../../disk/errno.ts';
import type { CallHost, MemoryRange, WasiCalls } from './host.ts';
import {
  APPEND,
  isStream,
  NONBLOCK,
  type OpenFile,
  type OpenFiles,
  type StandardStream,
  SYNCED,
} from './open-files.ts';

const FROM_START = 0;
const FROM_HERE = 1;

/** Calls that read and write open files and the standard streams. */
export function fileCalls(host: CallHost, files: OpenFiles): WasiCalls {
  const { memory, disk } = host;
  const { read, write } = createTransfers(host);

  /** Runs a call that works on files only. */
  const withFile = (descriptor: number, call: (file: OpenFile) => number): number => {
    const file = files.get(descriptor);
    if (file === undefined) return ERRNO.badf;
    return isStream(file) ? ERRNO.spipe : call(file);
  };

  return {
    fd_read: (descriptor: number, buffers: number, count: number, to: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      const ranges = memory.buffers(buffers, count);
      if (isStream(file)) return readStream(host, file, ranges, to);
      const errno = read(file, file.position, ranges, to);
      if (errno === ERRNO.success) file.position += memory.view.getUint32(to, true);
      return errno;
    },
    fd_write: (descriptor: number, buffers: number, count: number, to: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      const ranges = memory.buffers(buffers, count);
      if (isStream(file)) return writeStream(host, file, ranges, to);
      if ((file.flags & APPEND) !== 0) return write(file, END, ranges, to);
      const errno = write(file, file.position, ranges, to);
      if (errno === ERRNO.success) file.position += memory.view.getUint32(to, true);
      return errno;
    },
    fd_pread: (descriptor: number, buffers: number, count: number, from: bigint, to: number) =>
      withFile(descriptor, (file) => read(file, Number(from), memory.buffers(buffers, count), to)),
    fd_pwrite: (descriptor: number, buffers: number, count: number, from: bigint, to: number) =>
      withFile(descriptor, (file) => write(file, Number(from), memory.buffers(buffers, count), to)),
    fd_seek: (descriptor: number, offset: bigint, whence: number, to: number) =>
      withFile(descriptor, (file) => {
        const start =
          whence === FROM_START
            ? 0
            : whence === FROM_HERE
              ? file.position
              : disk.call(diskCall('stat', { node: file.node })).size;
        const position = start + Number(offset);
        if (position < 0) return ERRNO.inval;
        file.position = position;
        memory.view.setBigUint64(to, BigInt(position), true);
        return ERRNO.success;
      }),
    fd_tell: (descriptor: number, to: number) =>
      withFile(descriptor, ({ position }) => {
        memory.view.setBigUint64(to, BigInt(position), true);
        return ERRNO.success;
      }),
    ...createStorageCalls(host, files),
  };
}

/** Functions that move bytes between a file and the program's buffers. */
function createTransfers({ memory, disk }: CallHost) {
  const read = (
    file: OpenFile,
    from: number,
    buffers: readonly MemoryRange[],
    to: number,
  ): number => {
    if (file.isFolder) return ERRNO.isdir;
    if (!file.canRead) return ERRNO.badf;
    let total = 0;
    for (const { at, length } of buffers) {
      for (let done = 0; done < length; ) {
        const part = Math.min(length - done, MAX_TRANSFER);
        const position = from + total;
        const call = diskCall('read', { node: file.node, position, length: part });
        const { errno, bytes } = disk.call(call);
        if (errno !== ERRNO.success) return errno;
        memory.bytes.set(bytes, at + done);
        done += bytes.length;
        total += bytes.length;
        if (bytes.length < part) return finish(to, total);
      }
    }
    return finish(to, total);
  };

  /** Writes everything in as few calls as possible. A full disk may take only a part. */
  const write = (
    file: OpenFile,
    from: number,
    buffers: readonly MemoryRange[],
    to: number,
  ): number => {
    if (file.isFolder || !file.canWrite) return ERRNO.badf;
    const all = joined(buffers);
    const operation = (file.flags & SYNCED) === 0 ? 'write' : 'write through';
    let total = 0;
    do {
      const bytes = all.subarray(total, total + MAX_TRANSFER);
      const position = from === END ? END : from + total;
      const { errno, length, size } = disk.call(
        diskCall(operation, { node: file.node, position, bytes }),
      );
      if (errno !== ERRNO.success && total === 0) return errno;
      total += length;
      if (from === END) file.position = size;
      if (length < bytes.length) break;
    } while (total < all.length);
    return finish(to, total);
  };

  const joined = (buffers: readonly MemoryRange[]): Uint8Array => {
    const [first] = buffers;
    if (first !== undefined && buffers.length === 1) return memory.read(first.at, first.length);
    return Buffer.concat(buffers.map(({ at, length }) => memory.read(at, length)));
  };

  const finish = (to: number, total: number): number => {
    memory.view.setUint32(to, total, true);
    return ERRNO.success;
  };

  return { read, write };
}

/** Calls that sync a file or change its size. */
function createStorageCalls({ disk }: CallHost, files: OpenFiles): WasiCalls {
  const sync = (descriptor: number): number => {
    const file = files.get(descriptor);
    if (file === undefined) return ERRNO.badf;
    return isStream(file) ? ERRNO.inval : disk.call(diskCall('sync', { node: file.node })).errno;
  };

  const resize = (descriptor: number, sizeFor: (size: number) => number): number => {
    const file = files.file(descriptor);
    if (file === undefined) return ERRNO.badf;
    if (file.isFolder || !file.canWrite) return ERRNO.inval;
    const { size } = disk.call(diskCall('stat', { node: file.node }));
    const length = sizeFor(size);
    if (length === size) return ERRNO.success;
    return disk.call(diskCall('resize', { node: file.node, length })).errno;
  };

  return {
    fd_sync: sync,
    fd_datasync: sync,
    fd_filestat_set_size: (descriptor: number, size: bigint) =>
      resize(descriptor, () => Number(size)),
    fd_allocate: (descriptor: number, from: bigint, length: bigint) =>
      resize(descriptor, (size) => Math.max(size, Number(from + length))),
    fd_advise: () => ERRNO.success,
  };
}

const WRITE_NS = 1_000;
const WRITE_NS_PER_BYTE = 1;

/** Writes to standard output or standard error. */
function writeStream(
  host: CallHost,
  { stream }: StandardStream,
  buffers: readonly MemoryRange[],
  to: number,
): number {
  if (stream === 0) return ERRNO.badf;
  let written = 0;
  for (const { at, length } of buffers) {
    host.write(stream, host.memory.read(at, length));
    written += length;
  }
  host.spend(WRITE_NS + written * WRITE_NS_PER_BYTE);
  host.memory.view.setUint32(to, written, true);
  return ERRNO.success;
}

/** Reads standard input. Waits for input unless the stream is non-blocking. */
function readStream(
  host: CallHost,
  { stream, flags }: StandardStream,
  buffers: readonly MemoryRange[],
  to: number,
): number {
  const { input, memory, clock } = host;
  if (stream !== 0) return ERRNO.badf;
  while (input.length === 0) {
    if ((flags & NONBLOCK) !== 0) return ERRNO.again;
    host.wait(Number.POSITIVE_INFINITY, true);
    clock.rest();
  }
  let read = 0;
  for (const { at, length } of buffers) read += input.read(memory.read(at, length));
  memory.view.setUint32(to, read, true);
  return ERRNO.success;
}
