import type { Errno } from './errno.ts';

export const DISK_OPERATIONS = [
  'open',
  'close',
  'read',
  'write',
  // Like `write` and `sync` together, for files that were opened with O_SYNC.
  'write through',
  'resize',
  'sync',
  'stat',
  'list',
  'create folder',
  'remove file',
  'remove folder',
  'rename',
  'link',
  'set time',
] as const;

export type ProgramDiskOperation = (typeof DISK_OPERATIONS)[number];

/** The last bits are those of path_open in WASI. */
export const OPEN = { create: 1, folder: 2, exclusive: 4, truncate: 8, write: 16 } as const;

/** What a program asks of its disk. What an operation does not need is 0 or empty. */
export interface DiskCall {
  readonly operation: ProgramDiskOperation;
  /** The number of an open file or folder. */
  readonly node: number;
  /** Where to go from there. Empty: the node itself. */
  readonly path: Uint8Array;
  /** The folder at which the new path of `rename` and `link` begins. */
  readonly toNode: number;
  /** What to write, or the new path. */
  readonly bytes: Uint8Array;
  /** In bytes, `END` or `CURRENT`. For `set time` in ms. */
  readonly position: number;
  /** In bytes. For `open` a sum of `OPEN`. */
  readonly length: number;
  /**
   * A number for one open file whose position the disk keeps. Calls that overlap then continue
   * where the last one ended, as they do in a kernel.
   */
  readonly cursor: number;
}

/** The position at which a file ends, whatever its size is by then. */
export const END = -1;
/** The position of the call's `cursor`. */
export const CURRENT = -2;

/** The folder in which all paths begin. It is always open. */
export const ROOT_NODE = 1;
/** Where programs find that folder. */
export const DATA_FOLDER = '/data';

/** The result of one call of a simulated disk. */
export interface DiskAnswer {
  readonly errno: Errno;
  /** The file or folder that the call was about. It stays the same for as long as that exists. */
  readonly node: number;
  readonly isFolder: boolean;
  /** After the call, in bytes. */
  readonly size: number;
  readonly links: number;
  readonly modifiedMs: number;
  /** How much was written. */
  readonly length: number;
  readonly bytes: Uint8Array;
}

/** A disk as a program sees it: each call waits until it is done. */
export interface ProgramDisk {
  call(call: DiskCall): DiskAnswer;
}

export const NO_BYTES: Uint8Array = new Uint8Array(0);

export function diskCall(operation: ProgramDiskOperation, args: Partial<DiskCall>): DiskCall {
  const { node = 0, toNode = 0, path = NO_BYTES, bytes = NO_BYTES } = args;
  const { position = 0, length = 0, cursor = 0 } = args;
  return { operation, node, toNode, path, bytes, position, length, cursor };
}

/** The most data that one call moves, in bytes. */
export const MAX_TRANSFER: number = 1 << 20;
