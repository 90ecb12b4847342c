import type { Random } from '../../../../base/random.ts';
import type { Files, NodeDisk } from '../../../../contract/system.ts';
import type { DiskCall } from './disk-call.ts';
import { ERRNO, WasiError } from './errno.ts';
import { FileContent } from './file-content.ts';
import {
  type DiskEntry,
  DiskNames,
  type File,
  type Folder,
  isFolder,
  type ResolvedPath,
} from './names.ts';

const CAPACITY_BYTES = 1 << 30;

/** The files and folders on a disk, and which of them a program has open. */
export class FileTree implements NodeDisk {
  readonly #names = new DiskNames();
  /** Open files and folders by number, also those whose names were removed. */
  readonly #open = new Map<number, { readonly entry: DiskEntry; count: number }>();
  #lastNumber = this.#names.root.number;
  #bytesSinceCount = 0;

  constructor() {
    this.closeAll();
  }

  /** What the top folder contains. */
  get names(): readonly string[] {
    return [...this.#names.root.entries.keys()];
  }

  get hasUnsynced(): boolean {
    return this.#names.hasUnsynced || this.#files().some(({ content }) => content.hasUnsynced);
  }

  open(entry: DiskEntry): void {
    const open = this.#open.get(entry.number) ?? { entry, count: 0 };
    open.count += 1;
    this.#open.set(entry.number, open);
  }

  close(node: number): void {
    const open = this.#open.get(node);
    if (open !== undefined && --open.count === 0) this.#open.delete(node);
  }

  /** Only the folder in which all paths begin stays open. */
  closeAll(): void {
    this.#open.clear();
    this.open(this.#names.root);
  }

  entry(node: number): DiskEntry {
    const open = this.#open.get(node);
    if (open === undefined) throw new WasiError(ERRNO.badf);
    return open.entry;
  }

  file(node: number): File {
    const entry = this.entry(node);
    if (isFolder(entry)) throw new WasiError(ERRNO.isdir);
    return entry;
  }

  /** Where the path of a call leads. */
  resolve({ node, path }: DiskCall): ResolvedPath {
    return this.#find(node, path);
  }

  /** Where the new path of a call leads. */
  target({ toNode, bytes }: DiskCall): ResolvedPath {
    return this.#find(toNode, bytes);
  }

  newFile(modifiedMs: number): File {
    return { number: ++this.#lastNumber, modifiedMs, content: new FileContent(), links: 0 };
  }

  newFolder(modifiedMs: number): Folder {
    return { number: ++this.#lastNumber, modifiedMs, entries: new Map(), parent: null };
  }

  changeNames(
    nowMs: number,
    ...changes: readonly (readonly [ResolvedPath, DiskEntry | undefined])[]
  ): void {
    for (const [{ folder }] of changes) folder.modifiedMs = nowMs;
    this.#names.change(...changes);
  }

  /** Changes what is in a file. @throws WasiError if it would not fit on the disk */
  changeContent(file: File, newSize: number, nowMs: number, change: () => void): void {
    this.#makeRoom(newSize - file.content.size);
    change();
    file.modifiedMs = nowMs;
  }

  /** As on ext4, any sync writes all names that changed before. */
  syncNames(): void {
    this.#names.sync();
  }

  /** @param random decides how much remains of what was not synced; null: nothing */
  cutPower(random: Random | null): void {
    this.closeAll();
    this.#names.cutPower(random);
    for (const file of this.#files()) file.content.cutPower(random);
  }

  async readFiles(): Promise<Files> {
    const files = [...this.#listFiles()];
    return new Map(files.map(([path, { content }]) => [path, content.read(0, Infinity).slice()]));
  }

  async writeFile(path: string, bytes: Uint8Array): Promise<void> {
    const content = this.#listFiles().get(path)?.content;
    content?.resize(bytes.length);
    content?.write(0, bytes);
    content?.sync();
    this.syncNames();
  }

  async wipe(): Promise<void> {
    this.syncNames();
    this.#names.root.entries.clear();
  }

  #find(start: number, path: Uint8Array): ResolvedPath {
    const entry = this.entry(start);
    if (isFolder(entry)) return this.#names.find(entry, nameOf(path));
    if (path.length > 0) throw new WasiError(ERRNO.notdir);
    return { folder: this.#names.root, name: '.', entry };
  }

  /** Counts what is on the disk only when it may be full. */
  #makeRoom(bytes: number): void {
    if (bytes <= 0) return;
    this.#bytesSinceCount += bytes;
    if (this.#bytesSinceCount <= CAPACITY_BYTES) return;
    const usedBytes = this.#files().reduce((sum, { content }) => sum + content.size, bytes);
    if (usedBytes > CAPACITY_BYTES) throw new WasiError(ERRNO.nospc);
    this.#bytesSinceCount = usedBytes;
  }

  /** Each file once, even if it has several names. */
  #files(): File[] {
    return [...new Set(this.#listFiles().values())];
  }

  #listFiles(): Map<string, File> {
    const files = new Map<string, File>();
    const visit = ({ entries }: Folder, prefix: string) => {
      for (const [name, entry] of entries) {
        if (isFolder(entry)) visit(entry, `${prefix}${name}/`);
        else files.set(prefix + name, entry);
      }
    };
    visit(this.#names.root, '');
    return files;
  }
}

/** Each byte of a path becomes a character, so that every name can be written back as it was. */
function nameOf(path: Uint8Array): string {
  return Buffer.from(path.buffer, path.byteOffset, path.length).toString('latin1');
}
