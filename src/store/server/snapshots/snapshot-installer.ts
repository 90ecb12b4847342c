import { messageOf } from '../../../base/errors.ts';
import type { KvRules, KvStore } from '../../kv/index.ts';
import { isSameConfiguration, RaftAssertionError, type Snapshot } from '../../raft/index.ts';
import type { Disk, DiskCallback } from '../host.ts';
import { SnapshotWriter } from './snapshot-file.ts';
import { SnapshotParser } from './snapshot-text.ts';

/** What `installSnapshot` needs from the server. */
export interface InstallerDependencies {
  readonly disk: Disk;
  readonly rules: KvRules;
  /** Runs the action of a disk callback, unless the server has stopped. */
  readonly guard: (action: () => void) => void;
  readonly onDiskFailed: (error: Error) => void;
}

/**
 * §7, Figure 13: writes a leader's snapshot to disk and rebuilds its store, part by part. The file
 * gets its final name only after the state was checked against the label.
 *
 * @param done called with the store once the snapshot is durable
 */
export function installSnapshot(
  snapshot: Snapshot,
  { disk, rules, guard, onDiskFailed }: InstallerDependencies,
  done: (store: KvStore) => void,
): void {
  const { index, parts } = snapshot;
  const writer = new SnapshotWriter(disk, index);
  const parser = new SnapshotParser(index, rules);
  const continueWith =
    (then: () => void): DiskCallback =>
    (error) =>
      error === null ? guard(then) : onDiskFailed(error);
  const next = (at: number): void => {
    const part = parts[at];
    if (part !== undefined) {
      parse(snapshot, () => parser.add(part));
      return writer.add(
        part,
        continueWith(() => next(at + 1)),
      );
    }
    const { label, store } = parse(snapshot, () => parser.finish());
    if (!isSameConfiguration(label.configuration, snapshot.configuration)) {
      fail(snapshot, 'its label has another configuration');
    }
    if (label.term !== snapshot.term) fail(snapshot, `its label has term ${label.term}`);
    writer.finish(continueWith(() => done(store)));
  };
  next(0);
}

/**
 * Every part arrived with a valid CRC. So if the snapshot contradicts its label, there is a bug in
 * the leader or in this server.
 */
function parse<T>(snapshot: Snapshot, read: () => T): T {
  try {
    return read();
  } catch (error) {
    return fail(snapshot, messageOf(error));
  }
}

function fail({ index, term }: Snapshot, problem: string): never {
  throw new RaftAssertionError('a snapshot does not match its label', { index, term, problem });
}
