import { describe, expect, it } from 'vitest';
import { snapshotName } from '../snapshots/snapshot-file.ts';
import { makeSegment } from '../testing/segment.ts';
import { makeSnapshot } from '../testing/snapshot.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import type { WalRecord } from '../wal/record-types.ts';
import { segmentName } from '../wal/segment-files.ts';

const put = (value: string) => ({ command: { op: 'put', key: 'x', value } }) as const;
const get = { command: { op: 'get', key: 'x' } } as const;

function entry(index: number, term: number): WalRecord {
  return { type: 'entry', entry: { index, term, command: '' } };
}

/**
 * Servers that crashed while installing a snapshot of entry 2 in term 4. The snapshot is on disk,
 * but the log still has entries of another leader.
 */
function startCluster(records: readonly WalRecord[], isFirstSegmentRemoved = false): TestCluster {
  const cluster = new TestCluster({ seed: 1, server: { snapshotEveryEntries: 0 } });
  const begun: readonly WalRecord[] = [
    { type: 'incarnation', incarnation: 1 },
    { type: 'hardState', hardState: { term: 4, votedFor: null } },
  ];
  const first = makeSegment(isFirstSegmentRemoved ? [...begun, entry(1, 3), entry(2, 3)] : begun);
  const last = makeSegment(records, first.next);
  for (const { disk } of cluster.nodes) {
    disk.put(snapshotName(2), makeSnapshot(2, 4, [put('in the snapshot')]).bytes);
    if (!isFirstSegmentRemoved) disk.put(segmentName(1), first.bytes);
    disk.put(segmentName(2), last.bytes);
  }
  return cluster.startAll();
}

function restart(cluster: TestCluster): void {
  cluster.killAll();
  cluster.startAll();
}

describe('a snapshot beside a log with another leader’s entries (seed 1)', () => {
  it.each([
    ['up to the index of the snapshot, so that the log has the expected length', [1, 2]],
    ['up to the entry before the snapshot', [1]],
    ['up to the entry after the snapshot', [1, 2, 3]],
  ])('%s: later acknowledged writes survive every restart', (_, indices) => {
    const cluster = startCluster(indices.map((index) => entry(index, 3)));
    expect(cluster.do(get)).toMatchObject({ value: 'in the snapshot' });
    cluster.do(put('acknowledged'));
    for (let restarts = 0; restarts < 3; restarts++) {
      restart(cluster);
      expect(cluster.do(get)).toMatchObject({ value: 'acknowledged' });
    }
  });

  it('does not treat leftover entries after the snapshot as its continuation', () => {
    const cluster = startCluster([entry(3, 3), entry(4, 3)], true);
    expect(cluster.do(get)).toMatchObject({ value: 'in the snapshot' });
    cluster.do(put('acknowledged'));
    restart(cluster);
    expect(cluster.do(get)).toMatchObject({ value: 'acknowledged' });
  });
});
