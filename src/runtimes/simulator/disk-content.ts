/** A file on a simulated disk. */
export class SimFile {
  #buffer = Buffer.alloc(4096);
  #length = 0;
  #syncedLength = 0;
  /** Data of failed syncs. It can be read, but was never written to the disk. */
  #lost: { readonly from: number; readonly to: number }[] = [];

  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  get hasUnsynced(): boolean {
    return this.#length > this.#syncedLength;
  }

  append(bytes: Uint8Array): void {
    const needed = this.#length + bytes.length;
    if (needed > this.#buffer.length) {
      const larger = Buffer.alloc(Math.max(needed, this.#buffer.length * 2));
      this.#buffer.copy(larger, 0, 0, this.#length);
      this.#buffer = larger;
    }
    this.#buffer.set(bytes, this.#length);
    this.#length = needed;
  }

  sync(): void {
    this.#syncedLength = this.#length;
  }

  /**
   * A sync failed. As on Linux, the unsynced data can still be read, but it counts as written. So
   * no later sync writes it, and after the next power cut it is all zeros.
   */
  failSync(): void {
    this.#lost.push({ from: this.#syncedLength, to: this.#length });
  }

  /** @param keptBytes how many of the unsynced bytes remain */
  cutPower(keptBytes: (unsynced: number) => number): void {
    this.#length = this.#syncedLength + keptBytes(this.#length - this.#syncedLength);
    this.#syncedLength = this.#length;
    for (const { from, to } of this.#lost) this.#buffer.fill(0, from, to);
    this.#lost = [];
  }
}

/** The files on a simulated disk, and what of them survives a power cut. */
export class DiskContent {
  #files = new Map<string, SimFile>();
  /** The files by the names that survive a power cut. */
  #durableFiles = new Map<string, SimFile>();

  /** All file names in ascending order. */
  get names(): string[] {
    return [...this.#files.keys()].sort();
  }

  get(name: string): SimFile | undefined {
    return this.#files.get(name);
  }

  /** Creates the file if it does not exist. */
  open(name: string): SimFile {
    const file = this.#files.get(name) ?? new SimFile();
    this.#files.set(name, file);
    return file;
  }

  rename(from: string, to: string): void {
    const file = this.open(from);
    this.#files.delete(from);
    this.#files.set(to, file);
  }

  remove(name: string): void {
    this.#files.delete(name);
  }

  /** Replaces a file durably, as no program would. */
  overwrite(name: string, bytes: Uint8Array): void {
    this.remove(name);
    const file = this.open(name);
    file.append(bytes);
    file.sync();
    this.syncNames();
  }

  /** Makes all created, renamed and removed names durable. */
  syncNames(): void {
    this.#durableFiles = new Map(this.#files);
  }

  /**
   * @param keepsNames whether name changes remain that were not synced
   * @param keptBytes how many of a file's unsynced bytes remain
   */
  cutPower(keepsNames: boolean, keptBytes: (unsynced: number) => number): void {
    if (!keepsNames) this.#files = new Map(this.#durableFiles);
    for (const file of this.#files.values()) file.cutPower(keptBytes);
    this.syncNames();
  }
}
