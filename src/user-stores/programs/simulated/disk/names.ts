import type { Random } from '../../../../base/random.ts';
import { Unsynced, type UnsyncedChange } from './data-loss.ts';
import { ERRNO, WasiError } from './errno.ts';
import type { FileContent } from './file-content.ts';

/** What files and folders have in common. */
interface Node {
  readonly number: number;
  modifiedMs: number;
}

/** A file of a simulated disk. */
export interface File extends Node {
  readonly content: FileContent;
  links: number;
}

/** A folder of a simulated disk. */
export interface Folder extends Node {
  readonly entries: Map<string, DiskEntry>;
  parent: Folder | null;
}

export type DiskEntry = File | Folder;

/** A name in a folder, and its entry if it exists. */
export interface ResolvedPath {
  readonly folder: Folder;
  readonly name: string;
  readonly entry: DiskEntry | undefined;
}

/** A change of a folder's entries, which a power cut can undo until it is synced. */
interface NameChange extends UnsyncedChange {
  readonly undo: () => void;
}

export function isFolder(entry: DiskEntry): entry is Folder {
  return 'entries' in entry;
}

/** The names on a disk. Changes reach the disk in order, as with the journal of ext4. */
export class DiskNames {
  readonly root: Folder = { number: 1, modifiedMs: 0, entries: new Map(), parent: null };
  readonly #unsynced = new Unsynced<NameChange>();

  get hasUnsynced(): boolean {
    return this.#unsynced.changes.length > 0;
  }

  /** @throws WasiError if there is no such folder, or if the path leaves the disk */
  find(start: Folder, path: string): ResolvedPath {
    const parts = path.split('/').filter((part) => part !== '' && part !== '.');
    const name = parts.pop();
    if (name === undefined) return { folder: start, name: '.', entry: start };
    const folder = parts.reduce((at, part) => asFolder(step(at, part)), start);
    const entry = name === '..' ? step(folder, name) : folder.entries.get(name);
    if (path.endsWith('/') && entry !== undefined) asFolder(entry);
    return { folder, name, entry };
  }

  /** Puts an entry at each path, or removes what is there. A power cut undoes all or nothing. */
  change(...changes: readonly (readonly [ResolvedPath, DiskEntry | undefined])[]): void {
    const before = changes.map(([{ folder, name }]) => folder.entries.get(name));
    for (const [path, entry] of changes) put(path, entry);
    const undo = () => {
      for (const [n, [path]] of changes.entries()) put(path, before[n]);
    };
    const keptBytes = before.reduce((sum, entry) => sum + countBytes(entry), 0);
    this.#unsynced.add({ undo, keptBytes });
  }

  sync(): void {
    this.#unsynced.clear();
  }

  /** @param random decides how many of the unsynced changes remain; null: none */
  cutPower(random: Random | null): void {
    const { changes } = this.#unsynced;
    const kept = random?.between(0, changes.length) ?? 0;
    for (const { undo } of changes.slice(kept).reverse()) undo();
    this.#unsynced.clear();
  }
}

function put({ folder, name }: ResolvedPath, entry: DiskEntry | undefined): void {
  const old = folder.entries.get(name);
  if (old !== undefined && !isFolder(old)) old.links -= 1;
  if (entry === undefined) {
    folder.entries.delete(name);
    return;
  }
  folder.entries.set(name, entry);
  if (isFolder(entry)) entry.parent = folder;
  else entry.links += 1;
}

function step(folder: Folder, name: string): DiskEntry {
  const next = name === '..' ? folder.parent : folder.entries.get(name);
  if (next === null) throw new WasiError(ERRNO.notcapable);
  if (next === undefined) throw new WasiError(ERRNO.noent);
  return next;
}

function asFolder(entry: DiskEntry): Folder {
  if (!isFolder(entry)) throw new WasiError(ERRNO.notdir);
  return entry;
}

function countBytes(entry: DiskEntry | undefined): number {
  return entry === undefined || isFolder(entry) ? 0 : entry.content.size;
}

const HEADER_BYTES = 24;
export const FILE_TYPE = { terminal: 2, folder: 3, file: 4 } as const;

/**
 * The entries of a folder in the format of fd_readdir: where the next one begins, number, length of
 * the name, type, name. The order does not depend on the order in which they were created.
 */
export function listFolder(folder: Folder): Uint8Array {
  const entries = [...folder.entries].sort(([a], [b]) => (a < b ? -1 : 1));
  const all = [['.', folder] as const, ['..', folder.parent ?? folder] as const, ...entries];
  const size = all.reduce((sum, [name]) => sum + HEADER_BYTES + name.length, 0);
  const bytes = Buffer.alloc(size);
  let at = 0;
  for (const [name, entry] of all) {
    const next = at + HEADER_BYTES + name.length;
    bytes.writeBigUInt64LE(BigInt(next), at);
    bytes.writeBigUInt64LE(BigInt(entry.number), at + 8);
    bytes.writeUInt32LE(name.length, at + 16);
    bytes.writeUInt8(isFolder(entry) ? FILE_TYPE.folder : FILE_TYPE.file, at + 20);
    bytes.write(name, at + HEADER_BYTES, 'latin1');
    at = next;
  }
  return bytes;
}

/** The entries in what `listFolder` returns, without `.` and `..`. */
export function parseListing(bytes: Buffer): { name: string; isFolder: boolean }[] {
  const entries = [];
  for (let at = 0; at < bytes.length; ) {
    const next = at + HEADER_BYTES + bytes.readUInt32LE(at + 16);
    const name = bytes.toString('utf8', at + HEADER_BYTES, next);
    entries.push({ name, isFolder: bytes[at + 20] === FILE_TYPE.folder });
    at = next;
  }
  return entries.slice(2);
}
