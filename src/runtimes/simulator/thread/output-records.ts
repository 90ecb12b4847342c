import type { SharedMemory } from './shared-memory.ts';

/** A part of what a program wrote to standard output (1) or standard error (2). */
export interface Output {
  readonly stream: 1 | 2;
  /** The true time at which it was written. */
  readonly atNs: number;
  readonly bytes: Uint8Array;
}

/**
 * Each record has a time, a stream and a length before its bytes, and begins at a multiple of 8.
 */
const HEADER_BYTES = 16;

/** Collects what a program writes during its turn. */
export class OutputWriter {
  readonly #output: Uint8Array;
  readonly #view: DataView;
  #length = 0;

  constructor({ output }: SharedMemory) {
    this.#output = output;
    this.#view = new DataView(output.buffer, output.byteOffset, output.length);
  }

  /** Returns how much there was room for. */
  write({ stream, atNs, bytes }: Output): number {
    const room = this.#output.length - this.#length - HEADER_BYTES;
    const length = Math.min(bytes.length, Math.max(0, room));
    if (length === 0) return 0;
    this.#view.setFloat64(this.#length, atNs);
    this.#view.setUint32(this.#length + 8, stream);
    this.#view.setUint32(this.#length + 12, length);
    this.#output.set(bytes.subarray(0, length), this.#length + HEADER_BYTES);
    this.#length = findRecordEnd(this.#length, length);
    return length;
  }

  /** Begins anew, and returns how much was collected. */
  take(): number {
    const length = this.#length;
    this.#length = 0;
    return length;
  }
}

/** Copies what a program wrote during its turn. */
export function readOutput({ output }: SharedMemory, length: number): Output[] {
  if (length === 0) return [];
  const view = new DataView(output.buffer, output.byteOffset, output.length);
  const records: Output[] = [];
  for (let at = 0; at < length; ) {
    const bytesFrom = at + HEADER_BYTES;
    const size = view.getUint32(at + 12);
    records.push({
      atNs: view.getFloat64(at),
      stream: view.getUint32(at + 8) === 1 ? 1 : 2,
      bytes: Buffer.from(output.subarray(bytesFrom, bytesFrom + size)),
    });
    at = findRecordEnd(at, size);
  }
  return records;
}

function findRecordEnd(at: number, length: number): number {
  return Math.ceil((at + HEADER_BYTES + length) / 8) * 8;
}
