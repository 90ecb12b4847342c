import { describe, expect, test } from 'vitest';
import { at, crash, runFaults } from '../testing/run-faults.ts';

describe('a skew', () => {
  const step = { kind: 'skew', target: { nodes: [4, 2] }, offset: -3000 } as const;
  const drift = { kind: 'skew', target: { node: 2 }, rate: 1.5 } as const;

  test('by a step had an effect if the wall clocks moved', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...step }]);
    expect(only).toMatchObject({
      what: 'moved the wall clock of n2 and n4 by -3000 ms',
      hadEffect: true,
    });
    expect(only.evidence).toBe('n2 -3000 ms, n4 -3000 ms (requested -3000 ms)');
    expect(cluster.calls.slice(2)).toEqual(['skew 2 {"offsetMs":0}', 'skew 4 {"offsetMs":0}']);
  });

  test('by a rate had an effect if the monotonic clock ran at that rate', async () => {
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...drift }]);
    expect(only).toMatchObject({ what: 'ran the clocks of n2 at 1.5x speed', hadEffect: true });
    expect(only.evidence).toBe('n2 1.5x speed (requested 1.5x speed)');
    expect(cluster.calls.at(-1)).toBe('skew 2 {"rate":1}');
  });

  test('had no effect if no clock shows it', async () => {
    const flaws = { ignoresSkew: true };
    const steps = await runFaults([{ ...at(500, 1000), ...step }], { flaws });
    const drifts = await runFaults([{ ...at(500, 1000), ...drift }], { flaws });
    expect([steps.only.hadEffect, drifts.only.hadEffect]).toEqual([false, false]);
  });

  test('is measured for each process by itself if its node crashes meanwhile', async () => {
    const crashes = { ...at(500, 600, 'f1'), ...crash(2) };
    const drifts = await runFaults([crashes, { ...at(800, 2000, 'f2'), ...drift }]);
    expect(drifts.records[1]).toMatchObject({ hadEffect: true });
    const skew = { ...step, target: { node: 2 } };
    const steps = await runFaults([crashes, { ...at(800, 2000, 'f2'), ...skew }]);
    expect(steps.records[1]).toMatchObject({ hadEffect: true });
  });

  test('of a node that was down all the time had no effect', async () => {
    const crashes = { ...at(500, 3000, 'f1'), ...crash(2) };
    const { records } = await runFaults([crashes, { ...at(800, 2000, 'f2'), ...drift }]);
    expect(records[1]).toMatchObject({
      hadEffect: false,
      evidence: 'n2 not measured (requested 1.5x speed)',
    });
  });

  test('of the leader needs no new leader', async () => {
    const { only } = await runFaults([
      { ...at(500, 1000), kind: 'skew', target: 'leader', rate: 0.5 },
    ]);
    expect(only).toMatchObject({
      aimedAtLeader: true,
      leaderChangeRequired: false,
      hadEffect: true,
    });
  });
});
