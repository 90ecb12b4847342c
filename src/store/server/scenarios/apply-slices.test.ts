import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../raft/index.ts';
import { TestCluster, type TestClusterOptions } from '../testing/test-cluster.ts';

const ENTRIES = 300;
const get = { command: { op: 'get', key: 'x' } } as const;

function status(cluster: TestCluster, id: NodeId) {
  const found = cluster.node(id).status();
  if (found === null || found === undefined) throw new Error(`node ${id} is not up`);
  return found;
}

/** Servers that restart with a log that takes three election timeouts to apply. */
function makeCluster(options: Partial<TestClusterOptions> = {}): TestCluster {
  const { server, ...rest } = options;
  const slices = { entriesPerApplySlice: 10, snapshotEveryEntries: 0, ...server };
  const cluster = new TestCluster({ seed: 1, ...rest, server: slices }).startAll();
  for (let value = 1; value <= ENTRIES; value++) {
    cluster.do({ command: { op: 'put', key: 'x', value } });
  }
  cluster.killAll();
  for (const { clock } of cluster.nodes) clock.busyMs = 10;
  return cluster.startAll();
}

/** Waits for a leader that has committed all entries. */
function waitForLeader(cluster: TestCluster) {
  const isCommitted = () => cluster.leader().commitIndex > ENTRIES;
  cluster.run(5_000, isCommitted);
  return cluster.leader();
}

describe('a server that restarts with a long log (seed 1)', () => {
  it('can lead or follow while it applies the log', () => {
    const cluster = makeCluster();
    const { node, term, appliedIndex, commitIndex } = waitForLeader(cluster);
    expect(appliedIndex).toBeLessThan(commitIndex / 2);
    const applied = () => cluster.nodes.map(({ id }) => status(cluster, id).appliedIndex);
    cluster.run(5_000, () => Math.min(...applied()) >= commitIndex);
    expect(cluster.leader()).toMatchObject({ node, term });
    const hashes = cluster.nodes.map(({ id }) => status(cluster, id).stateHash);
    expect(new Set(hashes).size).toBe(1);
  });

  it('answers a read only after applying the entries that it depends on', () => {
    const cluster = makeCluster();
    const { node } = waitForLeader(cluster);
    const replies = cluster.ask(node, get);
    cluster.run(100);
    expect(replies).toEqual([]);
    cluster.run(5_000, () => replies.length > 0);
    expect(replies).toMatchObject([{ ok: true, value: ENTRIES }]);
  });

  it('answers a command with the result of its own entry, after applying all earlier ones', () => {
    const cluster = makeCluster();
    const { node } = waitForLeader(cluster);
    const replies = cluster.ask(node, { command: { op: 'cas', key: 'x', from: ENTRIES, to: 'y' } });
    cluster.run(5_000, () => replies.length > 0);
    expect(replies).toMatchObject([{ ok: true, node }]);
    expect(cluster.do(get)).toMatchObject({ value: 'y' });
  });

  it('labels a snapshot with the applied index, not the commit index', () => {
    const cluster = makeCluster({ server: { snapshotEveryEntries: 50 }, nodes: 1 });
    const taken = cluster.node(1).trace.length;
    const { commitIndex } = waitForLeader(cluster);
    cluster.run(5_000, () => status(cluster, 1).appliedIndex >= commitIndex);
    cluster.run(200);
    const events = cluster.node(1).trace.slice(taken);
    let applied = 0;
    let captures = 0;
    for (const event of events) {
      if (event.ev === 'restore' || event.ev === 'apply') applied = event.index;
      if (event.ev !== 'capture') continue;
      captures += 1;
      expect(event.index).toBe(applied);
    }
    expect(captures).toBeGreaterThan(0);
    const { stateHash } = status(cluster, 1);
    cluster.node(1).kill();
    cluster.start(1);
    cluster.run(20);
    cluster.run(5_000, () => status(cluster, 1).appliedIndex >= commitIndex);
    expect(status(cluster, 1).stateHash).toBe(stateHash);
  });
});
