import { crcOf } from './crc.ts';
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
  bytes.writeUInt32BE(crcOf(bytes, at + LENGTH_AT, end, crc), at);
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
  return crcOf(bytes, at + LENGTH_AT, end, crc) === crcAt(bytes, at) ? end : 0;
}

/** The CRC that the record at `at` should have according to its bytes, if its length is right. */
export function computedCrc(bytes: Buffer, at: number, crc: number): number {
  const end = statedEnd(bytes, at);
  return end === 0 ? crc : crcOf(bytes, at + LENGTH_AT, end, crc);
}
