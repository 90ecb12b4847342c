import { asBuffer, type SharedMemory, surelyFits } from './shared-memory.ts';

/** A part of what a program wrote to standard output (1) or standard error (2). */
export interface Output {
  readonly stream: 1 | 2;
  /** The true time at which it was written. */
  readonly atNs: number;
  /** Shared memory, so it is valid only until the thread's next turn. */
  readonly bytes: Buffer;
}

/**
 * Each record has a time, a stream and a length before its bytes, and begins at a multiple of 8.
 */
const HEADER_BYTES = 16;

/**
 * What a program writes during its turn. Its thread adds the records, and the simulator reads them.
 */
export class OutputRecords {
  readonly #output: Buffer;
  readonly #view: DataView;
  #length = 0;

  constructor({ output }: SharedMemory) {
    this.#output = asBuffer(output);
    this.#view = new DataView(output.buffer, output.byteOffset, output.length);
  }

  /** Returns how much there was room for. */
  write(stream: 1 | 2, atNs: number, bytes: Uint8Array): number {
    const length = Math.min(bytes.length, Math.max(0, this.#room));
    if (length === 0) return 0;
    const part = length === bytes.length ? bytes : bytes.subarray(0, length);
    this.#output.set(part, this.#length + HEADER_BYTES);
    this.#endRecord(stream, atNs, length);
    return length;
  }

  /** Writes nothing and returns false if the text may not fit. */
  writeText(stream: 1 | 2, atNs: number, text: string): boolean {
    if (!surelyFits(text, this.#room)) return false;
    if (text !== '') {
      this.#endRecord(stream, atNs, this.#output.write(text, this.#length + HEADER_BYTES));
    }
    return true;
  }

  /** Begins anew, and returns how much was collected. */
  take(): number {
    const length = this.#length;
    this.#length = 0;
    return length;
  }

  /** @param length what `take` has returned in the thread */
  read(length: number): Output[] {
    const view = this.#view;
    const records: Output[] = [];
    for (let at = 0; at < length; ) {
      const bytesFrom = at + HEADER_BYTES;
      const size = view.getUint32(at + 12);
      records.push({
        atNs: view.getFloat64(at),
        stream: view.getUint32(at + 8) === 1 ? 1 : 2,
        bytes: this.#output.subarray(bytesFrom, bytesFrom + size),
      });
      at = findRecordEnd(at, size);
    }
    return records;
  }

  get #room(): number {
    return this.#output.length - this.#length - HEADER_BYTES;
  }

  #endRecord(stream: 1 | 2, atNs: number, length: number): void {
    this.#view.setFloat64(this.#length, atNs);
    this.#view.setUint32(this.#length + 8, stream);
    this.#view.setUint32(this.#length + 12, length);
    this.#length = findRecordEnd(this.#length, length);
  }
}

function findRecordEnd(at: number, length: number): number {
  return Math.ceil((at + HEADER_BYTES + length) / 8) * 8;
}
