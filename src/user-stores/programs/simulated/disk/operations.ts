import {
  type DiskAnswer,
  type DiskCall,
  END,
  NO_BYTES,
  OPEN,
  type ProgramDiskOperation,
} from './disk-call.ts';
import { ERRNO, type Errno, WasiError } from './errno.ts';
import {
  type DiskEntry,
  type File,
  type Folder,
  isFolder,
  listFolder,
  type ResolvedPath,
} from './names.ts';
import type { FileTree } from './volume.ts';

/**
 * Runs one disk call of a program.
 *
 * @param nowMs the modification time of the files that it changes
 */
export function answerCall(volume: FileTree, call: DiskCall, nowMs: number): DiskAnswer {
  try {
    const { entry, length = 0, bytes = NO_BYTES } = OPERATIONS[call.operation](volume, call, nowMs);
    return toAnswer(ERRNO.success, entry, length, bytes);
  } catch (error) {
    if (error instanceof WasiError) return failure(error.errno);
    throw error;
  }
}

export function failure(errno: Errno): DiskAnswer {
  return toAnswer(errno, undefined, 0, NO_BYTES);
}

function toAnswer(
  errno: Errno,
  entry: DiskEntry | undefined,
  length: number,
  bytes: Uint8Array,
): DiskAnswer {
  const file = entry === undefined || isFolder(entry) ? null : entry;
  const isAboutFolder = entry !== undefined && file === null;
  return {
    errno,
    node: entry?.number ?? 0,
    isFolder: isAboutFolder,
    size: file?.content.size ?? 0,
    links: isAboutFolder ? 1 : (file?.links ?? 0),
    modifiedMs: entry?.modifiedMs ?? 0,
    length,
    bytes,
  };
}

/** The result of a call. Each call sets only the properties that apply to it. */
interface Result {
  readonly entry?: DiskEntry;
  readonly length?: number;
  readonly bytes?: Uint8Array;
}

type Operation = (volume: FileTree, call: DiskCall, nowMs: number) => Result;

const write: Operation = (volume, { node, position, bytes }, nowMs) => {
  const file = volume.file(node);
  if (bytes.length === 0) return { entry: file, length: 0 };
  const from = position === END ? file.content.size : position;
  volume.changeContent(file, from + bytes.length, nowMs, () => file.content.write(from, bytes));
  return { entry: file, length: bytes.length };
};

const sync: Operation = (volume, { node }) => {
  const entry = volume.entry(node);
  if (!isFolder(entry)) entry.content.sync();
  volume.syncNames();
  return { entry };
};

/** Opens a file or folder. The flags say whether to create it, and whether to empty it. */
const open: Operation = (volume, call, nowMs) => {
  const resolved = volume.resolve(call);
  const wants = (flag: keyof typeof OPEN) => (call.length & OPEN[flag]) !== 0;
  if (resolved.entry === undefined && !wants('create')) throw new WasiError(ERRNO.noent);
  const entry = resolved.entry ?? volume.newFile(nowMs);
  if (resolved.entry === undefined) volume.changeNames(nowMs, [resolved, entry]);
  else if (wants('create') && wants('exclusive')) throw new WasiError(ERRNO.exist);
  if (isFolder(entry)) {
    if (wants('create') || wants('truncate') || wants('write')) throw new WasiError(ERRNO.isdir);
  } else if (wants('folder')) throw new WasiError(ERRNO.notdir);
  else if (wants('truncate') && entry.content.size > 0) {
    volume.changeContent(entry, 0, nowMs, () => entry.content.resize(0));
  }
  volume.open(entry);
  return { entry };
};

const remove: Operation = (volume, call, nowMs) => {
  const resolved = volume.resolve(call);
  const entry = found(resolved);
  if (call.operation === 'remove file') {
    if (isFolder(entry)) throw new WasiError(ERRNO.isdir);
  } else {
    if (!isFolder(entry)) throw new WasiError(ERRNO.notdir);
    if (resolved.name === '.') throw new WasiError(ERRNO.inval);
    if (resolved.name === '..' || entry.entries.size > 0) throw new WasiError(ERRNO.notempty);
  }
  volume.changeNames(nowMs, [resolved, undefined]);
  return {};
};

const rename: Operation = (volume, call, nowMs) => {
  const from = volume.resolve(call);
  const to = volume.target(call);
  const entry = found(from);
  if (isDot(from) || isDot(to)) throw new WasiError(ERRNO.inval);
  if (isFolder(entry) && isInside(to.folder, entry)) throw new WasiError(ERRNO.inval);
  if (entry === to.entry) return { entry };
  if (to.entry !== undefined) checkReplaceable(entry, to.entry);
  volume.changeNames(nowMs, [from, undefined], [to, entry]);
  return { entry };
};

/** Gives a file a second name. */
const link: Operation = (volume, call, nowMs) => {
  const entry = found(volume.resolve(call));
  const to = volume.target(call);
  if (to.entry !== undefined) throw new WasiError(ERRNO.exist);
  if (isFolder(entry)) throw new WasiError(ERRNO.perm);
  volume.changeNames(nowMs, [to, entry]);
  return { entry };
};

function found({ entry }: ResolvedPath): DiskEntry {
  if (entry === undefined) throw new WasiError(ERRNO.noent);
  return entry;
}

function isDot({ name }: ResolvedPath): boolean {
  return name === '.' || name === '..';
}

function isInside(folder: Folder, ancestor: Folder): boolean {
  return folder === ancestor || (folder.parent !== null && isInside(folder.parent, ancestor));
}

function checkReplaceable(entry: File | Folder, target: DiskEntry): void {
  if (!isFolder(target)) {
    if (isFolder(entry)) throw new WasiError(ERRNO.notdir);
    return;
  }
  if (!isFolder(entry)) throw new WasiError(ERRNO.isdir);
  if (target.entries.size > 0) throw new WasiError(ERRNO.notempty);
}

/** The implementation of each call. A call that fails throws a `WasiError`. */
const OPERATIONS: Readonly<Record<ProgramDiskOperation, Operation>> = {
  open,
  close: (volume, { node }) => {
    volume.close(node);
    return {};
  },
  read: (volume, { node, position, length }) => {
    const entry = volume.file(node);
    return { entry, bytes: entry.content.read(position, length) };
  },
  write,
  'write through': (volume, call, nowMs) => {
    const result = write(volume, call, nowMs);
    sync(volume, call, nowMs);
    return result;
  },
  resize: (volume, { node, length }, nowMs) => {
    const file = volume.file(node);
    volume.changeContent(file, length, nowMs, () => file.content.resize(length));
    return { entry: file };
  },
  sync,
  stat: (volume, call) => {
    const { entry } = volume.resolve(call);
    if (entry === undefined) throw new WasiError(ERRNO.noent);
    return { entry };
  },
  'set time': (volume, call) => {
    const { entry } = volume.resolve(call);
    if (entry === undefined) throw new WasiError(ERRNO.noent);
    entry.modifiedMs = call.position;
    return { entry };
  },
  list: (volume, { node, position, length }) => {
    const entry = volume.entry(node);
    if (!isFolder(entry)) throw new WasiError(ERRNO.notdir);
    return { entry, bytes: listFolder(entry).subarray(position, position + length) };
  },
  'create folder': (volume, call, nowMs) => {
    const resolved = volume.resolve(call);
    if (resolved.entry !== undefined) throw new WasiError(ERRNO.exist);
    const entry = volume.newFolder(nowMs);
    volume.changeNames(nowMs, [resolved, entry]);
    return { entry };
  },
  'remove folder': remove,
  'remove file': remove,
  rename,
  link,
};
