import { describe, expect, test, vi } from 'vitest';
import type { FlawedCluster } from '../testing/flawed-cluster.ts';
import { at, crash, runFaults } from '../testing/run-faults.ts';

describe('a crash', () => {
  test('had an effect if the node started again', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...crash(2) }]);
    expect(cluster.calls).toEqual(['crash 2', 'restart 2']);
    expect(only).toMatchObject({ what: 'crashed n2', hadEffect: true });
    expect(only.evidence).toBe('n2 went down and started again');
  });

  test('had an effect if the node went down, and has not answered again after 10 s', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...crash(2) }], {
      flaws: { dead: true },
    });
    expect(only).toMatchObject({
      hadEffect: true,
      evidence: 'n2 went down and had not yet answered again',
    });
    expect(only.endNs).toBe(1500e6);
    expect(cluster.nowMs).toBeGreaterThanOrEqual(11_500);
  });

  test('had no effect if the node went on', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), ...crash(2) }], {
      meanwhile: (cluster) => vi.spyOn(cluster, 'crash').mockResolvedValue(),
    });
    expect(only).toMatchObject({
      hadEffect: false,
      evidence: 'n2 did not report a restart in time',
    });
  });

  test('says so if a driver had sent nothing to the node, unless it is a follower', async () => {
    const hit = async (node: number, offered: number) => {
      const meanwhile = (cluster: FlawedCluster) => {
        const observe = cluster.observe.bind(cluster);
        cluster.observe = async () =>
          (await observe()).map((observation) => ({
            ...observation,
            offeredByClients: { c1: offered },
          }));
      };
      const faults = [{ ...at(500, 200), ...crash(node) }];
      return (await runFaults(faults, { hasOnlyDriver: true, meanwhile })).only.evidence;
    };
    expect(await hit(3, 0)).toMatch(/no data in use, because the driver had sent nothing to n3$/);
    expect([await hit(3, 1), await hit(2, 0)].join()).not.toContain('no data');
  });

  test('of the leader makes another node lead', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), kind: 'crash', target: 'leader' }]);
    expect(only).toMatchObject({
      what: 'crashed n3 (leader)',
      hadEffect: true,
      leaderChanged: true,
    });
  });

  test('of all nodes stops and restarts each of them', async () => {
    const { only } = await runFaults([{ ...at(500, 200), kind: 'crash', target: 'all' }]);
    expect(only).toMatchObject({
      what: 'crashed all nodes',
      nodes: [1, 2, 3, 4, 5],
      hadEffect: true,
    });
    expect(only).toMatchObject({ aimedAtLeader: false });
  });

  test('of a follower hits the first one after the leader', async () => {
    const { only } = await runFaults([{ ...at(500, 200), kind: 'crash', target: 'follower' }]);
    expect(only).toMatchObject({
      what: 'crashed n4 (follower)',
      aimedAtLeader: false,
      hadEffect: true,
    });
  });

  test('of a node that is already down has no effect, and does not restart it early', async () => {
    const { cluster, records } = await runFaults([
      { ...at(500, 1000, 'f1'), ...crash(2) },
      { ...at(1000, 2000, 'f2'), ...crash(2) },
    ]);
    expect(cluster.calls).toEqual(['crash 2', 'restart 2']);
    expect(records[0]).toMatchObject({ hadEffect: true });
    expect(records[1]).toMatchObject({
      hadEffect: false,
      evidence: 'another fault had already taken down n2',
    });
    expect(records[0]?.endNs).toBe(1500e6);
  });

  test('had an effect, however long the restart at the end of another crash takes', async () => {
    const { records } = await runFaults(
      [
        { ...at(500, 1000, 'f1'), ...crash(2) },
        { ...at(1000, 2000, 'f2'), ...crash(2) },
      ],
      { flaws: { slowToStartMs: 15_000 } },
    );
    expect(records[0]).toMatchObject({ hadEffect: true });
  });

  test('of a node that is just starting cannot be measured, and nobody waits for that', async () => {
    const { cluster, records } = await runFaults(
      [
        { ...at(500, 1000, 'f1'), ...crash(2) },
        { ...at(1600, 500, 'f2'), ...crash(2) },
      ],
      { flaws: { slowToStartMs: 300 } },
    );
    expect(records[1]).toMatchObject({
      hadEffect: null,
      evidence: 'n2 did not answer before the fault',
    });
    expect(cluster.nowMs).toBeLessThan(5000);
  });
});

test('a power cut loses more than a crash, but its effect is measured in the same way', async () => {
  const { cluster, only } = await runFaults([
    { ...at(500, 1000), kind: 'power-cut', target: { node: 2 } },
  ]);
  expect(cluster.calls).toEqual(['powerCut 2', 'restart 2']);
  expect(only).toMatchObject({ what: 'cut the power to n2', hadEffect: true });
});
