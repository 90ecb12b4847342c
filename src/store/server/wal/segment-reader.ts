import { CommandDecoder, decodeHeader, HEADER_BYTES, readRecord } from './record-codec.ts';
import { computedCrc, crcAt, FRAME_BYTES, statedEnd, verifiedEnd } from './record-frame.ts';
import type { SegmentHeader, WalRecord } from './record-types.ts';

/** Linux writes a file in pages of this size, in any order. */
const PAGE_BYTES = 4096;

/** The result of reading a segment. */
export interface SegmentEnd {
  /** Null if the header itself is incomplete. */
  readonly header: SegmentHeader | null;
  /** Where the last valid record ends. */
  readonly validBytes: number;
  /** CRC of the last valid record. */
  readonly crc: number;
  /**
   * What follows the last valid record. `clean`: nothing. `torn`: the parts of a write that
   * never finished. `corrupted`: other unreadable bytes with valid records after them.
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
      const isCorrupted = !hasHole(bytes, at) && isRecordAfter(bytes, at, crc);
      return { header, validBytes: at, crc, end: isCorrupted ? 'corrupted' : 'torn' };
    }
    onRecord(record, at, end);
    crc = crcAt(bytes, at);
    at = end;
  }
  return { header, validBytes: at, crc, end: 'clean' };
}

/**
 * The header is written first, together with records. If anything follows it, it was complete once,
 * unless its page was never written.
 */
function endWithoutHeader(bytes: Buffer): SegmentEnd['end'] {
  if (bytes.length === 0) return 'clean';
  const isTorn = bytes.length <= HEADER_BYTES || isZero(bytes.subarray(0, PAGE_BYTES));
  return isTorn ? 'torn' : 'corrupted';
}

/**
 * Whether a page of this record never reached the disk, although later ones did. Such a page has
 * only zeros, apart from the records that an earlier write has put at its start.
 */
function hasHole(bytes: Buffer, recordAt: number): boolean {
  const end = Math.max(recordAt + FRAME_BYTES, statedEnd(bytes, recordAt));
  for (let page = recordAt - (recordAt % PAGE_BYTES); page < end; page += PAGE_BYTES) {
    if (isZero(bytes.subarray(Math.max(page, recordAt), page + PAGE_BYTES))) return true;
  }
  return false;
}

function isZero(bytes: Buffer): boolean {
  return bytes.every((byte) => byte === 0);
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
