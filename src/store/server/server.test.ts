import { describe, expect, it } from 'vitest';
import { RaftAssertionError } from '../raft/index.ts';
import { voteReply, voteRequest } from '../raft/testing/messages.ts';
import { makeSegment } from './testing/segment.ts';
import { TestCluster } from './testing/test-cluster.ts';
import { segmentName } from './wal/segment-files.ts';

const get = { command: { op: 'get', key: 'x' } } as const;

function put(value: number): { command: { op: 'put'; key: string; value: number } } {
  return { command: { op: 'put', key: 'x', value } };
}

describe('a server (seed 1)', () => {
  it('sends nothing before its incarnation is on disk', () => {
    const cluster = new TestCluster({ seed: 1, nodes: 1 });
    const started = cluster.start(1);
    const node = cluster.node(1);
    while (node.disk.journal.at(-1) !== 'sync directory') {
      expect(node.status()).toBeNull();
      cluster.run(0.01);
    }
    expect(started).toEqual([null]);
    expect(node.status()).toMatchObject({ incarnation: 1, role: 'follower' });
  });

  it('leads and answers if it is the only member', () => {
    const cluster = new TestCluster({ seed: 1, nodes: 1 }).startAll();
    cluster.do(put(7));
    expect(cluster.do(get)).toMatchObject({ value: 7 });
  });

  it('counts its starts, so that no two processes share a number', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    cluster.run(500);
    for (const incarnation of [2, 3, 4]) {
      cluster.cutPower(1);
      cluster.start(1);
      cluster.run(100);
      expect(cluster.node(1).status()?.incarnation).toBe(incarnation);
    }
  });

  it('keeps its data when all servers restart', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    for (let value = 1; value <= 5; value++) cluster.do(put(value));
    cluster.killAll();
    cluster.startAll();
    expect(cluster.do(get)).toMatchObject({ value: 5 });
    cluster.run(500);
    const states = cluster.nodes.map((node) => node.status());
    expect(new Set(states.map((status) => status?.stateHash)).size).toBe(1);
    expect(new Set(states.map((status) => status?.appliedIndex)).size).toBe(1);
  });

  it('does not start with a corrupted log, tells the place, and changes nothing', () => {
    const cluster = new TestCluster({ seed: 1, nodes: 1 });
    const { disk } = cluster.node(1);
    const { bytes } = makeSegment([{ type: 'incarnation', incarnation: 1 }]);
    bytes.writeUInt8(bytes.readUInt8(0) ^ 1, 0);
    disk.put(segmentName(1), bytes);
    const started = cluster.start(1);
    cluster.run(100);
    expect(started[0]?.message).toContain(`${segmentName(1)}, byte 0 of ${bytes.length}`);
    expect(cluster.node(1).trace).toMatchObject([
      { ev: 'corrupted', incarnation: 0, message: started[0]?.message },
    ]);
    expect(disk.bytesOf(segmentName(1))).toEqual(bytes);
  });

  it('does not start if its log is ahead of its term', () => {
    const cluster = new TestCluster({ seed: 1, nodes: 1 });
    const entry = { index: 1, term: 5, command: '' };
    cluster.node(1).disk.put(segmentName(1), makeSegment([{ type: 'entry', entry }]).bytes);
    const started = cluster.start(1);
    cluster.run(100);
    expect(started[0]?.message).toContain('the log is corrupted: the log is ahead of the term');
    expect(cluster.node(1).trace).toMatchObject([{ ev: 'corrupted' }]);
  });

  it.each([
    ['append', 'ENOSPC: no space left on device, write'],
    ['append', 'EIO: i/o error, write'],
    ['sync wal', 'EIO: i/o error, fdatasync'],
  ])(
    'stops and traces the failure if its disk fails (%s, %s), without answering clients',
    (call, failure) => {
      const cluster = new TestCluster({ seed: 1 }).startAll();
      const { node } = cluster.leader();
      const { disk, trace } = cluster.node(node);
      disk.failing = call;
      disk.failure = failure;
      const replies = cluster.ask(node, put(1));
      cluster.run(1000);
      expect(cluster.fatal).toEqual([`the disk failed: ${failure}`]);
      expect(trace.at(-1)).toMatchObject({ ev: 'diskFailed', message: failure });
      expect(replies).toEqual([]);
      expect(cluster.do(put(2))).toMatchObject({ ok: true });
    },
  );

  it('stops and traces the failure if an assertion fails', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    const { node, term } = cluster.leader();
    const request = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    const other = node === 1 ? 2 : 1;
    const message = { type: 'appendRequest', term, readRound: 0, ...request } as const;
    cluster.node(node).receive(other, message);
    expect(cluster.fatal[0]).toContain('two leaders in one term');
    expect(cluster.node(node).trace.at(-1)).toMatchObject({ ev: 'assertion', term });
  });

  it('stops if an operator’s order breaks an assertion, and refuses the order', () => {
    const mayChange = () => {
      throw new RaftAssertionError('injected', {});
    };
    const rules = { raft: { mayChange } };
    const cluster = new TestCluster({ seed: 1, rules }).startAll();
    const { node } = cluster.leader();
    expect(cluster.order(node, { type: 'addLearner', node: 2 })).toMatchObject({ ok: false });
    expect(cluster.fatal).toEqual([expect.stringContaining('injected')]);
    expect(cluster.node(node).trace.at(-1)).toMatchObject({ ev: 'assertion' });
  });

  it('ignores messages from unknown nodes', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    cluster.run(500);
    const before = cluster.node(1).status();
    cluster.node(1).receive(9, voteReply(99));
    expect(cluster.node(1).status()?.term).toBe(before?.term);
  });

  it('sends a lagging follower its entries in several messages', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    let longest = 0;
    cluster.passes = (_from, _to, message) => {
      longest = Math.max(longest, JSON.stringify(message).length);
      return true;
    };
    const leader = cluster.leader().node;
    const lagging = leader === 3 ? 2 : 3;
    cluster.node(lagging).kill();
    const value = 'x'.repeat(500_000);
    for (let i = 0; i < 20; i++) cluster.do({ command: { op: 'put', key: `k${i}`, value } });
    cluster.start(lagging);
    const { commitIndex } = cluster.leader();
    const status = () => cluster.node(lagging).status();
    cluster.run(5000, () => status()?.appliedIndex === commitIndex);
    expect(status()?.appliedIndex).toBe(commitIndex);
    expect(longest).toBeLessThan(3 * 1024 * 1024);
  });
});

describe('the trace of a server', () => {
  it('contains a vote only if it was sent, not if a crash came first', () => {
    const cluster = new TestCluster({ seed: 1 });
    cluster.start(1);
    cluster.run(10);
    cluster.node(1).receive(2, voteRequest({ term: 5 }));
    cluster.cutPower(1);
    cluster.start(1);
    cluster.run(10);
    cluster.node(1).receive(3, voteRequest({ term: 5 }));
    cluster.run(10);
    cluster.node(1).receive(3, voteRequest({ term: 5 }));
    cluster.run(10);
    const votes = cluster.node(1).trace.filter(({ ev }) => ev === 'vote');
    expect(votes).toEqual([{ ev: 'vote', votedFor: 3, voteTerm: 5, term: 5, incarnation: 2 }]);
  });

  it('contains a candidate’s own vote once', () => {
    const cluster = new TestCluster({ seed: 1 }).startAll();
    const { trace } = cluster.node(cluster.leader().node);
    const terms = trace.flatMap((event) => (event.ev === 'vote' ? [event.term] : []));
    expect(terms.length).toBeGreaterThan(0);
    expect(new Set(terms).size).toBe(terms.length);
  });
});
