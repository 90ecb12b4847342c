import { CommandDecoder, decodeHeader, HEADER_BYTES, readRecord } from './record-codec.ts';
import { computedCrc, crcAt, statedEnd, verifiedEnd } from './record-frame.ts';
import type { SegmentHeader, WalRecord } from './record-types.ts';

/** The result of reading a segment. */
export interface SegmentEnd {
  /** Null if the header itself is incomplete. */
  readonly header: SegmentHeader | null;
  /** Where the last valid record ends. */
  readonly validBytes: number;
  /** CRC of the last valid record. */
  readonly crc: number;
  /**
   * What follows the last valid record. `clean`: nothing. `torn`: the start of a record whose write
   * never finished. `corrupted`: unreadable bytes with valid records after them.
   */
  readonly end: 'clean' | 'torn' | 'corrupted';
}

/** Called for each valid record in order, with its first byte and the byte after its last. */
export type OnRecord = (record: WalRecord, from: number, to: number) => void;

/** The header of a segment; null if it is incomplete. */
export function readHeader(segment: Uint8Array): SegmentHeader | null {
  return decodeHeader(Buffer.from(segment.buffer, segment.byteOffset, segment.byteLength));
}

/** Reads a segment up to its end or the first invalid record. */
export function readSegment(segment: Uint8Array, onRecord: OnRecord): SegmentEnd {
  const bytes = Buffer.from(segment.buffer, segment.byteOffset, segment.byteLength);
  const header = decodeHeader(bytes);
  if (header === null) return { header, validBytes: 0, crc: 0, end: endWithoutHeader(bytes) };
  const commands = new CommandDecoder(bytes);
  let { crc } = header;
  let at = HEADER_BYTES;
  while (at < bytes.length) {
    const end = verifiedEnd(bytes, at, crc);
    const record = end === 0 ? null : readRecord(bytes, at, end, commands);
    if (record === null) {
      const isCorrupted = isRecordAfter(bytes, at, crc);
      return { header, validBytes: at, crc, end: isCorrupted ? 'corrupted' : 'torn' };
    }
    onRecord(record, at, end);
    crc = crcAt(bytes, at);
    at = end;
  }
  return { header, validBytes: at, crc, end: 'clean' };
}

/**
 * The header is written first, together with records. If anything follows it, it was complete once.
 */
function endWithoutHeader(bytes: Buffer): SegmentEnd['end'] {
  if (bytes.length === 0) return 'clean';
  const isTorn = bytes.length <= HEADER_BYTES || bytes.every((byte) => byte === 0);
  return isTorn ? 'torn' : 'corrupted';
}

/**
 * Distinguishes corruption from a torn tail. An interrupted write is the last thing in its file. If
 * a valid record follows, then bytes changed that had been written and perhaps acknowledged.
 *
 * A record can only be verified with the CRC of the one before. For a record right after the
 * invalid one, that is the CRC stored in the invalid record or, if exactly this field changed, its
 * actual CRC. Further on it is the stored CRC of the record before, whatever that is.
 */
function isRecordAfter(bytes: Buffer, invalidAt: number, crc: number): boolean {
  if (invalidAt + 4 > bytes.length) return false;
  const before = [crcAt(bytes, invalidAt), computedCrc(bytes, invalidAt, crc)];
  for (let at = invalidAt + 1; at < bytes.length; at++) {
    const end = statedEnd(bytes, at);
    if (end === 0) continue;
    if (before.some((each) => verifiedEnd(bytes, at, each) > 0)) return true;
    if (verifiedEnd(bytes, end, crcAt(bytes, at)) > 0) return true;
  }
  return false;
}
