import { expect, test } from 'vitest';
import { VirtualStore } from '../../src/testing/virtual/virtual-store.ts';
import { type Flaw, isReached } from './flaws.ts';
import { recordHappenings } from './happenings.ts';

const FLAW: Flaw = {
  first: 'catches up',
  later: [{ what: 'is paused', isAtSameNode: true, withinMs: 300 }],
};
const SLOW = { 'slow-disk': { target: 'n2', latency: '2s' }, for: '8s' };

test.each([
  ['in time', [{ wait: '200ms', pause: 'n2', for: '1s' }], 'violation'],
  ['too late', [{ wait: '1s', pause: 'n2', for: '1s' }], 'valid'],
  ['late, but on a slow disk', [SLOW, { wait: '1s', pause: 'n2', for: '1s' }], 'violation'],
  ['at another node', [{ wait: '200ms', pause: 'n3', for: '1s' }], 'valid'],
])('a fault comes %s', async (_, steps, expected) => {
  const store = new VirtualStore({
    onCluster: (cluster) =>
      recordHappenings(cluster, (all) => isReached(FLAW, all) && cluster.set.get(1).exit(139)),
  });
  const { verdict } = await store.run({
    steps: [{ steps: [{ partition: 'n2', for: '2s' }] }, ...steps],
  });
  expect(verdict.verdict).toBe(expected);
});
