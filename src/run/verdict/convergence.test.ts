import { describe, expect, it } from 'vitest';
import type { Cluster, Members, NodeStatus } from '../../contract/system.ts';
import { awaitConvergence } from './convergence.ts';

type Look = readonly [number | undefined, string | undefined, Partial<Members>?];

function statusOf(node: number, [appliedIndex, stateHash, configuration]: Look): NodeStatus {
  const all = { voters: [1, 2, 3], outgoing: [], learners: [], index: 0, isCommitted: true };
  const shown = { node, appliedIndex, stateHash, configuration: { ...all, ...configuration } };
  return shown as unknown as NodeStatus;
}

/**
 * A cluster whose nodes report these applied indices and hashes, one after the other. Null means no
 * answer.
 */
function clusterShowing(...looks: (readonly (Look | null)[])[]): Cluster {
  let nowNs = 0;
  let look = 0;
  return {
    clock: {
      nowNs: () => nowNs,
      sleep: async (durationMs: number) => {
        nowNs += durationMs * 1e6;
      },
    },
    observe: async () => {
      const shown = looks[Math.min(look++, looks.length - 1)] ?? [];
      return shown.map((seen, i) => ({
        node: i + 1,
        atNs: nowNs,
        wallOffsetMs: 0,
        offeredByClients: {},
        status: seen && statusOf(i + 1, seen),
      }));
    },
  } as unknown as Cluster;
}

const await5s = (cluster: Cluster) =>
  awaitConvergence({ cluster, patienceMs: 5_000, stop: { stopped: false } });

describe('convergence', () => {
  it('is reached if all nodes applied the same entries and have the same state', async () => {
    const lagging = [[9, 'b'], [8, 'a'], null] as const;
    const cluster = clusterShowing(lagging, [
      [9, 'b'],
      [9, 'b'],
      [9, 'b'],
    ]);
    const { reached, detail } = await await5s(cluster);
    expect(reached).toBe(true);
    expect(detail).toMatch(/9 entries and have the same state \(hash b\)/);
  });

  it('reports divergence at once if nodes have different states after the same entries', async () => {
    const result = await await5s(clusterShowing([[9, 'b'], [9, 'c'], null]));
    expect(result).toMatchObject({ reached: false, diverged: true });
    expect(result.detail).toMatch(/nodes n1 and n2 both applied 9 entries but have .*b and c/);
  });

  it('fails if a node does not answer or lags until the time is over', async () => {
    expect(await await5s(clusterShowing([[9, 'b'], null]))).toMatchObject({
      reached: false,
      diverged: false,
      detail: '1 node does not answer',
    });
    const hanging = [undefined, undefined] as const;
    const { reached, detail } = await await5s(clusterShowing([hanging, hanging]));
    expect([reached, detail]).toEqual([false, '2 nodes do not answer']);
    expect(
      (
        await await5s(
          clusterShowing([
            [9, 'b'],
            [7, 'a'],
          ]),
        )
      ).detail,
    ).toMatch(/n1: 9, n2: 7/);
  });

  it.each([
    ['was removed', { voters: [1, 3], index: 57 }, 'n2 cannot vote since log entry 57'],
    ['is a learner', { voters: [1], learners: [2, 3] }, 'n2 n3 cannot vote since log entry 0'],
    ['is being replaced', { outgoing: [1, 2] }, 'a membership change is still in progress'],
    ['is being added', { isCommitted: false }, 'a membership change is still in progress'],
  ])('fails while a node %s', async (_what, configuration, detail) => {
    const alike = [9, 'b', configuration] as const;
    const cluster = clusterShowing([alike, alike, alike]);
    expect(await await5s(cluster)).toMatchObject({ reached: false, diverged: false, detail });
  });
});
