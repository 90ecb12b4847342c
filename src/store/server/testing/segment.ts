import { encodeHeader, RecordEncoder } from '../wal/record-codec.ts';
import type { SegmentHeader, WalRecord } from '../wal/record-types.ts';
import { readSegment, type SegmentEnd } from '../wal/segment-reader.ts';
import { EMPTY_SUMMARY, WalSummarizer } from '../wal/wal-summary.ts';

/** The header of the first segment of a log. */
export const FIRST_HEADER: SegmentHeader = {
  segment: 1,
  position: 0,
  crc: 0,
  ...EMPTY_SUMMARY,
};

/** Encodes a segment with these records. @returns its bytes and the header of the next segment */
export function makeSegment(
  records: readonly WalRecord[],
  header: SegmentHeader = FIRST_HEADER,
): { readonly bytes: Buffer; readonly next: SegmentHeader } {
  const encoder = new RecordEncoder(header.crc);
  const summary = new WalSummarizer(header);
  for (const record of records) {
    encoder.add(record);
    summary.add(record);
  }
  const { crc } = encoder;
  const bytes = Buffer.concat([encodeHeader(header), encoder.take()]);
  const { segment, position } = header;
  const next = { segment: segment + 1, position: position + bytes.length, crc, ...summary.summary };
  return { bytes, next };
}

/** Reads all records of a segment, and how it ends. */
export function recordsOf(bytes: Uint8Array): {
  readonly records: readonly WalRecord[];
  readonly ended: SegmentEnd;
} {
  const records: WalRecord[] = [];
  const ended = readSegment(bytes, (record) => records.push(record));
  return { records, ended };
}
