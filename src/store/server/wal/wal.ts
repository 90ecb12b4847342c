import type { Disk } from '../host.ts';
import type { NodeRules } from '../rules.ts';
import { encodeHeader, RecordEncoder } from './record-codec.ts';
import type { WalRecord, WalSummary } from './record-types.ts';
import { type Segment, SegmentFiles, segmentName } from './segment-files.ts';
import { EMPTY_SUMMARY, WalSummarizer } from './wal-summary.ts';

const SEGMENT_BYTES = 16 * 1024 * 1024;

/** Where to continue writing after recovery. */
export interface WalPosition {
  readonly segment: number;
  /** Bytes in that segment so far; 0 if it is not created yet. */
  readonly bytes: number;
  /** Total size of all segments, in bytes. */
  readonly position: number;
  /** CRC of the last record. */
  readonly crc: number;
  readonly summary: WalSummary;
  /** All existing segments in order. Their contents are durable. */
  readonly segments: readonly Segment[];
}

/** The position in the log of a new node. */
export const WAL_START: WalPosition = {
  segment: 1,
  bytes: 0,
  position: 0,
  crc: 0,
  summary: EMPTY_SUMMARY,
  segments: [],
};

/**
 * The write-ahead log: appends records to numbered segment files and syncs them in groups. Records
 * that arrive during a sync are written with the next one, so a single fdatasync covers many of
 * them.
 */
export class Wal {
  readonly #disk: Disk;
  readonly #rules: NodeRules;
  readonly #segmentBytesMax: number;
  readonly #onDurable: (seq: number) => void;
  readonly #onError: (error: Error) => void;
  readonly #queue: RecordEncoder;
  /** Summary of everything queued so far. */
  readonly #summary: WalSummarizer;
  /** Summary and last CRC of everything handed to the disk so far. */
  #written: WalSummary;
  #writtenCrc: number;
  readonly #segments: SegmentFiles;
  #segment: number;
  #segmentBytes: number;
  #position: number;
  #queuedSeq = 0;
  /** Number of calls to `append`. */
  #appendCount = 0;
  /** Compactions that wait until earlier appends are durable, in order. */
  readonly #pendingCompactions: { readonly index: number; readonly appendCount: number }[] = [];
  #isWriting = false;
  #wantsNewSegment = false;

  /**
   * @param onDurable called with the number of the last append that is now on disk
   * @param onError called once if the disk fails; the log writes nothing after that
   * @param segmentBytesMax size at which a segment is full
   */
  constructor(
    disk: Disk,
    from: WalPosition,
    rules: NodeRules,
    onDurable: (seq: number) => void,
    onError: (error: Error) => void,
    segmentBytesMax: number = SEGMENT_BYTES,
  ) {
    this.#disk = disk;
    this.#rules = rules;
    this.#segmentBytesMax = segmentBytesMax;
    this.#segment = from.segment;
    this.#segmentBytes = from.bytes;
    this.#position = from.position;
    this.#written = from.summary;
    this.#writtenCrc = from.crc;
    this.#summary = new WalSummarizer(from.summary);
    this.#segments = new SegmentFiles(disk, from.segments, onError);
    this.#queue = new RecordEncoder(from.crc);
    this.#onDurable = onDurable;
    this.#onError = onError;
  }

  /** Total bytes ever written to the log. */
  get position(): number {
    return this.#position;
  }

  /**
   * Queues records. They are written by the next `flush`.
   *
   * @param seq number of this append, never lower than the one before
   */
  append(seq: number, records: readonly WalRecord[]): void {
    for (const record of records) {
      this.#queue.add(record);
      this.#summary.add(record);
    }
    this.#queuedSeq = seq;
    this.#appendCount += 1;
  }

  /**
   * The next write starts a new segment, so that the segments before it can be removed once a
   * snapshot covers them.
   */
  beginSegment(): void {
    this.#wantsNewSegment = true;
  }

  /** Writes the queued records. If a write is in progress, they follow when it is done. */
  flush(): void {
    if (this.#isWriting || this.#queue.isEmpty) return;
    this.#isWriting = true;
    const seq = this.#queuedSeq;
    const isNew = this.#startSegmentIfNeeded();
    // The callbacks below may start another segment, which is not durable yet.
    const segment = this.#segment;
    const appendCount = this.#appendCount;
    const bytes = isNew ? Buffer.concat([this.#header(), this.#queue.take()]) : this.#queue.take();
    this.#segmentBytes += bytes.length;
    this.#position += bytes.length;
    this.#written = this.#summary.summary;
    this.#writtenCrc = this.#queue.crc;
    this.#write(bytes, isNew, () => {
      this.#isWriting = false;
      this.#segments.onDurable(segment);
      this.#compactDurable(appendCount);
      this.#onDurable(seq);
      this.flush();
    });
  }

  /**
   * Removes the segments that a durable snapshot makes obsolete: those with no entry after `index`.
   *
   * This waits until the next segment and everything appended so far are durable. The log may be
   * changing to match the snapshot, and recovery must find the old log or the new one, not a mix.
   */
  compact(index: number): void {
    this.#pendingCompactions.push({ index, appendCount: this.#appendCount });
    if (!this.#isWriting && this.#queue.isEmpty) this.#compactDurable(this.#appendCount);
  }

  /** @param appendCount how many appends are durable */
  #compactDurable(appendCount: number): void {
    const pending = this.#pendingCompactions;
    for (let next = pending[0]; next && next.appendCount <= appendCount; next = pending[0]) {
      pending.shift();
      this.#segments.removeCovered(next.index);
    }
  }

  #startSegmentIfNeeded(): boolean {
    const isFull = this.#segmentBytes >= this.#segmentBytesMax;
    if (this.#segmentBytes > 0 && (isFull || this.#wantsNewSegment)) {
      this.#segment += 1;
      this.#segmentBytes = 0;
    }
    this.#wantsNewSegment = false;
    if (this.#segmentBytes > 0) return false;
    this.#segments.begin(this.#segment, this.#written.lastIndex);
    return true;
  }

  #header(): Uint8Array {
    const segment = this.#segment;
    const position = this.#position;
    const crc = this.#writtenCrc;
    return encodeHeader({ segment, position, crc, ...this.#written });
  }

  /**
   * A new file also needs its name synced, or a power cut may remove the file.
   *
   * After an error nobody knows what is on disk, and a later sync can succeed without writing the
   * lost pages. So nothing more is written until a new process has read the log and rewritten its
   * last segment.
   */
  #write(bytes: Uint8Array, isNew: boolean, done: () => void): void {
    const name = segmentName(this.#segment);
    const { syncsBeforeReply, syncsNewSegment, stopsAfterDiskError } = this.#rules;
    const next = (then: () => void) => (error: Error | null) => {
      if (error && stopsAfterDiskError) this.#onError(error);
      else then();
    };
    const syncName = () => this.#disk.syncDirectory(next(done));
    const sync = () => this.#disk.syncFile(name, next(isNew && syncsNewSegment ? syncName : done));
    this.#disk.append(name, bytes, next(syncsBeforeReply ? sync : done));
  }
}
