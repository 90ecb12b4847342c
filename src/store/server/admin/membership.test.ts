import { describe, expect, it } from 'vitest';
import { TestCluster } from '../testing/test-cluster.ts';

/** Three members that have committed an entry, and two nodes that are not members. */
function makeCluster(seed: number): TestCluster {
  const cluster = new TestCluster({ seed, nodes: 5, spares: 2 }).startAll();
  cluster.do({ command: { op: 'put', key: 'x', value: 1 } });
  return cluster;
}

const read = (cluster: TestCluster) => cluster.do({ command: { op: 'get', key: 'x' } }).value;

describe('membership changes', () => {
  it('lets a node join as a learner, get the state and become a voter (seed 1)', () => {
    const cluster = makeCluster(1);
    expect(cluster.change({ type: 'addLearner', node: 4 })).toMatchObject({ learners: [4] });
    expect(cluster.change({ type: 'promote', node: 4 })).toMatchObject({ voters: [1, 2, 3, 4] });
    cluster.run(100);
    const { stateHash, appliedIndex } = cluster.leader();
    const joined = cluster.node(4).status();
    expect(joined).toMatchObject({ stateHash, appliedIndex, role: 'follower' });
  });

  it('replaces a majority including the leader without losing data (seed 2)', () => {
    const cluster = makeCluster(2);
    const old = cluster.leader().node;
    const [kept = 0] = [1, 2, 3].filter((id) => id !== old);
    for (const node of [4, 5]) cluster.change({ type: 'addLearner', node });
    const voters = [kept, 4, 5];
    expect(cluster.change({ type: 'setVoters', voters })).toMatchObject({ voters });
    for (const id of [1, 2, 3]) if (id !== kept) cluster.node(id).kill();
    expect(voters).toContain(cluster.leader().node);
    expect(read(cluster)).toBe(1);
    cluster.do({ command: { op: 'put', key: 'x', value: 2 } });
    expect(read(cluster)).toBe(2);
  });

  it('restores the configuration from disk after crashes and power cuts (seed 3)', () => {
    const cluster = makeCluster(3);
    cluster.change({ type: 'addLearner', node: 4 });
    const { configuration } = cluster.leader();
    for (const id of [1, 2, 3, 4]) if (id % 2 === 0) cluster.node(id).kill();
    for (const id of [1, 3]) cluster.cutPower(id);
    for (const id of [1, 2, 3, 4]) cluster.start(id);
    expect(read(cluster)).toBe(1);
    cluster.run(100);
    for (const id of [1, 2, 3, 4]) {
      expect(cluster.node(id).status()?.configuration).toEqual(configuration);
    }
    expect(cluster.node(1).trace).toContainEqual(
      expect.objectContaining({
        ev: 'start',
        configuration: { voters: [1, 2, 3], outgoing: [], learners: [4] },
      }),
    );
  });

  it('sends a joining node a snapshot if the log is compacted (seed 9)', () => {
    const server = { snapshotEveryEntries: 4 };
    const cluster = new TestCluster({ seed: 9, nodes: 5, spares: 2, server }).startAll();
    for (let value = 1; value <= 20; value++) {
      cluster.do({ command: { op: 'put', key: 'x', value } });
      if (value === 3) cluster.change({ type: 'addLearner', node: 4 });
    }
    cluster.change({ type: 'addLearner', node: 5 });
    cluster.run(500);
    const { configuration, stateHash } = cluster.leader();
    const joined = cluster.node(5);
    expect(joined.trace).toContainEqual(
      expect.objectContaining({
        ev: 'install',
        configuration: { voters: [1, 2, 3], outgoing: [], learners: [4] },
      }),
    );
    expect(joined.status()).toMatchObject({ configuration, stateHash });
    // After a restart, it knows the configuration only from the snapshot.
    cluster.node(5).kill();
    cluster.start(5);
    cluster.run(500);
    expect(joined.status()).toMatchObject({ configuration, stateHash });
  });

  it('refuses new voters that are down, because the cluster would stop working (seed 10)', () => {
    const cluster = new TestCluster({ seed: 10, nodes: 5 }).startAll();
    cluster.do({ command: { op: 'put', key: 'x', value: 1 } });
    const leader = cluster.leader().node;
    const down = [1, 2, 3, 4, 5].filter((id) => id !== leader).slice(0, 2);
    for (const id of down) cluster.node(id).kill();
    cluster.run(300);
    const order = { type: 'setVoters', voters: [leader, ...down] } as const;
    expect(cluster.order(leader, order)).toMatchObject({ ok: false, error: 'unreachable' });
    cluster.do({ command: { op: 'put', key: 'x', value: 2 } });
    for (const id of down) cluster.start(id);
    cluster.run(300);
    expect(cluster.change(order).voters).toEqual([leader, ...down].sort());
  });

  it('a removed node that knows it never stands for election again (seed 12)', () => {
    const cluster = new TestCluster({ seed: 12, server: { preVote: false } }).startAll();
    const leader = cluster.leader().node;
    const gone = leader === 3 ? 2 : 3;
    cluster.change({ type: 'remove', node: gone });
    cluster.run(200);
    cluster.node(gone).kill();
    cluster.start(gone);
    cluster.run(3_000);
    expect(cluster.node(gone).status()).toMatchObject({
      role: 'follower',
      incarnation: 2,
      snapshotIndex: 0,
    });
    const elections = cluster
      .node(gone)
      .trace.filter((each) => 'role' in each && each.role === 'candidate');
    expect(elections.filter(({ incarnation }) => incarnation === 2)).toEqual([]);
  });

  it('a node that was not added waits and refuses clients (seed 4)', () => {
    const cluster = makeCluster(4);
    cluster.run(2000);
    expect(cluster.node(4).status()).toMatchObject({
      term: 0,
      leader: null,
      lastIndex: 0,
    });
    const [reply] = cluster.ask(4, { command: { op: 'get', key: 'x' } });
    expect(reply).toMatchObject({ ok: false, error: 'not_leader', definite: true });
  });

  it('a learner serves reads with the leader’s read index, like a follower (seed 5)', () => {
    const cluster = makeCluster(5);
    cluster.change({ type: 'addLearner', node: 4 });
    cluster.run(200);
    const replies = cluster.ask(4, { command: { op: 'get', key: 'x' } });
    cluster.run(200, () => replies.length > 0);
    expect(replies).toMatchObject([{ ok: true, node: 4, value: 1 }]);
  });

  it('refuses impossible orders with an explanation (seed 6)', () => {
    const cluster = makeCluster(6);
    const leader = cluster.leader().node;
    const [other = 0] = [1, 2, 3].filter((id) => id !== leader);
    const refused = { ok: false, node: leader };
    expect(cluster.order(other, { type: 'addLearner', node: 4 })).toMatchObject({
      error: 'not_leader',
      leader,
    });
    const orders = [
      [{ type: 'addLearner', node: 9 }, 'unknown_node'],
      [{ type: 'addLearner', node: other }, 'already_voter'],
      [{ type: 'promote', node: 4 }, 'not_learner'],
      [{ type: 'remove', node: 4 }, 'not_member'],
      [{ type: 'setVoters', voters: [] }, 'last_voter'],
      [{ type: 'transfer', to: 4 }, 'unknown_target'],
    ] as const;
    for (const [order, error] of orders) {
      expect(cluster.order(leader, order)).toMatchObject({
        ...refused,
        message: expect.any(String),
        error,
      });
    }
  });

  it('refuses a second change while one is in progress (seed 7)', () => {
    const cluster = makeCluster(7);
    const leader = cluster.leader().node;
    expect(cluster.order(leader, { type: 'addLearner', node: 4 })).toEqual({
      ok: true,
      node: leader,
    });
    expect(cluster.order(leader, { type: 'addLearner', node: 5 })).toMatchObject({
      error: 'change_in_progress',
    });
  });

  it('refuses to promote a learner that is down (seed 8)', () => {
    const cluster = makeCluster(8);
    cluster.node(4).kill();
    cluster.change({ type: 'addLearner', node: 4 });
    cluster.run(500);
    expect(cluster.order(cluster.leader().node, { type: 'promote', node: 4 })).toMatchObject({
      error: 'not_caught_up',
    });
  });
});
