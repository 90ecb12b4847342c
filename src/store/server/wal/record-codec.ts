import { crcAt, FRAME_BYTES, typeAt, uint48At, verifiedEnd, writeFrame } from './record-frame.ts';
import { RECORD_TYPES, type SegmentHeader, type WalRecord } from './record-types.ts';

/** Segment (4), position (6), CRC (4), incarnation (6), term (6), vote (6), last index (6). */
export const HEADER_BYTES: number = FRAME_BYTES + 38;
/** Index and term, stored before the command of an entry. */
const ENTRY_PREFIX_BYTES = 12;

/** Encodes a segment header. It is not part of the CRC chain, which skips it. */
export function encodeHeader(header: SegmentHeader): Uint8Array {
  const bytes = Buffer.alloc(HEADER_BYTES);
  bytes.writeUInt32BE(header.segment, FRAME_BYTES);
  bytes.writeUIntBE(header.position, FRAME_BYTES + 4, 6);
  bytes.writeUInt32BE(header.crc, FRAME_BYTES + 10);
  bytes.writeUIntBE(header.incarnation, FRAME_BYTES + 14, 6);
  bytes.writeUIntBE(header.hardState.term, FRAME_BYTES + 20, 6);
  bytes.writeUIntBE(header.hardState.votedFor ?? 0, FRAME_BYTES + 26, 6);
  bytes.writeUIntBE(header.lastIndex, FRAME_BYTES + 32, 6);
  writeFrame(bytes, 0, RECORD_TYPES.header, HEADER_BYTES, 0);
  return bytes;
}

/**
 * Decodes the header at the start of a segment of the log.
 *
 * @returns null if the bytes do not start with a valid header
 */
export function decodeHeader(bytes: Buffer): SegmentHeader | null {
  if (verifiedEnd(bytes, 0, 0) !== HEADER_BYTES || typeAt(bytes, 0) !== RECORD_TYPES.header) {
    return null;
  }
  const votedFor = uint48At(bytes, FRAME_BYTES + 26);
  return {
    segment: bytes.readUInt32BE(FRAME_BYTES),
    position: uint48At(bytes, FRAME_BYTES + 4),
    crc: bytes.readUInt32BE(FRAME_BYTES + 10),
    incarnation: uint48At(bytes, FRAME_BYTES + 14),
    hardState: {
      term: uint48At(bytes, FRAME_BYTES + 20),
      votedFor: votedFor === 0 ? null : votedFor,
    },
    lastIndex: uint48At(bytes, FRAME_BYTES + 32),
  };
}

/**
 * An upper bound for the size of the encoded record. UTF-8 needs at most three bytes per character.
 */
function maxRecordBytes(record: WalRecord): number {
  if (record.type !== 'entry') return FRAME_BYTES + 100;
  const { command, configuration } = record.entry;
  const text = configuration === undefined ? command : JSON.stringify(configuration);
  return FRAME_BYTES + ENTRY_PREFIX_BYTES + 3 * text.length;
}

/**
 * Encodes a record into `bytes` at `at`, where there must be enough room.
 *
 * @param crc CRC of the record before
 * @returns where the record ends
 * @throws RangeError if the record is too long to be read back
 */
function writeRecord(bytes: Buffer, at: number, record: WalRecord, crc: number): number {
  const start = at + FRAME_BYTES;
  const json = (type: number, value: unknown) =>
    writeFrame(bytes, at, type, start + bytes.write(JSON.stringify(value), start), crc);
  switch (record.type) {
    case 'incarnation':
      return json(RECORD_TYPES.incarnation, record.incarnation);
    case 'hardState':
      return json(RECORD_TYPES.hardState, record.hardState);
    case 'truncate':
      return json(RECORD_TYPES.truncate, record.from);
    case 'snapshot': {
      const { index, term, keepsSuffix } = record;
      return json(RECORD_TYPES.snapshot, { index, term, keepsSuffix });
    }
    case 'entry': {
      const { index, term, command, configuration } = record.entry;
      bytes.writeUIntBE(index, start, 6);
      bytes.writeUIntBE(term, start + 6, 6);
      if (configuration !== undefined) {
        const from = start + ENTRY_PREFIX_BYTES;
        const end = from + bytes.write(JSON.stringify(configuration), from);
        return writeFrame(bytes, at, RECORD_TYPES.entryConfiguration, end, crc);
      }
      const isUtf8 = command.isWellFormed();
      const from = start + ENTRY_PREFIX_BYTES;
      const end = from + bytes.write(command, from, isUtf8 ? 'utf8' : 'utf16le');
      return writeFrame(bytes, at, isUtf8 ? RECORD_TYPES.entry : RECORD_TYPES.entryUtf16, end, crc);
    }
  }
}

