import { describe, expect, test } from 'vitest';
import { at, runFaults } from '../../testing/run-faults.ts';

const NODE = { target: { node: 2 } } as const;
/** So that nodes use their disks. */
const BUSY = { flaws: { clientMs: [0, 2500] } } as const;

describe('a slow disk', () => {
  test('had an effect if the node used it', async () => {
    const fault = { ...at(500, 1000), kind: 'slow-disk', latency: 5, ...NODE } as const;
    const { cluster, only } = await runFaults([fault], BUSY);
    expect(cluster.calls).toEqual(['disk 2 {"latencyMs":5}', 'disk 2 {}']);
    expect(only).toMatchObject({ what: 'slowed the disks of n2 by 5 ms', hadEffect: true });
    expect(only.evidence).toMatch(/^\d+ disk calls of n2 took longer$/);
  });

  test('stays slow after it has also stalled for a while', async () => {
    const { cluster, records } = await runFaults(
      [
        { ...at(500, 3000, 'f1'), kind: 'slow-disk', latency: 5, ...NODE },
        { ...at(1000, 1000, 'f2'), kind: 'stalled-disk', ...NODE },
      ],
      BUSY,
    );
    expect(cluster.calls).toEqual([
      'disk 2 {"latencyMs":5}',
      'disk 2 {"latencyMs":5,"isStalled":true}',
      'disk 2 {"latencyMs":5}',
      'disk 2 {}',
    ]);
    expect(records.map(({ hadEffect }) => hadEffect)).toEqual([true, true]);
  });
});

describe.each(['full-disk', 'disk-error'] as const)('a %s', (kind) => {
  test('had an effect if the node stopped, and restarts it at the end', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), kind, ...NODE }], BUSY);
    expect(cluster.calls.slice(1)).toEqual(['disk 2 {}', 'restart 2']);
    expect(only).toMatchObject({ nodes: [2], hadEffect: true });
    expect(only.evidence).toBe('n2 went down and started again');
  });

  test('of the leader makes another node lead', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), kind, target: 'leader' }], BUSY);
    expect(only).toMatchObject({ aimedAtLeader: true, hadEffect: true, leaderChanged: true });
  });
});
