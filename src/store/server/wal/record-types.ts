import type { Entry, HardState } from '../../raft/index.ts';

/**
 * The number of each record type on disk. Numbers are never reused: old files keep them.
 *
 * A new type of log record needs a number here, a member in `WalRecord`, and its format in
 * record-codec.ts. `WalSummarizer` and `LogReplay` say what it means for a log that is read again.
 */
export const RECORD_TYPES = {
  header: 1,
  incarnation: 2,
  hardState: 3,
  truncate: 4,
  entry: 5,
  /** An entry in UTF-16, because its command has lone surrogates, which UTF-8 cannot encode. */
  entryUtf16: 6,
  snapshot: 7,
  /** Only in snapshot files, as is `snapshotEnd`. */
  snapshotPart: 8,
  snapshotEnd: 9,
  /** An entry that changes the membership. It has no command. */
  entryConfiguration: 10,
} as const;

/** One record of the write-ahead log. @internal */
export type WalRecord =
  /** A server started. Counts the starts on this disk. */
  | { readonly type: 'incarnation'; readonly incarnation: number }
  | { readonly type: 'hardState'; readonly hardState: HardState }
  /** Removes the entry at index `from` and all entries after it. */
  | { readonly type: 'truncate'; readonly from: number }
  | { readonly type: 'entry'; readonly entry: Entry }
  /**
   * A snapshot from the leader is installed: it holds the state after entry `index`. Unless
   * `keepsSuffix`, all entries so far are discarded and the log continues at `index + 1`.
   */
  | {
      readonly type: 'snapshot';
      readonly index: number;
      readonly term: number;
      readonly keepsSuffix: boolean;
    };

/** The state that the records of a log add up to, without its entries. */
export interface WalSummary {
  /** The last server process that wrote to this log. */
  readonly incarnation: number;
  readonly hardState: HardState;
  /** Index of the last entry; 0 if there is none. */
  readonly lastIndex: number;
}

/**
 * The start of every segment: its number, its position in the log, and a summary of all segments
 * before it, because those may be removed later.
 */
export interface SegmentHeader extends WalSummary {
  readonly segment: number;
  /** Total size of all segments before this one, in bytes. */
  readonly position: number;
  /** CRC of the last record before this segment. The first record in the segment continues it. */
  readonly crc: number;
}
