import type { Corruption } from './corruption.ts';
import type { SegmentHeader, WalRecord } from './record-types.ts';
import { segmentName, segmentsAmong } from './segment-files.ts';
import { type OnRecord, readHeader, readSegment, type SegmentEnd } from './segment-reader.ts';

/** The state of the log after a segment. */
interface Chain {
  readonly name: string;
  readonly position: number;
  readonly crc: number;
}

/**
 * Reads the segments of one log in order. Verifies that each continues the previous one (by number,
 * position and CRC) and that there is no gap between the entries.
 */
export class WalReader {
  #chain: Chain | null = null;
  /**
   * Index of the last entry. If reading starts in the middle of a log, the first header provides
   * it.
   */
  #lastIndex = 0;

  /**
   * @param isLast whether this is the last segment: only that one may end in a torn record
   * @returns how the segment ends, or where it is corrupted
   */
  read(
    name: string,
    bytes: Uint8Array,
    isLast: boolean,
    onRecord: OnRecord,
  ): SegmentEnd | { readonly corruption: Corruption } {
    const corrupted = (offset: number, problem: string) => {
      // The next segment may be valid by itself, but nobody can tell whether it continues this one.
      this.#chain = null;
      return { corruption: { file: name, offset, bytes: bytes.length, problem } };
    };
    let gap: { readonly at: number; readonly index: number } | null = null;
    // Earlier segments may be removed or corrupted. The header says where this one continues.
    const begun = this.#chain === null ? readHeader(bytes) : null;
    if (begun !== null) this.#lastIndex = begun.lastIndex;
    const ended = readSegment(bytes, (record, from, to) => {
      const index = this.#findGap(record);
      if (index !== null) gap ??= { at: from, index };
      onRecord(record, from, to);
    });
    const { header, validBytes, crc, end } = ended;
    if (end === 'corrupted') {
      const problem = 'a record is unreadable, and valid records follow';
      return corrupted(validBytes, header === null ? 'its header is unreadable' : problem);
    }
    if (end === 'torn' && !isLast) return corrupted(validBytes, 'a record is incomplete');
    if (header === null) {
      return isLast ? ended : corrupted(0, 'it is empty, but more segments follow');
    }
    const problem = findMismatch(this.#chain, name, header);
    if (problem !== null) return corrupted(0, problem);
    const { at, index } = gap ?? { at: 0, index: 0 };
    if (gap !== null) return corrupted(at, `entry ${index} leaves a gap in the log`);
    this.#chain = { name, position: header.position + validBytes, crc };
    return ended;
  }

  /** The index in a record that leaves a gap after the last entry, or null. */
  #findGap(record: WalRecord): number | null {
    const last = this.#lastIndex;
    switch (record.type) {
      case 'entry':
        this.#lastIndex = record.entry.index;
        return record.entry.index === last + 1 ? null : record.entry.index;
      case 'truncate':
        this.#lastIndex = record.from - 1;
        return record.from <= last ? null : record.from;
      case 'snapshot':
        if (!record.keepsSuffix) this.#lastIndex = record.index;
        return record.keepsSuffix && record.index > last ? record.index : null;
      default:
        return null;
    }
  }

  /** Size of the log up to the end of the last segment read, in bytes. */
  get position(): number {
    return this.#chain?.position ?? 0;
  }

  /** CRC of the last record. */
  get crc(): number {
    return this.#chain?.crc ?? 0;
  }
}

/** How a header contradicts its file name or the previous segment, or null. */
function findMismatch(chain: Chain | null, file: string, header: SegmentHeader): string | null {
  const { segment, position, crc } = header;
  const isSegmentName = segmentsAmong([file]).length > 0;
  if (isSegmentName && segmentName(segment) !== file)
    return `its header says that it is segment ${segment}`;
  if (chain === null) return null;
  if (position !== chain.position) {
    return `it continues from byte ${position} of the log, but ${chain.name} ends at ${chain.position}`;
  }
  return crc === chain.crc ? null : `its CRC does not continue that of ${chain.name}`;
}
