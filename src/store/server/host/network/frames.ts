import type { Socket } from 'node:net';

/**
 * Frames: four bytes of length, big-endian, then that many bytes of UTF-8 JSON. Used between nodes
 * and by clients.
 */

const HEADER_BYTES = 4;

/** Maximum size of a frame. A longer one closes the connection. */
const FRAME_LIMIT_BYTES: number = 16 * 1024 * 1024;

/** If more bytes than this are waiting to be sent, the connection counts as stuck and is closed. */
const UNSENT_LIMIT_BYTES = 64 * 1024 * 1024;

/** The first frame in each direction identifies the sender. Nodes add their incarnation. */
export interface Hello {
  readonly hello: number | string;
  readonly incarnation?: number;
}

/** Encodes a value as a frame. */
export function encodeFrame(value: unknown): Buffer {
  return encodeJsonFrame(JSON.stringify(value));
}

/** Encodes JSON text as a frame. */
export function encodeJsonFrame(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(HEADER_BYTES + length);
  frame.writeUInt32BE(length, 0);
  frame.write(text, HEADER_BYTES);
  return frame;
}

/** A received frame: its value, and the size of its JSON in bytes. */
export interface Frame {
  readonly value: unknown;
  readonly bytes: number;
}

/** Splits a stream of bytes into frames, no matter in which chunks it arrives. */
export class FrameDecoder {
  readonly #limitBytes: number;
  #chunks: Buffer[] = [];
  #gatheredBytes = 0;
  /** With fewer bytes, the next frame is certainly incomplete. */
  #neededBytes = HEADER_BYTES;

  /** @param limitBytes maximum size of a frame without its header */
  constructor(limitBytes: number = FRAME_LIMIT_BYTES) {
    this.#limitBytes = limitBytes;
  }

  /**
   * Adds bytes and returns the frames that they complete.
   *
   * @throws Error if a frame is too long or not valid JSON. The decoder must not be used after
   *   that.
   */
  push(chunk: Buffer): Frame[] {
    this.#chunks.push(chunk);
    this.#gatheredBytes += chunk.length;
    if (this.#gatheredBytes < this.#neededBytes) return [];
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    const frames: Frame[] = [];
    let start = 0;
    let needed = HEADER_BYTES;
    while (bytes.length - start >= HEADER_BYTES) {
      const length = this.#checkedLength(bytes.readUInt32BE(start));
      needed = HEADER_BYTES + length;
      if (bytes.length - start < needed) break;
      const text = bytes.toString('utf8', start + HEADER_BYTES, start + needed);
      frames.push({ value: JSON.parse(text), bytes: length });
      start += needed;
      needed = HEADER_BYTES;
    }
    const rest = bytes.subarray(start);
    this.#chunks = rest.length === 0 ? [] : [rest];
    this.#gatheredBytes = rest.length;
    this.#neededBytes = needed;
    return frames;
  }

  #checkedLength(length: number): number {
    if (length <= this.#limitBytes) return length;
    throw new Error(`frame of ${length} bytes; the limit is ${this.#limitBytes}`);
  }
}

/**
 * Writes frames to a socket. All frames written until `sendLater` calls back are sent in one system
 * call.
 */
export class FrameWriter {
  readonly #socket: Socket;
  readonly #sendLater: (send: () => void) => void;
  #frames: Buffer[] = [];
  #waitingBytes = 0;

  /** @param sendLater called with the function that sends the waiting frames */
  constructor(socket: Socket, sendLater: (send: () => void) => void) {
    this.#socket = socket;
    this.#sendLater = sendLater;
  }

  /** Whether the other side reads too slowly. The socket's `drain` event ends this. */
  get congested(): boolean {
    return this.#socket.writableNeedDrain;
  }

  write(value: unknown): void {
    this.writeFrame(encodeFrame(value));
  }

  /** Writes an encoded frame. Lets the caller send one frame to several connections. */
  writeFrame(frame: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    if (socket.writableLength + this.#waitingBytes > UNSENT_LIMIT_BYTES) {
      socket.destroy();
      return;
    }
    if (this.#frames.length === 0) this.#sendLater(this.#send);
    this.#frames.push(frame);
    this.#waitingBytes += frame.length;
  }

  readonly #send = (): void => {
    const [only, ...more] = this.#frames;
    const bytes = more.length > 0 ? Buffer.concat(this.#frames, this.#waitingBytes) : only;
    this.#frames = [];
    this.#waitingBytes = 0;
    if (bytes !== undefined && this.#socket.writable) this.#socket.write(bytes);
  };
}

/** Returns the value as a hello, or null if it is not one. */
export function parseHello(value: unknown): Hello | null {
  if (typeof value !== 'object' || value === null || !('hello' in value)) return null;
  const { hello } = value;
  return typeof hello === 'number' || typeof hello === 'string' ? (value as Hello) : null;
}
