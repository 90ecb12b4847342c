import type { Entry } from '../../raft/index.ts';
import { REPLACE_ADVICE } from '../wal/corruption.ts';
import type { SegmentHeader, WalRecord, WalSummary } from '../wal/record-types.ts';
import { segmentName, segmentNumber } from '../wal/segment-files.ts';
import { EMPTY_SUMMARY, WalSummarizer } from '../wal/wal-summary.ts';

/** Replays the records of a log in order and keeps the resulting entries and summary. */
export class LogReplay {
  #summary = new WalSummarizer(EMPTY_SUMMARY);
  #entries: Entry[] = [];
  #baseIndex = 0;

  /** Starts after segments that were removed. */
  startAfter(summary: WalSummary): void {
    this.#summary = new WalSummarizer(summary);
    this.#entries = [];
    this.#baseIndex = summary.lastIndex;
  }

  add(record: WalRecord): void {
    this.#summary.add(record);
    switch (record.type) {
      case 'entry':
        this.#entries.push(record.entry);
        break;
      case 'truncate':
        this.#truncateFrom(record.from);
        break;
      case 'snapshot':
        if (!record.keepsSuffix) this.#restartAt(record.index);
        break;
    }
  }

  get summary(): WalSummary {
    return this.#summary.summary;
  }

  /** The entries after `baseIndex`, without gaps. */
  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** The log does not contain the entries up to this index, so a snapshot must cover them. */
  get baseIndex(): number {
    return this.#baseIndex;
  }

  /** A truncation may reach back to entries before the start of this log. */
  #truncateFrom(from: number): void {
    if (from <= this.#baseIndex) this.#restartAt(from - 1);
    else this.#entries.length = Math.min(this.#entries.length, from - this.#baseIndex - 1);
  }

  #restartAt(index: number): void {
    this.#entries = [];
    this.#baseIndex = index;
  }
}

/** Where the existing log starts. */
interface LogBeginning {
  /** Name of the first segment; undefined if there is none. */
  readonly name: string | undefined;
  /** Header of that segment; null if it is incomplete. */
  readonly header: Pick<SegmentHeader, 'lastIndex'> | null;
  /** The log does not contain the entries up to this index. */
  readonly baseIndex: number;
}

/**
 * Finds entries that are missing between the newest snapshot and the log. Both are valid by
 * themselves, but a server cannot start on them.
 *
 * @param snapshotIndex last entry that the snapshot covers; 0 if there is none
 * @returns what is missing and what to do; null if nothing is missing
 */
export function findLogGap(
  { name, header, baseIndex }: LogBeginning,
  snapshotIndex: number,
): string | null {
  const number = segmentNumber(name);
  const missing = number > 1 ? `${segmentName(number - 1)} is missing` : null;
  if (missing !== null && header === null) return `${missing}, and ${name} is empty`;
  if (snapshotIndex > 0 && header === null) {
    // Every node that ever started has a log. Without it, the node does not know whom it voted for.
    return `there is a snapshot but no log; ${REPLACE_ADVICE}`;
  }
  if (baseIndex <= snapshotIndex) return null;
  const cause =
    header?.lastIndex === baseIndex && missing !== null ? missing : 'a snapshot is missing';
  const lost = `entries ${snapshotIndex + 1} to ${baseIndex} are lost`;
  return `${cause}: ${lost}; ${REPLACE_ADVICE}`;
}
