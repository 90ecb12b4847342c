import { describe, expect, it } from 'vitest';
import type { NodeId, RaftMessage } from '../../raft/index.ts';
import { TestCluster, type TestClusterOptions } from '../testing/test-cluster.ts';
import type { TraceRecord } from '../trace.ts';
import { snapshotName } from './snapshot-file.ts';

const EVERY = 10;
const ELECTION_TIMEOUT_MS = 100;

function makeCluster(options: Partial<TestClusterOptions> = {}): TestCluster {
  const server = { snapshotEveryEntries: EVERY };
  return new TestCluster({ seed: 1, server, ...options }).startAll();
}

function put(key: string, value: number | string) {
  return { command: { op: 'put', key, value } } as const;
}

/** Writes `count` keys, one after the other. */
function fill(cluster: TestCluster, count: number): void {
  for (let i = 0; i < count; i++) cluster.do(put(`k${i}`, i));
}

function status(cluster: TestCluster, id: NodeId) {
  const found = cluster.node(id).status();
  if (found === null || found === undefined) throw new Error(`node ${id} is not up`);
  return found;
}

const events = (cluster: TestCluster, id: NodeId, ev: string) =>
  cluster.node(id).trace.filter((each) => each.ev === ev);

const indexOf = (event: TraceRecord) => ('index' in event ? event.index : null);

/**
 * Waits until all servers have applied the same entries, and checks that their states are equal.
 */
function settle(cluster: TestCluster): void {
  const applied = () => new Set(cluster.nodes.map((node) => node.status()?.appliedIndex ?? 0));
  cluster.run(10_000, () => applied().size === 1 && !applied().has(0));
  const hashes = cluster.nodes.map(({ id }) => status(cluster, id).stateHash);
  expect(new Set(hashes).size).toBe(1);
}

/** Stops a follower and writes until its missing entries are compacted everywhere. */
function leaveBehind(cluster: TestCluster, entries = 3 * EVERY): NodeId {
  const leader = cluster.leader().node;
  const away = leader === 3 ? 2 : 3;
  cluster.node(away).kill();
  // After this time the leader keeps no entries for it.
  cluster.run(ELECTION_TIMEOUT_MS);
  fill(cluster, entries);
  cluster.run(100);
  return away;
}

describe('taking snapshots (seed 1)', () => {
  it('happens every so many entries, and keeps only the newest file', () => {
    const cluster = makeCluster();
    fill(cluster, 35);
    cluster.run(100);
    for (const { id, disk } of cluster.nodes) {
      const { snapshotIndex } = status(cluster, id);
      expect(snapshotIndex).toBeGreaterThanOrEqual(30);
      expect(disk.names.filter((name) => name.startsWith('snapshot'))).toEqual([
        snapshotName(snapshotIndex),
      ]);
      expect(disk.names.filter((name) => name.startsWith('wal')).length).toBeLessThanOrEqual(3);
      const taken = events(cluster, id, 'capture');
      expect(taken.length).toBeGreaterThanOrEqual(3);
      const durable = events(cluster, id, 'snapshot');
      expect(durable.map(indexOf)).toEqual(taken.map(indexOf));
    }
  });

  it('happens after so many bytes of log, however few the entries', () => {
    const cluster = makeCluster({ server: { snapshotEveryWalBytes: 100_000 } });
    for (let i = 0; i < 3; i++) cluster.do(put('x', 'y'.repeat(60_000)));
    cluster.run(100);
    expect(events(cluster, 1, 'capture')).toHaveLength(1);
  });

  it('never happens if it is disabled', () => {
    const server = { snapshotEveryEntries: 0, snapshotEveryWalBytes: 1 };
    const cluster = makeCluster({ server });
    fill(cluster, 20);
    expect(events(cluster, 1, 'capture')).toEqual([]);
  });

  it('lets a server restart from the last one, without applying older entries again', () => {
    const cluster = makeCluster({ nodes: 1 });
    fill(cluster, 35);
    cluster.run(100);
    const { stateHash, snapshotIndex } = status(cluster, 1);
    cluster.node(1).kill();
    cluster.start(1);
    cluster.run(20);
    expect(status(cluster, 1).appliedIndex).toBe(snapshotIndex);
    settle(cluster);
    cluster.run(500);
    expect(status(cluster, 1).stateHash).toBe(stateHash);
    expect(cluster.do({ command: { op: 'get', key: 'k7' } })).toMatchObject({ value: 7 });
  });

  it('does not include commands that are applied meanwhile', () => {
    const cluster = makeCluster({ nodes: 1, server: { snapshotEveryEntries: 40 } });
    for (let i = 0; i < 39; i++) cluster.do(put(`k${i}`, 'x'.repeat(60_000)));
    const index = events(cluster, 1, 'capture').map(indexOf)[0] ?? 0;
    expect(index).toBeGreaterThan(39);
    while (events(cluster, 1, 'snapshot').length === 0) cluster.do(put('meanwhile', 1));
    expect(status(cluster, 1).appliedIndex).toBeGreaterThan(index + 1);
    cluster.node(1).kill();
    cluster.start(1);
    cluster.run(20);
    expect(events(cluster, 1, 'restore')).toMatchObject([{ index }]);
    expect(cluster.do({ command: { op: 'get', key: 'meanwhile' } })).toMatchObject({ value: 1 });
  });
});

