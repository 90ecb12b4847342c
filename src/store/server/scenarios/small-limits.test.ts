import { describe, expect, it } from 'vitest';
import type { RaftMessage } from '../../raft/index.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const LIMITS = {
  snapshotEveryEntries: 100,
  snapshotPartLength: 50,
  segmentBytes: 1000,
  entriesPerRequest: 2,
};
const KEYS = 50;

describe('small limits (seed 1)', () => {
  it('make a little data take the ways of a lot of data', () => {
    const cluster = new TestCluster({ seed: 1, server: LIMITS }).startAll();
    const sent: RaftMessage[] = [];
    cluster.passes = (_from, _to, message) => sent.push(message) > 0;
    const put = (value: number) => {
      cluster.do({ command: { op: 'put', key: `k${value % KEYS}`, value } });
    };
    put(0);
    const away = cluster.leader().node === 1 ? 2 : 1;
    cluster.node(away).kill();
    for (let value = 1; value < 250; value++) put(value);
    const { disk } = cluster.node(cluster.leader().node);
    expect(disk.content.names.filter((name) => name.startsWith('wal-')).length).toBeGreaterThan(1);
    sent.length = 0;
    cluster.start(away);
    cluster.run(
      5000,
      () => cluster.node(away).status()?.appliedIndex === cluster.leader().appliedIndex,
    );
    expect(cluster.status(away).stateHash).toBe(cluster.leader().stateHash);
    const parts = sent.flatMap((message) =>
      message.type === 'snapshotRequest' ? [message.parts] : [],
    );
    expect(Math.max(...parts)).toBeGreaterThan(5);
    const entries = sent.map((message) =>
      message.type === 'appendRequest' ? message.entries.length : 0,
    );
    expect(Math.max(...entries)).toBe(LIMITS.entriesPerRequest);
    expect(cluster.fatal).toEqual([]);
  });
});
