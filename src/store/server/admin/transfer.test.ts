import { describe, expect, it } from 'vitest';
import { TestCluster } from '../testing/test-cluster.ts';

/** Three servers with a leader that has committed an entry. */
function makeCluster(): { cluster: TestCluster; old: number; target: number } {
  const cluster = new TestCluster({ seed: 1 }).startAll();
  cluster.do({ command: { op: 'put', key: 'x', value: 1 } });
  const old = cluster.leader().node;
  return { cluster, old, target: old === 1 ? 2 : 1 };
}

describe('leadership transfer (seed 1)', () => {
  it('makes the target the leader within an election timeout, without losing data', () => {
    const { cluster, old, target } = makeCluster();
    const reply = cluster.order(old, { type: 'transfer', to: target });
    expect(reply).toEqual({ ok: true, node: old });
    cluster.run(100, () => cluster.leader().node === target);
    expect(cluster.leader()).toMatchObject({ node: target, electedByTransfer: true });
    expect(cluster.do({ command: { op: 'get', key: 'x' } }).value).toBe(1);
  });

  it('refuses commands as busy in the meantime', () => {
    const { cluster, old, target } = makeCluster();
    cluster.order(old, { type: 'transfer', to: target });
    const [reply] = cluster.ask(old, { command: { op: 'put', key: 'x', value: 2 } });
    expect(reply).toMatchObject({ ok: false, error: 'busy', definite: true });
  });

  it('is cancelled if the target is unreachable, and the old leader continues', () => {
    const { cluster, old, target } = makeCluster();
    cluster.passes = (from, to) => from !== target && to !== target;
    cluster.order(old, { type: 'transfer', to: target });
    cluster.run(150);
    expect(cluster.leader()).toMatchObject({ node: old, role: 'leader' });
    expect(cluster.do({ command: { op: 'put', key: 'x', value: 2 } }).node).toBe(old);
  });

  it('is refused by a follower, which names the leader, and for an unknown target', () => {
    const { cluster, old, target } = makeCluster();
    const refusal = { ok: false, error: 'not_leader', leader: old };
    expect(cluster.order(target, { type: 'transfer', to: old })).toMatchObject(refusal);
    expect(cluster.order(old, { type: 'transfer', to: 9 })).toMatchObject({
      error: 'unknown_target',
    });
  });
});
