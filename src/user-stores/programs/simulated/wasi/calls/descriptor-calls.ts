import { NS_PER_MS } from '../../../../../base/time.ts';
import { type DiskAnswer, diskCall } from '../../disk/disk-call.ts';
import { ERRNO } from '../../disk/errno.ts';
import { FILE_TYPE } from '../../disk/names.ts';
import type { CallHost, WasiCalls } from './host.ts';
import { isStream, type OpenFiles } from './open-files.ts';

const ALL_RIGHTS = 0x1fffffffn;
/** A stream of characters without these is a terminal for C's library. */
const SEEK_AND_TELL = 0x24n;
const STAT_BYTES = 64;

/** Calls about open files themselves. */
export function descriptorCalls(host: CallHost, files: OpenFiles): WasiCalls {
  const { memory, disk } = host;

  return {
    fd_close: (descriptor: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      files.set(descriptor, undefined);
      if (!isStream(file) && file.mountedAs === undefined) {
        disk.call(diskCall('close', { node: file.node }));
      }
      return ERRNO.success;
    },
    fd_renumber: (from: number, to: number) => {
      const file = files.get(from);
      const replaced = files.get(to);
      if (file === undefined || replaced === undefined) return ERRNO.badf;
      if (from === to) return ERRNO.success;
      if (!isStream(replaced)) disk.call(diskCall('close', { node: replaced.node }));
      files.set(to, file);
      files.set(from, undefined);
      return ERRNO.success;
    },
    fd_fdstat_get: (descriptor: number, to: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      const { view } = memory;
      // C's library writes each line at once to a terminal, and everything else in blocks.
      const isTerminal = isStream(file) && file.stream === 1;
      const rights = isTerminal ? ALL_RIGHTS & ~SEEK_AND_TELL : ALL_RIGHTS;
      const kind = isStream(file) ? 'terminal' : file.isFolder ? 'folder' : 'file';
      view.setUint16(to, FILE_TYPE[kind], true);
      view.setUint16(to + 2, file.flags, true);
      view.setUint32(to + 4, 0, true);
      view.setBigUint64(to + 8, rights, true);
      view.setBigUint64(to + 16, rights, true);
      return ERRNO.success;
    },
    fd_fdstat_set_flags: (descriptor: number, flags: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      file.flags = flags;
      return ERRNO.success;
    },
    fd_fdstat_set_rights: () => ERRNO.success,
    fd_filestat_get: (descriptor: number, to: number) => {
      const file = files.get(descriptor);
      if (file === undefined) return ERRNO.badf;
      if (!isStream(file))
        return writeStat(host, disk.call(diskCall('stat', { node: file.node })), to);
      memory.bytes.fill(0, to, to + STAT_BYTES);
      memory.view.setUint8(to + 16, FILE_TYPE.terminal);
      return ERRNO.success;
    },
    fd_filestat_set_times: (
      descriptor: number,
      _read: bigint,
      writtenNs: bigint,
      flags: number,
    ) => {
      const file = files.file(descriptor);
      if (file === undefined) return ERRNO.badf;
      return setTime(host, file.node, new Uint8Array(0), writtenNs, flags);
    },
  };
}

const SETS_GIVEN_TIME = 4;
const SETS_NOW = 8;

/** Sets the modification time of a file. The time of the last access cannot be set. */
export function setTime(
  host: CallHost,
  node: number,
  path: Uint8Array,
  ns: bigint,
  flags: number,
): number {
  if ((flags & (SETS_GIVEN_TIME | SETS_NOW)) === 0) return ERRNO.success;
  const time = (flags & SETS_NOW) !== 0 ? host.clock.wallNs() : ns;
  return host.disk.call(diskCall('set time', { node, path, position: Number(time) / NS_PER_MS }))
    .errno;
}

/** Writes what is known about a file. */
export function writeStat({ memory }: CallHost, answer: DiskAnswer, to: number): number {
  if (answer.errno !== ERRNO.success) return answer.errno;
  const { view } = memory;
  const modifiedNs = BigInt(Math.round(answer.modifiedMs * 1_000)) * 1_000n;
  view.setBigUint64(to, 1n, true);
  view.setBigUint64(to + 8, BigInt(answer.node), true);
  view.setBigUint64(to + 16, BigInt(answer.isFolder ? FILE_TYPE.folder : FILE_TYPE.file), true);
  view.setBigUint64(to + 24, BigInt(answer.links), true);
  view.setBigUint64(to + 32, BigInt(answer.size), true);
  for (const field of [40, 48, 56]) view.setBigUint64(to + field, modifiedNs, true);
  return ERRNO.success;
}
