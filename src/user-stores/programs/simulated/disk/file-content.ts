import type { Random } from '../../../../base/random.ts';
import { drawTornLength, SECTOR_BYTES, Unsynced, type UnsyncedChange } from './data-loss.ts';

/** A write to a file, with what is needed to undo it at a power cut. */
interface Write extends UnsyncedChange {
  readonly from: number;
  /** 0 if only the size changed. */
  readonly length: number;
  /** What was there before, from `from` on. It is shorter than `length` where the file grew. */
  readonly replaced: Uint8Array;
  readonly sizeBefore: number;
}

/** A part of a file that a failed sync has not written. */
interface Lost {
  readonly from: number;
  /** What is on the disk instead. */
  readonly durable: Uint8Array;
}

/** The bytes of a file, and which of them survive a power cut. */
export class FileContent {
  #buffer = new Uint8Array(0);
  #size = 0;
  readonly #unsynced = new Unsynced<Write>();
  #lost: Lost[] = [];

  get size(): number {
    return this.#size;
  }

  get hasUnsynced(): boolean {
    return this.#unsynced.changes.length > 0;
  }

  read(from: number, length: number): Uint8Array {
    return this.#buffer.subarray(Math.min(from, this.#size), Math.min(from + length, this.#size));
  }

  write(from: number, bytes: Uint8Array): void {
    this.#remember(from, bytes.length, Math.min(from + bytes.length, this.#size));
    this.#put(from, bytes);
  }

  resize(size: number): void {
    this.#remember(Math.min(size, this.#size), 0, this.#size);
    this.#setSize(size);
  }

  sync(): void {
    for (const { from, length } of this.#unsynced.changes) this.#reachDisk(from, length);
    this.#unsynced.clear();
  }

  /**
   * A sync failed. As on Linux, the data can still be read, but it counts as written. So no later
   * sync writes it, and after the next power cut it is gone.
   */
  failSync(): void {
    for (const { from, length, replaced } of this.#unsynced.changes) {
      const durable = new Uint8Array(length);
      durable.set(replaced.subarray(0, length));
      this.#lost.push({ from, durable });
    }
    this.#unsynced.clear();
  }

  /** @param random decides how many of the unsynced changes remain; null: none */
  cutPower(random: Random | null): void {
    const writes = this.#unsynced.changes;
    const kept = random?.between(0, writes.length) ?? 0;
    const torn = writes[kept];
    for (const write of writes.slice(kept + 1).reverse()) this.#undo(write);
    for (const { from, length } of writes.slice(0, kept)) this.#reachDisk(from, length);
    if (torn !== undefined) {
      this.#tear(torn, random ? drawTornLength(torn.from, torn.length, SECTOR_BYTES, random) : 0);
    }
    for (const { from, durable } of this.#lost.reverse()) {
      this.#buffer.set(durable.subarray(0, Math.max(0, this.#size - from)), from);
    }
    this.#lost = [];
    this.#unsynced.clear();
  }

  #remember(from: number, length: number, replacedTo: number): void {
    const replaced = this.#buffer.slice(from, Math.max(from, replacedTo));
    const sizeBefore = this.#size;
    this.#unsynced.add({ from, length, replaced, sizeBefore, keptBytes: replaced.length });
  }

  #undo({ from, replaced, sizeBefore }: Write): void {
    this.#setSize(sizeBefore);
    this.#buffer.set(replaced, from);
  }

  /** Undoes a write but for its first bytes. */
  #tear(write: Write, length: number): void {
    const part = this.read(write.from, length).slice();
    this.#undo(write);
    if (part.length === 0) return;
    this.#put(write.from, part);
    this.#reachDisk(write.from, part.length);
  }

  #put(from: number, bytes: Uint8Array): void {
    this.#setSize(Math.max(this.#size, from + bytes.length));
    this.#buffer.set(bytes, from);
  }

  /** New bytes are zeros. */
  #setSize(size: number): void {
    if (size > this.#buffer.length) {
      const larger = new Uint8Array(Math.max(size, 2 * this.#buffer.length, 256));
      larger.set(this.#buffer.subarray(0, this.#size));
      this.#buffer = larger;
    } else if (size > this.#size) this.#buffer.fill(0, this.#size, size);
    this.#size = size;
  }

  /** This part is on the disk now, so an earlier failed sync has no effect on it. */
  #reachDisk(from: number, length: number): void {
    if (this.#lost.length === 0) return;
    const to = from + length;
    this.#lost = this.#lost.flatMap((lost) => {
      const end = lost.from + lost.durable.length;
      const before = lost.durable.subarray(0, Math.max(0, from - lost.from));
      const after = lost.durable.subarray(Math.max(0, to - lost.from));
      return [
        { from: lost.from, durable: before },
        { from: Math.max(lost.from, Math.min(to, end)), durable: after },
      ].filter(({ durable }) => durable.length > 0);
    });
  }
}
