import { describe, expect, test } from 'vitest';
import { at, crash, runFaults } from '../testing/run-faults.ts';

describe('a crash', () => {
  test('had an effect if the node started again', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...crash(2) }]);
    expect(cluster.calls).toEqual(['crash 2', 'restart 2']);
    expect(only).toMatchObject({ what: 'crashed n2', hadEffect: true });
    expect(only.evidence).toBe('n2 went down and started again');
  });

  test('had no effect if the node did not start again within 10 s', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...crash(2) }], {
      flaws: { dead: true },
    });
    expect(only).toMatchObject({
      hadEffect: false,
      evidence: 'n2 did not report a restart in time',
    });
    expect(only.endNs).toBe(1500e6);
    expect(cluster.nowMs).toBeGreaterThanOrEqual(11_500);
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
