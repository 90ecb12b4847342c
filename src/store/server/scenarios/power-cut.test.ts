import { describe, expect, it } from 'vitest';
import type { ClientReply, ReadMode } from '../protocol.ts';
import type { NodeRules } from '../rules.ts';
import { TestCluster } from '../testing/test-cluster.ts';

/**
 * Writes until a moment that depends on the seed, cuts the power of all nodes at once, restarts
 * them and reads. @returns the acknowledged values, and those of them that are lost
 */
function cutAndCount(
  seed: number,
  node: Partial<NodeRules>,
  reads: ReadMode = 'log',
): { readonly acknowledged: number[]; readonly lost: number[] } {
  const rules = { node };
  const cluster = new TestCluster({ seed, reads, rules }).startAll();
  const replies = new Map<number, readonly ClientReply[]>();
  for (let value = 1; value <= 5; value++) {
    const command = { op: 'append', key: 'x', value } as const;
    replies.set(value, cluster.ask(cluster.leader().node, { command }));
    cluster.run(1 + (seed % 7));
  }
  for (const { id } of cluster.nodes) cluster.cutPower(id);
  const acknowledged = [...replies].flatMap(([value, [reply]]) => (reply?.ok ? [value] : []));
  cluster.startAll();
  const { value } = cluster.do({ command: { op: 'get', key: 'x' } });
  const kept = new Set(Array.isArray(value) ? value : []);
  return { acknowledged, lost: acknowledged.filter((each) => !kept.has(each)) };
}

describe('a power cut of all nodes', () => {
  it.each(['log', 'index'] as const)(
    'loses no acknowledged writes with reads in mode %s (seeds 1 to 60)',
    (reads) => {
      let acknowledged = 0;
      for (let seed = 1; seed <= 60; seed++) {
        const outcome = cutAndCount(seed, {}, reads);
        expect(outcome.lost, `seed ${seed}`).toEqual([]);
        acknowledged += outcome.acknowledged.length;
      }
      expect(acknowledged).toBeGreaterThan(60);
    },
  );

  it('loses acknowledged writes if servers never sync (seeds 1 to 20)', () => {
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    const losing = seeds.filter(
      (seed) => cutAndCount(seed, { syncsBeforeReply: false }).lost.length > 0,
    );
    expect(losing.length).toBeGreaterThan(0);
  });
});
