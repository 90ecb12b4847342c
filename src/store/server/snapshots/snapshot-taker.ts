import type { Capture } from '../../kv/index.ts';
import type { Configuration, Snapshot } from '../../raft/index.ts';
import type { Applier } from '../applier.ts';
import type { Disk, DiskCallback } from '../host.ts';
import type { Wal } from '../wal/wal.ts';
import { SnapshotWriter } from './snapshot-file.ts';
import { formatLabel, PartSplitter } from './snapshot-text.ts';

/** How many lines to read from the store at a time, until a part is full: one for each 4 KiB. */
function linesAtATime(partLength: number): number {
  return Math.ceil(partLength / 4096);
}

/** When to take a snapshot, and in which parts to write it. */
export interface SnapshotSchedule {
  /** After this many entries since the last one; 0: never take snapshots. */
  readonly everyEntries: number;
  /** Or after this many bytes written to the log; 0: ignore the log size. */
  readonly everyWalBytes: number;
  /** Maximum length of a part, in characters. */
  readonly partLength: number;
}

/** What `SnapshotTaker` needs from the server. */
export interface TakerDependencies {
  readonly disk: Disk;
  readonly wal: Wal;
  readonly applier: Applier;
  /** The last entry that a snapshot of the current state covers. */
  readonly indexToLabel: () => number;
  /** The membership after the entry at `index`. */
  readonly configurationAt: (index: number) => Configuration;
  /** Called when the state is captured. Writing starts now. */
  readonly onCaptured: (index: number, stateHash: string) => void;
  /** Called when the file is durable, even if its snapshot was cancelled at the last moment. */
  readonly onWritten: (index: number) => void;
  /**
   * Called when the snapshot is durable.
   *
   * @param entries number of entries since the previous one
   */
  readonly onTaken: (snapshot: Snapshot, entries: number) => void;
  /** Calls back after a short pause, in which the node does other work. */
  readonly pause: (then: () => void) => void;
  /** Runs the action of a disk callback, unless the server has stopped. */
  readonly guard: (action: () => void) => void;
  readonly onDiskFailed: (error: Error) => void;
}

/** A snapshot that is being written. */
interface PendingSnapshot {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
  /** Number of entries since the previous snapshot. */
  readonly entries: number;
  readonly capture: Capture;
  readonly writer: SnapshotWriter;
  readonly splitter: PartSplitter;
  readonly parts: string[];
}

/**
 * §7: takes snapshots of the applied state. The state is written in slices with pauses between
 * them, while commands continue to be applied.
 */
export class SnapshotTaker {
  readonly #schedule: SnapshotSchedule;
  readonly #dependencies: TakerDependencies;
  #pending: PendingSnapshot | null = null;
  #lastIndex: number;
  #lastPosition: number;

  constructor(schedule: SnapshotSchedule, dependencies: TakerDependencies) {
    this.#schedule = schedule;
    this.#dependencies = dependencies;
    this.#lastIndex = dependencies.applier.appliedIndex;
    this.#lastPosition = dependencies.wal.position;
  }

  /** Starts a snapshot if one is due. Must be called after entries were applied. */
  onApplied(): void {
    const { appliedIndex } = this.#dependencies.applier;
    const { everyEntries, everyWalBytes } = this.#schedule;
    const entries = appliedIndex - this.#lastIndex;
    if (this.#pending !== null || everyEntries === 0 || entries === 0) return;
    const bytes = this.#dependencies.wal.position - this.#lastPosition;
    const isLong = everyWalBytes > 0 && bytes >= everyWalBytes;
    if (isLong || entries >= everyEntries) this.#start(entries);
  }

  /**
   * A leader's snapshot replaces the state, so a snapshot in progress is cancelled.
   *
   * @param index last entry that the new snapshot covers
   */
  cancel(index: number): void {
    this.#lastIndex = index;
    this.#lastPosition = this.#dependencies.wal.position;
    const pending = this.#pending;
    this.#pending = null;
    pending?.capture.release();
  }

  #start(entries: number): void {
    const { disk, wal, applier, indexToLabel, configurationAt, onCaptured } = this.#dependencies;
    const { appliedTerm: term, store } = applier;
    const index = indexToLabel();
    const configuration = configurationAt(index);
    this.#lastIndex = index;
    this.#lastPosition = wal.position;
    // Later entries are not in the snapshot. In a new segment, they do not keep the old ones from
    // being removed.
    wal.beginSegment();
    const pending: PendingSnapshot = {
      index,
      term,
      configuration,
      entries,
      capture: store.capture(),
      writer: new SnapshotWriter(disk, index),
      splitter: new PartSplitter(this.#schedule.partLength),
      parts: [],
    };
    onCaptured(index, store.stateHash);
    this.#pending = pending;
    const label = formatLabel({ format: 1, index, term, configuration });
    this.#next(pending, pending.splitter.add(`${label}\n`));
  }

  /**
   * Writes one slice: reads lines until at least one part is full.
   *
   * @param ready parts that are full already
   */
  #next(pending: PendingSnapshot, ready: string[] = []): void {
    const { capture, splitter, parts, writer } = pending;
    const count = linesAtATime(this.#schedule.partLength);
    let isLast = false;
    while (ready.length === 0) {
      const lines = capture.next(count);
      isLast = lines === null;
      ready.push(...(lines === null ? [splitter.end()] : splitter.add(`${lines.join('\n')}\n`)));
    }
    parts.push(...ready);
    this.#write(pending, ready, () => {
      if (isLast) writer.finish(this.#guarded(() => this.#finish(pending)));
      else
        this.#dependencies.pause(() =>
          this.#continueWith(pending, () => this.#next(pending))(null),
        );
    });
  }

  #write(pending: PendingSnapshot, [part, ...more]: readonly string[], done: () => void): void {
    if (part === undefined) return done();
    pending.writer.add(
      part,
      this.#continueWith(pending, () => this.#write(pending, more, done)),
    );
  }

  #finish(pending: PendingSnapshot): void {
    const { index, term, configuration, parts, entries } = pending;
    this.#dependencies.onWritten(index);
    if (this.#pending !== pending) return;
    this.#pending = null;
    this.#dependencies.onTaken({ index, term, configuration, parts }, entries);
  }

  /** Continues after a disk call, or removes the file if the snapshot was cancelled meanwhile. */
  #continueWith(pending: PendingSnapshot, then: () => void): DiskCallback {
    return this.#guarded(() => {
      if (this.#pending === pending) then();
      else pending.writer.abandon(this.#guarded(() => {}));
    });
  }

  #guarded(then: () => void): DiskCallback {
    const { guard, onDiskFailed } = this.#dependencies;
    return (error) => (error === null ? guard(then) : onDiskFailed(error));
  }
}
