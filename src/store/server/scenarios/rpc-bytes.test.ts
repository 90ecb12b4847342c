import { expect, it } from 'vitest';
import { TestCluster } from '../testing/test-cluster.ts';

/** From MIT 6.5840, lab 3B. */
it('RPCBytes: sends each command to each follower once (seed 351)', () => {
  const cluster = new TestCluster({ seed: 351 }).startAll();
  const { node: leader } = cluster.leader();
  const sent = new Map<string, number>();
  cluster.passes = (_from, to, message) => {
    const entries = message.type === 'appendRequest' ? message.entries : [];
    for (const { index } of entries) {
      const key = `${index} to ${to}`;
      sent.set(key, (sent.get(key) ?? 0) + 1);
    }
    return true;
  };
  const followers = [1, 2, 3].filter((id) => id !== leader);
  const indices = Array.from({ length: 10 }, (_, i) => {
    const value = `${i}`.padEnd(5000, 'x');
    return cluster.do({ command: { op: 'put', key: 'x', value } }).logIndex;
  });
  const keys = indices.flatMap((index) => followers.map((to) => `${index} to ${to}`));
  expect([...sent].sort()).toEqual(keys.map((key) => [key, 1]).sort());
});
