import type { Recovered } from '../../raft/index.ts';
import { type DiskStep, runInOrder } from '../disk-steps.ts';
import type { Disk, DiskCallback } from '../host.ts';
import { type AllRules, withDefaults } from '../rules.ts';
import { snapshotsAmong } from '../snapshots/snapshot-file.ts';
import { CorruptionError, corruptionMessage } from '../wal/corruption.ts';
import type { SegmentHeader } from '../wal/record-types.ts';
import {
  type Segment,
  segmentNumber,
  segmentsAmong,
  separateStaleSegments,
} from '../wal/segment-files.ts';
import { readHeader, readSegment } from '../wal/segment-reader.ts';
import { WAL_START, type WalPosition } from '../wal/wal.ts';
import { WalReader } from '../wal/wal-reader.ts';
import { findLogGap, LogReplay } from './log-replay.ts';
import { olderSnapshots, type RecoveredSnapshot, recoverSnapshot } from './snapshot-recovery.ts';

/** What a server reads from its disk when it starts. */
export interface RecoveredNode extends Recovered {
  /** The incarnation that wrote last; 0 if the disk is empty. */
  readonly incarnation: number;
  readonly position: WalPosition;
  /** Bytes of a torn tail that were dropped. */
  readonly repairedBytes: number;
  /** The newest snapshot and its state; null if there is none. */
  readonly state: RecoveredSnapshot | null;
}

/** The files of a folder, by what recovery does with them. */
interface FoundFiles {
  /** The segments of the log, in order. */
  readonly segments: readonly string[];
  /**
   * Temporary files of an earlier process. They go first, because this one may need the same names.
   */
  readonly unfinished: readonly string[];
  /** Files that the newest snapshot makes obsolete. */
  readonly obsolete: readonly string[];
}

type Done = (error: Error | null, recovered?: RecoveredNode) => void;

/**
 * Reads the newest snapshot and the write-ahead log. Drops a torn tail of the last segment, which
 * is a write that never finished, and removes files that are no longer needed. Corruption is an
 * error that names file and offset, and changes nothing.
 *
 * Everything recovered is durable, no matter how the previous process ended: the last segment is
 * rewritten before the server relies on it. That needs free disk space for a copy of the segment.
 */
export function recover(disk: Disk, done: Done, rules: AllRules = withDefaults({})): void {
  disk.list((error, names) => {
    if (error) return done(error);
    recoverSnapshot(disk, names, rules.kv, (snapshotError, state) => {
      if (snapshotError) return done(snapshotError);
      const { segments, stale } = separateStaleSegments(segmentsAmong(names));
      const obsolete = [...stale, ...olderSnapshots(names)];
      const unfinished = [...unfinishedRewrites(names), ...snapshotsAmong(names).temporary];
      new Recovery(disk, { segments, unfinished, obsolete }, state, rules, done).begin();
    });
  });
}

/** Reads the log once, segment by segment. */
class Recovery {
  readonly #disk: Disk;
  readonly #files: FoundFiles;
  readonly #state: RecoveredSnapshot | null;
  readonly #rules: AllRules;
  readonly #done: Done;
  readonly #reader = new WalReader();
  readonly #replay = new LogReplay();
  readonly #segments: Segment[] = [];
  /** Header of the first segment; null if it is incomplete or not read yet. */
  #header: SegmentHeader | null = null;
  #isCorrupted = false;

  constructor(
    disk: Disk,
    files: FoundFiles,
    state: RecoveredSnapshot | null,
    rules: AllRules,
    done: Done,
  ) {
    this.#disk = disk;
    this.#files = files;
    this.#state = state;
    this.#rules = rules;
    this.#done = done;
  }

