import type { ProgramDisk } from '../../disk/disk-call.ts';
import type { ProgramClock } from '../../thread/program-clock.ts';

/** An import of a program. It returns an error number. Integers of 64 bits are BigInts. */
// biome-ignore lint/suspicious/noExplicitAny: their parameters differ
export type WasiCall = (...args: any[]) => number;
export type WasiCalls = Readonly<Record<string, WasiCall>>;

/** Standard input that has arrived and was not read yet. */
export interface Input {
  readonly length: number;
  /** Fills `target` as far as possible, and returns how much that was. */
  read(target: Uint8Array): number;
}

/** What the calls of a program need from the simulator. */
export interface CallHost {
  readonly memory: ProgramMemory;
  readonly clock: ProgramClock;
  readonly input: Input;
  readonly disk: ProgramDisk;
  /**
   * Lets a call take some time. Others have their turn if the program's time is far ahead of
   * theirs.
   */
  spend(ns: number): void;
  /**
   * Waits until a time on the monotonic clock. It may return earlier: when input arrives, or a
   * clock was set.
   */
  wait(deadlineNs: number, wakesOnInput: boolean): void;
  /** Writes to standard output (1) or standard error (2). */
  write(stream: 1 | 2, bytes: Uint8Array): void;
}

/** A part of a program's memory that a call reads or fills. */
export interface MemoryRange {
  readonly at: number;
  readonly length: number;
}

/** The limit for the memory of a program. */
export const MAX_MEMORY_BYTES: number = 2 ** 30;

/** The memory of a program. Its views are replaced when it grows. */
export class ProgramMemory {
  #memory: WebAssembly.Memory | null = null;
  #view = new DataView(new ArrayBuffer(0));
  #bytes = new Uint8Array(0);
  #isShared = false;

  /** The memory exists only after the program was instantiated with its imports. */
  attach(memory: WebAssembly.Memory): void {
    this.#memory = memory;
    this.#isShared = memory.buffer instanceof SharedArrayBuffer;
    this.#renewViews();
  }

  get view(): DataView {
    if (this.#isStale) this.#renewViews();
    return this.#view;
  }

  get bytes(): Uint8Array {
    if (this.#isStale) this.#renewViews();
    return this.#bytes;
  }

  /** Valid until the program continues. */
  read(at: number, length: number): Uint8Array {
    return this.bytes.subarray(at, at + length);
  }

  /** The buffers of a read or a write, from a list of (address, length). */
  buffers(at: number, count: number): MemoryRange[] {
    const { view } = this;
    const buffers: MemoryRange[] = [];
    for (let n = 0; n < count; n++) {
      const length = view.getUint32(at + 8 * n + 4, true);
      if (length > 0) buffers.push({ at: view.getUint32(at + 8 * n, true), length });
    }
    return buffers;
  }

  /** Reading `memory.buffer` is slow. Growth empties the old views, unless the memory is shared. */
  get #isStale(): boolean {
    return this.#isShared ? this.#view.buffer !== this.#memory?.buffer : this.#bytes.length === 0;
  }

  #renewViews(): void {
    const buffer = this.#memory?.buffer ?? new ArrayBuffer(0);
    this.#view = new DataView(buffer);
    this.#bytes = new Uint8Array(buffer);
  }
}