/**
 * Decodes a valid record.
 *
 * @param commands decoder for the same bytes
 * @returns null if the type does not belong in a log, or only at the start of a segment
 */
export function readRecord(
  bytes: Buffer,
  at: number,
  end: number,
  commands: CommandDecoder,
): WalRecord | null {
  const start = at + FRAME_BYTES;
  const type = typeAt(bytes, at);
  const json = () => JSON.parse(bytes.toString('utf8', start, end));
  switch (type) {
    case RECORD_TYPES.entry:
    case RECORD_TYPES.entryUtf16: {
      const index = uint48At(bytes, start);
      const term = uint48At(bytes, start + 6);
      const from = start + ENTRY_PREFIX_BYTES;
      const isUtf8 = type === RECORD_TYPES.entry;
      const command = isUtf8 ? commands.decode(from, end) : bytes.toString('utf16le', from, end);
      return { type: 'entry', entry: { index, term, command } };
    }
    case RECORD_TYPES.entryConfiguration: {
      const index = uint48At(bytes, start);
      const term = uint48At(bytes, start + 6);
      const configuration = JSON.parse(bytes.toString('utf8', start + ENTRY_PREFIX_BYTES, end));
      return { type: 'entry', entry: { index, term, command: '', configuration } };
    }
    case RECORD_TYPES.incarnation:
      return { type: 'incarnation', incarnation: json() };
    case RECORD_TYPES.hardState:
      return { type: 'hardState', hardState: json() };
    case RECORD_TYPES.truncate:
      return { type: 'truncate', from: json() };
    case RECORD_TYPES.snapshot:
      return { type: 'snapshot', ...json() };
    default:
      return null;
  }
}

const INITIAL_BYTES = 64 * 1024;

/**
 * Encodes records into one buffer and chains their CRCs. Two buffers take turns: one is filled
 * while the disk still reads the other.
 */
export class RecordEncoder {
  #bytes: Buffer = Buffer.allocUnsafe(INITIAL_BYTES);
  #spare: Buffer = Buffer.allocUnsafe(INITIAL_BYTES);
  #length = 0;
  #crc: number;

  /** @param crc CRC of the record before the first one */
  constructor(crc: number) {
    this.#crc = crc;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** CRC of the last record. */
  get crc(): number {
    return this.#crc;
  }

  add(record: WalRecord): void {
    const needed = this.#length + maxRecordBytes(record);
    if (needed > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(needed, 2 * this.#bytes.length));
      this.#bytes.copy(larger, 0, 0, this.#length);
      this.#bytes = larger;
    }
    const at = this.#length;
    this.#length = writeRecord(this.#bytes, at, record, this.#crc);
    this.#crc = crcAt(this.#bytes, at);
  }

  /** Returns the bytes added since the last call. They stay valid until the next call. */
  take(): Uint8Array {
    const taken = this.#bytes.subarray(0, this.#length);
    [this.#bytes, this.#spare] = [this.#spare, this.#bytes];
    this.#length = 0;
    return taken;
  }
}

/**
 * Size of the text that is decoded in one piece. It stays in memory as long as one of its commands.
 */
const WINDOW_BYTES = 512 * 1024;

/**
 * Decodes the commands in a segment. Most are pure ASCII, where every byte is one character. For
 * those, a large part of the segment becomes one string and each command is a slice of it. With a
 * million separate strings, every garbage collection would copy them until they are promoted to the
 * old generation.
 */
export class CommandDecoder {
  readonly #bytes: Buffer;
  readonly #view: DataView;
  /** The text of the bytes from `#from`, one character per byte. */
  #window = '';
  #from = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Decodes the UTF-8 text from byte `from` up to, but not including, byte `to`. */
  decode(from: number, to: number): string {
    const isLong = to - from > WINDOW_BYTES;
    if (isLong || !isAscii(this.#view, from, to)) return this.#bytes.toString('utf8', from, to);
    if (from < this.#from || to > this.#from + this.#window.length) {
      this.#window = this.#bytes.toString('latin1', from, from + WINDOW_BYTES);
      this.#from = from;
    }
    return this.#window.slice(from - this.#from, to - this.#from);
  }
}

/** Whether all bytes are ASCII. Checks four bytes at a time. */
function isAscii(view: DataView, from: number, to: number): boolean {
  let all = 0;
  let at = from;
  for (; at + 4 <= to; at += 4) all |= view.getInt32(at);
  for (; at < to; at++) all |= view.getInt8(at);
  return (all & 0x80808080) === 0;
}