  begin(): void {
    if (this.#files.segments.length === 0) this.#finish(WAL_START, null);
    else this.#read(0);
  }

  /** Starts to read the next segment while this one is processed. */
  #read(at: number): void {
    const name = this.#files.segments[at];
    if (name === undefined) return;
    this.#disk.read(name, (error, bytes) => {
      if (this.#isCorrupted) return;
      if (error) return this.#done(error);
      this.#read(at + 1);
      this.#processSegment(name, bytes, at);
    });
  }

  #processSegment(name: string, bytes: Uint8Array, at: number): void {
    const isLast = at === this.#files.segments.length - 1;
    const header = readHeader(bytes);
    if (at === 0 && header !== null) {
      this.#header = header;
      this.#replay.startAfter(header);
    }
    // The bug takes the first unreadable record for the end of the log.
    const isBug = isLast && !this.#rules.node.refusesCorruptedLog;
    const read = isBug ? bytes.subarray(0, readSegment(bytes, () => {}).validBytes) : bytes;
    const result = this.#reader.read(name, read, isLast, (record) => this.#replay.add(record));
    if ('corruption' in result) {
      this.#isCorrupted = true;
      return this.#done(new CorruptionError(corruptionMessage('log', result.corruption)));
    }
    const number = segmentNumber(name);
    if (header !== null) this.#segments.push({ number, lastIndexBefore: header.lastIndex });
    if (isLast) this.#finishAt(name, number, bytes, result.validBytes);
  }

  /**
   * Only the last segment and its name may be unsynced, because a new segment starts only after the
   * one before is durable.
   */
  #finishAt(name: string, segment: number, bytes: Uint8Array, validBytes: number): void {
    const { position, crc } = this.#reader;
    const { summary } = this.#replay;
    const segments = this.#segments;
    const end = { segment, bytes: validBytes, position, crc, summary, segments };
    const rewrite: DiskStep = (then) =>
      rewriteSegment(this.#disk, name, bytes.subarray(0, validBytes), then);
    const { rewritesLastSegment } = this.#rules.node;
    this.#finish(end, rewritesLastSegment ? rewrite : null, bytes.length - validBytes);
  }

  #finish(position: WalPosition, rewrite: DiskStep | null, repairedBytes = 0): void {
    const beginning = {
      name: this.#files.segments[0],
      header: this.#header,
      baseIndex: this.#replay.baseIndex,
    };
    const problem = findLogGap(beginning, this.#state?.snapshot.index ?? 0);
    if (problem !== null) return this.#done(new CorruptionError(problem));
    const snapshot = this.#state?.snapshot;
    const recovered: RecoveredNode = {
      hardState: position.summary.hardState,
      incarnation: position.summary.incarnation,
      entries: this.#replay.entries,
      ...(snapshot !== undefined && { snapshot }),
      position,
      repairedBytes,
      state: this.#state,
    };
    runInOrder(this.#repair(rewrite), (error) =>
      error === null ? this.#done(null, recovered) : this.#done(error),
    );
  }

  /** Removes files first: they may be what leaves no room to rewrite the segment. */
  #repair(rewrite: DiskStep | null): readonly DiskStep[] {
    const remove =
      (name: string): DiskStep =>
      (then) =>
        this.#disk.remove(name, then);
    const sync: DiskStep = (then) => this.#disk.syncDirectory(then);
    const unfinished = this.#files.unfinished.map(remove);
    const obsolete = this.#files.obsolete.map(remove);
    // Sync the name of the newest snapshot before removing the files that it makes obsolete.
    const steps = [
      ...unfinished,
      ...(obsolete.length > 0 ? [sync, ...obsolete] : []),
      ...(rewrite === null ? [] : [rewrite]),
    ];
    // The final sync also covers names: a killed process may have renamed a snapshot without
    // syncing the folder.
    return steps.length === 0 && this.#state === null ? [] : [...steps, sync];
  }
}

/** Temporary files of rewrites that a process did not finish. */
function unfinishedRewrites(names: readonly string[]): string[] {
  return names.filter((name) => /^wal-\d+\.log\.tmp$/.test(name));
}

/**
 * Writes the content of a segment to a new file that replaces it. The new name becomes durable with
 * the next sync of the folder. If anything fails, the new file is removed, so that repeated starts
 * do not fill the disk.
 *
 * Rewriting makes sure that what was read is really on disk. A killed process may not have synced
 * it. And after a failed sync, Linux keeps the pages in memory but marks them as clean: they can
 * still be read, but later syncs succeed without writing them. The pages of a new file are dirty,
 * so a successful sync has written them.
 */
function rewriteSegment(disk: Disk, name: string, bytes: Uint8Array, done: DiskCallback): void {
  const temporary = `${name}.tmp`;
  const steps: readonly DiskStep[] = [
    (then) => disk.append(temporary, bytes, then),
    (then) => disk.syncFile(temporary, then),
    (then) => disk.rename(temporary, name, then),
  ];
  runInOrder(steps, (error) => {
    if (error === null) done(null);
    else disk.remove(temporary, () => done(error));
  });
}
