import type { Snapshot } from '../../raft/index.ts';
import { runInOrder } from '../disk-steps.ts';
import type { Disk, DiskCallback } from '../host.ts';
import type { Corruption } from '../wal/corruption.ts';
import { crcAt, FRAME_BYTES, typeAt, verifiedEnd, writeFrame } from '../wal/record-frame.ts';
import { RECORD_TYPES } from '../wal/record-types.ts';

/**
 * A snapshot file is a chain of records (../wal/record-frame.ts): one for each part, with the
 * number of characters before it, and an end record with the total number of characters.
 */
const OFFSET_BYTES = 6;

/**
 * File name of a snapshot of the state after `index` entries. Sorting the names sorts the indexes.
 */
export function snapshotName(index: number): string {
  return `snapshot-${String(index).padStart(15, '0')}.snap`;
}

/** File name while the snapshot is being written. */
export function temporaryName(index: number): string {
  return `${snapshotName(index)}.tmp`;
}

/** The snapshots among the files of a folder, in order, and those that were never finished. */
export function snapshotsAmong(names: readonly string[]): {
  readonly snapshots: readonly string[];
  readonly temporary: readonly string[];
} {
  const snapshots = names.filter((name) => /^snapshot-\d{15}\.snap$/.test(name)).sort();
  return { snapshots, temporary: names.filter((name) => /^snapshot-\d+\.snap\.tmp$/.test(name)) };
}

/** The index in a snapshot's file name. */
export function parseSnapshotIndex(name: string): number {
  return Number(/\d+/.exec(name)?.[0]);
}

/**
 * Writes one snapshot file, part by part. It has a temporary name until everything is synced. So a
 * file with the final name is always complete, even after a power cut.
 */
export class SnapshotWriter {
  readonly #disk: Disk;
  readonly #index: number;
  readonly #encoder = new SnapshotEncoder();

  /** @param index last entry that the snapshot covers */
  constructor(disk: Disk, index: number) {
    this.#disk = disk;
    this.#index = index;
  }

  add(part: string, done: DiskCallback): void {
    this.#disk.append(temporaryName(this.#index), this.#encoder.part(part), done);
  }

  /** Calls `done` when the snapshot is durable under its final name. */
  finish(done: DiskCallback): void {
    const temporary = temporaryName(this.#index);
    const name = snapshotName(this.#index);
    const disk = this.#disk;
    runInOrder(
      [
        (then) => disk.append(temporary, this.#encoder.end(), then),
        (then) => disk.syncFile(temporary, then),
        (then) => disk.rename(temporary, name, then),
        (then) => disk.syncDirectory(then),
      ],
      done,
    );
  }

  /**
   * Removes the unfinished file. Must not be called while another call is in progress, and must be
   * the last call.
   */
  abandon(done: DiskCallback): void {
    this.#disk.remove(temporaryName(this.#index), done);
  }
}

/** Encodes the records of one snapshot file, in order. */
export class SnapshotEncoder {
  #crc = 0;
  #offset = 0;

  part(text: string): Uint8Array {
    const bytes = this.#record(RECORD_TYPES.snapshotPart, text);
    this.#offset += text.length;
    return bytes;
  }

  end(): Uint8Array {
    return this.#record(RECORD_TYPES.snapshotEnd, '');
  }

  #record(type: number, text: string): Uint8Array {
    const start = FRAME_BYTES + OFFSET_BYTES;
    const bytes = Buffer.alloc(start + Buffer.byteLength(text));
    bytes.writeUIntBE(this.#offset, FRAME_BYTES, OFFSET_BYTES);
    bytes.write(text, start);
    writeFrame(bytes, 0, type, bytes.length, this.#crc);
    this.#crc = crcAt(bytes, 0);
    return bytes;
  }
}

/**
 * Reads the parts of a snapshot file, or reports where it is corrupted. A file with this name was
 * complete once.
 */
export function readSnapshotFile(
  file: string,
  content: Uint8Array,
): { readonly parts: Snapshot['parts'] } | { readonly corruption: Corruption } {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  const corrupted = (offset: number, problem: string) => ({
    corruption: { file, offset, bytes: bytes.length, problem },
  });
  const parts: string[] = [];
  let length = 0;
  let crc = 0;
  let at = 0;
  while (at < bytes.length) {
    const end = verifiedEnd(bytes, at, crc);
    if (end < at + FRAME_BYTES + OFFSET_BYTES) return corrupted(at, 'a part is unreadable');
    const type = typeAt(bytes, at);
    const offset = bytes.readUIntBE(at + FRAME_BYTES, OFFSET_BYTES);
    if (offset !== length)
      return corrupted(at, `a part starts at character ${offset}, but ${length} come before it`);
    if (type === RECORD_TYPES.snapshotEnd) {
      return end === bytes.length ? { parts } : corrupted(end, 'there are bytes after its end');
    }
    if (type !== RECORD_TYPES.snapshotPart) return corrupted(at, 'a record of another type');
    const part = bytes.toString('utf8', at + FRAME_BYTES + OFFSET_BYTES, end);
    parts.push(part);
    length += part.length;
    crc = crcAt(bytes, at);
    at = end;
  }
  return corrupted(at, 'its end is missing');
}
