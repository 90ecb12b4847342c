import { crc32 } from 'node:zlib';
import { RECORD_TYPES } from './record-types.ts';

/**
 * The frame around every record, in log segments and in snapshot files. On disk, with big-endian
 * integers: CRC-32 of everything after it (4 bytes), payload length (4), type (1), payload. Each
 * CRC continues the one of the record before, so a missing, repeated or foreign record is detected
 * as reliably as a changed one.
 */
export const FRAME_BYTES = 9;
const LENGTH_AT = 4;
const TYPE_AT = 8;
/**
 * Maximum payload length. It keeps the first length byte 0, which never occurs in JSON text. So the
 * JSON of a command cannot contain the bytes of a valid record.
 */
const MAX_PAYLOAD_BYTES = 2 ** 24 - 1;

/**
 * Writes the frame around a payload that is already in place.
 *
 * @param end where the payload ends
 * @param crc CRC of the record before
 * @returns `end`
 */
export function writeFrame(
  bytes: Buffer,
  at: number,
  type: number,
  end: number,
  crc: number,
): number {
  const length = end - at - FRAME_BYTES;
  if (length > MAX_PAYLOAD_BYTES) throw new RangeError(`a record of ${length} bytes is too long`);
  bytes.writeUInt32BE(length, at + LENGTH_AT);
  bytes.writeUInt8(type, at + TYPE_AT);
  bytes.writeUInt32BE(computeCrc(bytes, at + LENGTH_AT, end, crc), at);
  return end;
}

export function typeAt(bytes: Buffer, at: number): number {
  return bytes.readUInt8(at + TYPE_AT);
}

/**
 * Reads a six-byte integer. `readUIntBE` would return a double even for a small number. Objects
 * that hold doubles take more memory, and V8 has to migrate them all when an entry with small
 * integers is added later.
 */
export function uint48At(bytes: Buffer, at: number): number {
  const high = bytes.readUInt16BE(at);
  const low = bytes.readUInt32BE(at + 2);
  return high === 0 ? low : high * 2 ** 32 + low;
}

/** The CRC stored in the record at `at`. The next record continues it. */
export function crcAt(bytes: Buffer, at: number): number {
  return bytes.readUInt32BE(at);
}

/** Where the record at `at` ends according to its length; 0 if there cannot be a record. */
export function statedEnd(bytes: Buffer, at: number): number {
  if (at + FRAME_BYTES > bytes.length) return 0;
  const length = bytes.readUInt32BE(at + LENGTH_AT);
  const end = at + FRAME_BYTES + length;
  if (length > MAX_PAYLOAD_BYTES || end > bytes.length) return 0;
  const type = typeAt(bytes, at);
  return type >= RECORD_TYPES.header && type <= RECORD_TYPES.entryConfiguration ? end : 0;
}

/**
 * Where the record at `at` ends, if it is valid and follows a record with this CRC; otherwise 0.
 */
export function verifiedEnd(bytes: Buffer, at: number, crc: number): number {
  const end = statedEnd(bytes, at);
  if (end === 0) return 0;
  return computeCrc(bytes, at + LENGTH_AT, end, crc) === crcAt(bytes, at) ? end : 0;
}

/** The CRC that the record at `at` should have according to its bytes, if its length is right. */
export function computedCrc(bytes: Buffer, at: number, crc: number): number {
  const end = statedEnd(bytes, at);
  return end === 0 ? crc : computeCrc(bytes, at + LENGTH_AT, end, crc);
}

/** From this length on, zlib is faster despite the cost of the call. */
const ZLIB_FROM_BYTES = 384;

/** Eight lookup tables. Table `i` is for a byte that is followed by `i` more bytes. */
const TABLES: Int32Array = makeTables();

/**
 * CRC-32 of the bytes from `from` up to, but not including, `to`; at least one byte.
 *
 * @param crc CRC of the bytes before, which this one continues
 */
export function computeCrc(bytes: Buffer, from: number, to: number, crc: number): number {
  if (to - from >= ZLIB_FROM_BYTES) return crc32(bytes.subarray(from, to), crc);
  let sum = ~crc;
  let at = from;
  for (; at + 8 <= to; at += 8) {
    sum =
      table(7, sum ^ byteAt(bytes, at)) ^
      table(6, (sum >>> 8) ^ byteAt(bytes, at + 1)) ^
      table(5, (sum >>> 16) ^ byteAt(bytes, at + 2)) ^
      table(4, (sum >>> 24) ^ byteAt(bytes, at + 3)) ^
      table(3, byteAt(bytes, at + 4)) ^
      table(2, byteAt(bytes, at + 5)) ^
      table(1, byteAt(bytes, at + 6)) ^
      table(0, byteAt(bytes, at + 7));
  }
  for (; at < to; at++) sum = table(0, sum ^ byteAt(bytes, at)) ^ (sum >>> 8);
  return ~sum >>> 0;
}

function table(number: number, byte: number): number {
  return TABLES[(number << 8) | (byte & 255)] as number;
}

function byteAt(bytes: Buffer, at: number): number {
  return bytes[at] as number;
}

function makeTables(): Int32Array {
  const tables = new Int32Array(8 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let sum = byte;
    for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? (sum >>> 1) ^ 0xedb88320 : sum >>> 1;
    tables[byte] = sum;
  }
  for (let byte = 0; byte < 256; byte++) {
    let sum = tables[byte] as number;
    for (let number = 1; number < 8; number++) {
      sum = (tables[sum & 255] as number) ^ (sum >>> 8);
      tables[(number << 8) | byte] = sum;
    }
  }
  return tables;
}
