import { messageOf } from '../../../base/errors.ts';
import type { KvRules, KvStore } from '../../kv/index.ts';
import type { Snapshot } from '../../raft/index.ts';
import type { Disk } from '../host.ts';
import {
  parseSnapshotIndex,
  readSnapshotFile,
  snapshotsAmong,
} from '../snapshots/snapshot-file.ts';
import { SnapshotParser } from '../snapshots/snapshot-text.ts';
import { type Corruption, CorruptionError, corruptionMessage } from '../wal/corruption.ts';

/** A snapshot and the store that it contains. */
export interface RecoveredSnapshot {
  readonly snapshot: Snapshot;
  readonly store: KvStore;
}

/**
 * Reads the newest snapshot. A snapshot gets its final name only after it is complete and synced,
 * so an invalid one is an error that names file and offset.
 *
 * @param done gets null if there is no snapshot
 */
export function recoverSnapshot(
  disk: Disk,
  names: readonly string[],
  rules: KvRules,
  done: (error: Error | null, recovered: RecoveredSnapshot | null) => void,
): void {
  const name = snapshotsAmong(names).snapshots.at(-1);
  if (name === undefined) return done(null, null);
  disk.read(name, (error, bytes) => {
    if (error) return done(error, null);
    const read = readSnapshot(name, bytes, rules);
    if ('corruption' in read)
      done(new CorruptionError(corruptionMessage('snapshot', read.corruption)), null);
    else done(null, read);
  });
}

/** Reads a snapshot file, or reports where it is corrupted. */
export function readSnapshot(
  name: string,
  bytes: Uint8Array,
  rules?: KvRules,
): RecoveredSnapshot | { readonly corruption: Corruption } {
  const read = readSnapshotFile(name, bytes);
  if ('corruption' in read) return read;
  try {
    return restore(parseSnapshotIndex(name), read.parts, rules);
  } catch (broken) {
    const problem = messageOf(broken);
    return { corruption: { file: name, offset: 0, bytes: bytes.length, problem } };
  }
}

/** All snapshots but the newest. */
export function olderSnapshots(names: readonly string[]): readonly string[] {
  return snapshotsAmong(names).snapshots.slice(0, -1);
}

function restore(index: number, parts: Snapshot['parts'], rules?: KvRules): RecoveredSnapshot {
  const reading = new SnapshotParser(index, rules);
  for (const part of parts) reading.add(part);
  const { label, store } = reading.finish();
  const { term, configuration } = label;
  return { snapshot: { index, term, configuration, parts }, store };
}
