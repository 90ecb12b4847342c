import { diskCall, MAX_TRANSFER, OPEN } from '../../disk/disk-call.ts';
import { ERRNO } from '../../disk/errno.ts';
import { setTime, writeStat } from './descriptor-calls.ts';
import type { CallHost, WasiCalls } from './host.ts';
import type { OpenFile, OpenFiles } from './open-files.ts';

const RIGHT_TO_READ = 2n;
const RIGHT_TO_WRITE = 64n;

/** Calls for folders, and those that find something by its path. */
export function folderCalls(host: CallHost, files: OpenFiles): WasiCalls {
  const { memory, disk } = host;

  return {
    // biome-ignore format: the order of WASI
    path_open: (descriptor: number, _follow: number, path: number, pathLength: number, openFlags: number,
      rights: bigint, _inherited: bigint, flags: number, to: number) => {
      const folder = files.file(descriptor);
      if (folder === undefined) return ERRNO.badf;
      const canWrite = (rights & RIGHT_TO_WRITE) !== 0n;
      const isFolderWanted = (openFlags & OPEN.folder) !== 0;
      const { errno, node, isFolder } = disk.call(
        diskCall('open', {
          node: folder.node,
          path: memory.read(path, pathLength),
          length: openFlags | (canWrite && !isFolderWanted ? OPEN.write : 0),
        }),
      );
      if (errno !== ERRNO.success) return errno;
      const canRead = (rights & RIGHT_TO_READ) !== 0n;
      const file = { node, isFolder, canRead, canWrite, flags, position: 0 };
      memory.view.setUint32(to, files.add(file), true);
      return ERRNO.success;
    },
    ...createChangeCalls(host, files),
    path_symlink: () => ERRNO.notsup,
    path_readlink: () => ERRNO.inval,
    path_filestat_get: (
      descriptor: number,
      _follow: number,
      path: number,
      length: number,
      to: number,
    ) => {
      const folder = files.file(descriptor);
      if (folder === undefined) return ERRNO.badf;
      const call = diskCall('stat', { node: folder.node, path: memory.read(path, length) });
      return writeStat(host, disk.call(call), to);
    },
    // biome-ignore format: the order of WASI
    path_filestat_set_times: (descriptor: number, _follow: number, path: number, length: number,
      _read: bigint, writtenNs: bigint, flags: number) => {
      const folder = files.file(descriptor);
      if (folder === undefined) return ERRNO.badf;
      return setTime(host, folder.node, memory.read(path, length), writtenNs, flags);
    },
    ...createListingCalls(host, files),
  };
}

/** Calls that add, remove or rename the entries of a folder. */
function createChangeCalls({ memory, disk }: CallHost, files: OpenFiles): WasiCalls {
  const change =
    (operation: 'create folder' | 'remove folder' | 'remove file') =>
    (descriptor: number, path: number, length: number): number => {
      const folder = files.file(descriptor);
      if (folder === undefined) return ERRNO.badf;
      return disk.call(diskCall(operation, { node: folder.node, path: memory.read(path, length) }))
        .errno;
    };

  const move = (
    operation: 'rename' | 'link',
    from: readonly number[],
    to: readonly number[],
  ): number => {
    const [fromFolder = 0, fromPath = 0, fromLength = 0] = from;
    const [toFolder = 0, toPath = 0, toLength = 0] = to;
    const node = files.file(fromFolder)?.node;
    const toNode = files.file(toFolder)?.node;
    if (node === undefined || toNode === undefined) return ERRNO.badf;
    const path = memory.read(fromPath, fromLength);
    const bytes = memory.read(toPath, toLength);
    return disk.call(diskCall(operation, { node, path, toNode, bytes })).errno;
  };

  return {
    path_create_directory: change('create folder'),
    path_remove_directory: change('remove folder'),
    path_unlink_file: change('remove file'),
    path_rename: (...args: number[]) => move('rename', args.slice(0, 3), args.slice(3)),
    path_link: (from: number, _follow: number, ...args: number[]) =>
      move('link', [from, ...args.slice(0, 2)], args.slice(2)),
  };
}

/** Calls that list a folder's entries, and the folders that are mounted. */
function createListingCalls({ memory, disk }: CallHost, files: OpenFiles): WasiCalls {
  /** All entries, so that they stay the same while the program changes the folder. */
  const list = ({ node }: OpenFile): Uint8Array => {
    const parts: Uint8Array[] = [];
    for (let position = 0; ; position += MAX_TRANSFER) {
      const { bytes } = disk.call(diskCall('list', { node, position, length: MAX_TRANSFER }));
      parts.push(bytes.slice());
      if (bytes.length < MAX_TRANSFER) return Buffer.concat(parts);
    }
  };

  return {
    // A full buffer says that there is more, so the last entry may be cut.
    fd_readdir: (descriptor: number, buffer: number, length: number, from: bigint, to: number) => {
      const folder = files.file(descriptor);
      if (folder === undefined) return ERRNO.badf;
      if (!folder.isFolder) return ERRNO.notdir;
      if (from === 0n || folder.listing === undefined) folder.listing = list(folder);
      const part = folder.listing.subarray(Number(from), Number(from) + length);
      memory.bytes.set(part, buffer);
      memory.view.setUint32(to, part.length, true);
      return ERRNO.success;
    },
    fd_prestat_get: (descriptor: number, to: number) => {
      const name = files.file(descriptor)?.mountedAs;
      if (name === undefined) return ERRNO.badf;
      memory.view.setUint32(to, 0, true);
      memory.view.setUint32(to + 4, name.length, true);
      return ERRNO.success;
    },
    fd_prestat_dir_name: (descriptor: number, to: number, length: number) => {
      const name = files.file(descriptor)?.mountedAs;
      if (name === undefined) return ERRNO.badf;
      memory.bytes.set(Buffer.from(name).subarray(0, length), to);
      return ERRNO.success;
    },
  };
}
