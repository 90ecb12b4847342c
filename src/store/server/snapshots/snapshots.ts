import type { KvStore } from '../../kv/index.ts';
import type { Snapshot } from '../../raft/index.ts';
import type { Disk, DiskCallback, Host } from '../host.ts';
import type { ServerConfig } from '../protocol.ts';
import type { ServerParts } from '../server-parts.ts';
import { summarizeState, type TraceEvent } from '../trace.ts';
import { snapshotName } from './snapshot-file.ts';
import { installSnapshot } from './snapshot-installer.ts';
import { SnapshotTaker } from './snapshot-taker.ts';
import { PART_LENGTH } from './snapshot-text.ts';

/** Defaults: take a snapshot after this many applied entries, or this many bytes of log. */
const SNAPSHOT_EVERY_ENTRIES = 100_000;
const SNAPSHOT_EVERY_WAL_BYTES: number = 64 * 1024 * 1024;

/**
 * After a snapshot, 1/KEPT_SHARE of the entries that it covers stay in the log, for followers that
 * are slightly behind.
 */
const KEPT_SHARE = 4;

/** Pause between two slices of a snapshot, so that the node has time for other work. */
const PAUSE_MS = 1;

/** What `Snapshots` needs from the server. */
export interface SnapshotOwner {
  trace(event: TraceEvent): void;
  /** Runs the action of a disk callback and then flushes, unless the server has stopped. */
  resume(action: () => void): void;
  diskFailed(error: Error): void;
}

/** A server's snapshots: takes them, and installs those that a leader sends. */
export class Snapshots {
  readonly #server: ServerParts;
  readonly #host: Host;
  readonly #owner: SnapshotOwner;
  readonly #newest: NewestSnapshotFile;
  readonly #taker: SnapshotTaker;

  constructor(server: ServerParts, host: Host, config: ServerConfig, owner: SnapshotOwner) {
    const { applier, raft, wal } = server;
    const { disk } = host;
    this.#server = server;
    this.#host = host;
    this.#owner = owner;
    const index = raft.snapshotIndex === 0 ? null : raft.snapshotIndex;
    this.#newest = new NewestSnapshotFile(disk, index, (error) => {
      if (error !== null) owner.diskFailed(error);
    });
    const schedule = {
      everyEntries: config.snapshotEveryEntries ?? SNAPSHOT_EVERY_ENTRIES,
      everyWalBytes: config.snapshotEveryWalBytes ?? SNAPSHOT_EVERY_WAL_BYTES,
      partLength: config.snapshotPartLength ?? PART_LENGTH,
    };
    this.#taker = new SnapshotTaker(schedule, {
      disk,
      wal,
      applier,
      indexToLabel: () => server.rules.node.snapshotIndex(applier.appliedIndex, raft.commitIndex),
      configurationAt: (at) => raft.configurationAt(at),
      onCaptured: (at, stateHash) => {
        owner.trace({ ev: 'capture', index: at, stateHash, stateParts: applier.store.stateParts });
        if (!server.rules.node.compactsOnlyWhenDurable) wal.compact(at);
      },
      onWritten: (at) => this.#newest.add(at),
      onTaken: (snapshot, entries) => this.#taken(snapshot, entries),
      pause: (then) => {
        host.setTimer(PAUSE_MS, then);
      },
      guard: (action) => owner.resume(action),
      onDiskFailed: (error) => owner.diskFailed(error),
    });
  }

  /** Must be called after entries were applied. */
  onApplied(): void {
    this.#taker.onApplied();
  }

  /** Writes a leader's snapshot to disk and replaces the state of this server with it. */
  install(snapshot: Snapshot, done: () => void): void {
    this.#taker.cancel(snapshot.index);
    const dependencies = {
      disk: this.#host.disk,
      rules: this.#server.rules.kv,
      guard: (action: () => void) => this.#owner.resume(action),
      onDiskFailed: (error: Error) => this.#owner.diskFailed(error),
    };
    installSnapshot(snapshot, dependencies, (store) => {
      const { installedState } = this.#server.rules.node;
      this.#restore(snapshot, installedState(this.#server.applier.store, store));
      done();
      // Only after the log records the installed snapshot: once old segments are removed, nobody
      // can tell whose entries followed.
      this.#server.wal.compact(snapshot.index);
    });
  }

  #restore({ index, term }: Snapshot, store: KvStore): void {
    const { applier, clients, wal } = this.#server;
    applier.restore(index, term, store);
    this.#owner.trace({ ev: 'restore', index, ...summarizeState(store) });
    this.#newest.add(index);
    wal.beginSegment();
    clients.onRestored();
  }

  /** §7: the snapshot is durable, so the log can be compacted, in memory and on disk. */
  #taken(snapshot: Snapshot, entries: number): void {
    const { raft, wal } = this.#server;
    const { index } = snapshot;
    raft.compact(snapshot, Math.max(0, index - Math.floor(entries / KEPT_SHARE)));
    wal.compact(index);
  }
}

/** Keeps only the newest snapshot on disk. */
class NewestSnapshotFile {
  readonly #disk: Disk;
  readonly #onDone: DiskCallback;
  #index: number | null;

  /** @param index last entry that the existing snapshot covers; null if there is none */
  constructor(disk: Disk, index: number | null, onDone: DiskCallback) {
    this.#disk = disk;
    this.#index = index;
    this.#onDone = onDone;
  }

  /** Must be called when a new snapshot is durable. Removes the older of the two. */
  add(index: number): void {
    const other = this.#index;
    this.#index = Math.max(index, other ?? 0);
    if (other !== null) this.#disk.remove(snapshotName(Math.min(index, other)), this.#onDone);
  }
}