describe('a server that lacks compacted entries (seed 1)', () => {
  it('is sent a snapshot and continues from there', () => {
    const cluster = makeCluster();
    const away = leaveBehind(cluster);
    cluster.start(away);
    settle(cluster);
    expect(events(cluster, away, 'install')).toHaveLength(1);
    expect(events(cluster, away, 'restore')).toHaveLength(1);
    fill(cluster, 5);
    settle(cluster);
  });

  it('receives a large snapshot in parts that fit into a message', () => {
    const cluster = makeCluster();
    for (let i = 0; i < 5; i++) cluster.do(put(`large ${i}`, '😀'.repeat(40_000)));
    const away = leaveBehind(cluster);
    const parts = new Set<number>();
    cluster.passes = (_from, to, message) => {
      if (to === away && message.type === 'snapshotRequest') parts.add(message.part);
      expect(JSON.stringify(message).length).toBeLessThan(2 * 1024 * 1024);
      return true;
    };
    cluster.start(away);
    settle(cluster);
    expect(parts.size).toBeGreaterThan(5);
  });

  it.each([1, 2, 3])(
    'receives it although parts and replies are lost, repeated and delayed (seed %i)',
    (seed) => {
      const cluster = makeCluster({ seed });
      for (let i = 0; i < 5; i++) cluster.do(put(`large ${i}`, 'x'.repeat(100_000)));
      const away = leaveBehind(cluster);
      let count = 0;
      const isOfSnapshot = ({ type }: RaftMessage) => type.startsWith('snapshot');
      cluster.passes = (_from, _to, message) => !isOfSnapshot(message) || ++count % 3 !== 0;
      cluster.copies = (_from, _to, message) => (isOfSnapshot(message) ? 2 : 1);
      cluster.delayMs = (_from, _to, message) => (isOfSnapshot(message) ? 1 + (count % 5) * 9 : 1);
      cluster.start(away);
      settle(cluster);
      expect(events(cluster, away, 'install').length).toBeGreaterThan(0);
      expect(cluster.fatal).toEqual([]);
    },
  );

  it('ignores a part that changed on the way', () => {
    const cluster = makeCluster();
    const away = leaveBehind(cluster);
    let changesParts = true;
    cluster.passes = (_from, to, message) => {
      const isPart = to === away && message.type === 'snapshotRequest';
      if (isPart && changesParts) Object.assign(message, { data: `${message.data} ` });
      return true;
    };
    cluster.start(away);
    cluster.run(1000);
    expect(status(cluster, away).appliedIndex).toBe(0);
    changesParts = false;
    settle(cluster);
  });

  it('stops if a snapshot does not match its label, before it takes over the state', () => {
    const cluster = makeCluster();
    const away = leaveBehind(cluster);
    cluster.passes = (from, to, message) => {
      if (to !== away || message.type !== 'snapshotRequest') return true;
      const other = { ...message, index: message.index + 1 };
      cluster.node(to).receive(from, other);
      return false;
    };
    cluster.start(away);
    cluster.run(1000, () => cluster.fatal.length > 0);
    expect(cluster.fatal[0]).toContain('a snapshot does not match its label');
    expect(events(cluster, away, 'assertion')).toHaveLength(1);
    expect(cluster.node(away).disk.names.some((name) => name.endsWith('.snap'))).toBe(false);
  });
});

describe('exactly once (seed 1)', () => {
  it('answers a command repeated after snapshot and restart without applying it again', () => {
    const cluster = makeCluster();
    const opened = cluster.do({ command: { op: 'open' } });
    const request = {
      session: Number(opened.value),
      seq: 1,
      command: { op: 'append', key: 'list', value: 1 },
    } as const;
    const first = cluster.do(request);
    const away = leaveBehind(cluster);
    cluster.killAll();
    cluster.startAll();
    settle(cluster);
    expect(events(cluster, away, 'restore').length).toBeGreaterThan(0);
    const again = cluster.do(request);
    expect(again.value).toBe(first.value);
    expect(again.logIndex).toBeGreaterThan(first.logIndex);
    expect(cluster.do({ command: { op: 'get', key: 'list' } })).toMatchObject({ value: [1] });
    settle(cluster);
  });
});
