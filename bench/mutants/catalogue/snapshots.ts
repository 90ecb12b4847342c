import { KvStore } from '../../../src/store/kv/index.ts';
import type { Mutant } from '../mutant.ts';

function linesOf(store: KvStore): string[] {
  const capture = store.capture();
  const lines: string[] = [];
  for (let some = capture.next(100); some !== null; some = capture.next(100)) lines.push(...some);
  return lines;
}

/** Puts the keys and values of one store into another one, without its sessions. */
function copyValues(from: KvStore, to: KvStore, isWanted = (_key: string) => true): KvStore {
  for (const line of linesOf(from)) {
    const { key, value } = JSON.parse(line);
    if (key === undefined || !isWanted(key)) continue;
    to.apply(0, { command: { op: 'put', key, value } });
  }
  return to;
}

export const SNAPSHOTS: readonly Mutant[] = [
  {
    id: 'D1',
    bug: 'A server that installs a snapshot loses the client sessions.',
    needs: 'a server that is far behind and installs a snapshot',
    rules: () => ({
      node: { installedState: (_current, snapshot) => copyValues(snapshot, new KvStore()) },
    }),
  },
  {
    id: 'D2',
    bug: 'A snapshot is labelled with the commit index, although not all of that is applied yet.',
    needs: 'a snapshot taken while committed entries wait to be applied',
    rules: () => ({ node: { snapshotIndex: (_applied, committed) => committed } }),
  },
  {
    id: 'D3',
    bug: 'A snapshot is labelled with the entry before the last one that it covers.',
    needs: 'a server that restarts from its snapshot, or installs one',
    rules: () => ({ node: { snapshotIndex: (applied) => applied - 1 } }),
  },
  {
    id: 'D4',
    bug: 'A server installs a snapshot that is older than its state.',
    needs: 'a snapshot that arrives late',
    rules: () => ({ raft: { installsSnapshot: () => true } }),
    core: {
      profile: 'SNAPSHOTS',
      seeds: 60,
      breaks: ['the commit index would decrease', 'compaction outside the log'],
    },
  },
  {
    id: 'D5',
    bug: 'Keys that were deleted survive when a server installs a snapshot.',
    needs: 'deletes, and a server that installs a snapshot after them',
    rules: () => ({
      node: {
        installedState: (current, snapshot) => {
          const merged = KvStore.restore(linesOf(snapshot));
          return copyValues(current, merged, (key) => snapshot.get(key) === null);
        },
      },
    }),
  },
  {
    id: 'D6',
    bug: 'A server keeps its log after a snapshot that contradicts it.',
    needs: 'a server that is behind, or has uncommitted entries, and installs a snapshot',
    rules: () => ({ raft: { keepsSuffix: () => true } }),
    core: { profile: 'SNAPSHOTS', seeds: 10, breaks: ['compaction outside the log'] },
  },
  {
    id: 'D7',
    bug: 'A server drops entries after a snapshot that it has already acknowledged.',
    needs: 'a snapshot that arrives after newer entries',
    rules: () => ({ raft: { keepsSuffix: () => false } }),
    core: {
      profile: 'SNAPSHOTS',
      seeds: 20,
      breaks: ['leader completeness', 'committed on a majority'],
    },
  },
  {
    id: 'D8',
    bug: 'Commands that are applied while a snapshot is written change the snapshot.',
    needs: 'a state so large that a snapshot takes several slices',
    rules: () => ({ kv: { snapshotsOneMoment: false } }),
  },
  {
    id: 'D9',
    bug: 'A server puts parts of different snapshots together.',
    needs: 'snapshots of several parts, and a new one or a new leader in mid-transfer',
    rules: () => ({ raft: { continuesSnapshot: () => true } }),
    core: { profile: 'SNAPSHOTS', seeds: 30, breaks: ['snapshot label equals state'] },
  },
  {
    id: 'D9b',
    bug: 'A server accepts the parts of a snapshot in any order, and repeated ones twice.',
    needs: 'snapshots of several parts, and a part that is repeated',
    rules: () => ({ raft: { isNextPart: () => true } }),
    core: { profile: 'SNAPSHOTS', seeds: 10, breaks: ['snapshot label equals state'] },
  },
  {
    id: 'D10',
    bug: 'The log is compacted before the snapshot is on disk.',
    needs: 'a crash while a snapshot is written',
    rules: () => ({ node: { compactsOnlyWhenDurable: false } }),
  },
  {
    id: 'D10b',
    bug: 'A server acknowledges a snapshot before it is on disk.',
    needs: 'a server that installs a snapshot',
    rules: () => ({
      raft: { replyAfter: (latest, message) => (message === 'snapshotReply' ? 0 : latest) },
    }),
  },
];
