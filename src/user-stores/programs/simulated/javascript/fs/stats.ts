import { constants, Stats } from 'node:fs';
import type { DiskAnswer } from '../../disk/disk-call.ts';

const BLOCK_BYTES = 512;

/** What `fs.stat` returns. A file has one time, that of its last change. */
export function createStats(
  { isFolder, node, size, links, modifiedMs }: DiskAnswer,
  bigint = false,
): Stats {
  const numbers: Record<string, number> = {
    dev: 1,
    ino: node,
    nlink: links,
    uid: 0,
    gid: 0,
    rdev: 0,
    size,
    blksize: 4096,
    mode: isFolder ? constants.S_IFDIR | 0o755 : constants.S_IFREG | 0o644,
    blocks: Math.ceil(size / BLOCK_BYTES),
  };
  const stats = Object.create(Stats.prototype);
  for (const time of ['atime', 'mtime', 'ctime', 'birthtime']) {
    numbers[`${time}Ms`] = modifiedMs;
    stats[time] = new Date(modifiedMs);
  }
  for (const [key, value] of Object.entries(numbers)) {
    // The methods of `Stats` compute with `mode` as a number.
    stats[key] = bigint && key !== 'mode' ? BigInt(Math.floor(value)) : value;
  }
  return stats;
}

/** An entry of a folder, as `fs.readdir` returns it with `withFileTypes`. */
export class Dirent {
  readonly name: string;
  readonly parentPath: string;
  readonly path: string;
  readonly #isFolder: boolean;

  constructor(name: string, parentPath: string, isFolder: boolean) {
    this.name = name;
    this.parentPath = parentPath;
    this.path = parentPath;
    this.#isFolder = isFolder;
  }

  isFile(): boolean {
    return !this.#isFolder;
  }

  isDirectory(): boolean {
    return this.#isFolder;
  }

  isSymbolicLink(): boolean {
    return false;
  }
}
