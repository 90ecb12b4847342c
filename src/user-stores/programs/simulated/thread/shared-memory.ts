/**
 * What the simulator and the thread of a node share. Only the one whose turn it is may touch it.
 */
export interface SharedMemory {
  /** See `TURN` and `THREAD_ID`. */
  readonly state: Int32Array;
  /** The fields of a message. Their order is that of the functions that write it. */
  readonly numbers: Float64Array;
  /** Paths and data of a call of the disk, or how to start the program. */
  readonly bytes: Uint8Array;
  /** New standard input. */
  readonly input: Uint8Array;
  /** What the program wrote since its last turn, see output-records.ts. */
  readonly output: Uint8Array;
}

/** What a thread gets when it starts. It runs this program again and again. */
export interface ThreadData<Program = unknown> {
  readonly shared: SharedMemory;
  readonly program: Program;
}

/** Whose turn it is. */
export const TURN = 0;
export const SIMULATOR = 0;
export const NODE = 1;
/** The operating system's number of the thread, or one of the next two values. */
export const THREAD_ID = 1;
export const NOT_STARTED = 0;
export const UNKNOWN_ID = -1;

const INPUT_BYTES = 1 << 18;
const OUTPUT_BYTES = 1 << 20;
/** Room for the most that one call of the disk moves, and for two paths. */
const CALL_BYTES = (1 << 20) + (1 << 14);

/** A view with the methods of `Buffer`, which do not survive the way to a thread. */
export function asBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}

/** Decides without encoding the text: a UTF-16 code unit takes at most 3 bytes in UTF-8. */
export function surelyFits(text: string, roomBytes: number): boolean {
  return 3 * text.length <= roomBytes;
}

const EMPTY = Buffer.alloc(0);

/** Small copies come from Node's pool. `slice` would allocate memory outside the heap for each. */
export function copyBytes(source: Uint8Array, from: number, length: number): Buffer {
  if (length === 0) return EMPTY;
  const copy = Buffer.allocUnsafe(length);
  copy.set(source.subarray(from, from + length));
  return copy;
}

export function newSharedMemory(): SharedMemory {
  return {
    state: new Int32Array(new SharedArrayBuffer(8)),
    numbers: new Float64Array(new SharedArrayBuffer(8 * 16)),
    bytes: new Uint8Array(new SharedArrayBuffer(CALL_BYTES)),
    input: new Uint8Array(new SharedArrayBuffer(INPUT_BYTES)),
    output: new Uint8Array(new SharedArrayBuffer(OUTPUT_BYTES)),
  };
}
