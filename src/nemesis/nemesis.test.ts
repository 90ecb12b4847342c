import { describe, expect, test } from 'vitest';
import type { FaultRecord } from './fault-record.ts';
import { latestRecords, runNemesis } from './nemesis.ts';
import { timedScenario } from './scenario/scenario.ts';
import { ELECTION_TIMEOUT_MS, FlawedCluster } from './testing/flawed-cluster.ts';
import { IDLE_RUN } from './testing/idle-run.ts';
import { at, crash, isolate, isolateLeader, PHASE_MS, runFaults } from './testing/run-faults.ts';

describe('a target that does not exist yet', () => {
  test('is waited for', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), ...isolateLeader }], {
      flaws: {
        reports: (status, atMs) => (atMs < 3000 ? { ...status, role: 'follower' } : status),
      },
    });
    expect(only).toMatchObject({ state: 'done', what: 'isolated n3 (leader)' });
    expect(only.startNs).toBe(3000e6);
    expect(only.endNs).toBe(4000e6);
  });

  test('is waited for 5 s, then the fault is skipped', async () => {
    const { only, notes, cluster } = await runFaults([{ ...at(500, 1000), ...isolateLeader }], {
      flaws: { reports: (status) => ({ ...status, role: 'follower' }) },
    });
    expect(only).toMatchObject({ state: 'skipped', startNs: null, endNs: null, hadEffect: false });
    expect(only.evidence).toBe('no node matched the target');
    expect(notes).toMatchObject([{ id: 'f1', phase: 'skipped' }]);
    expect(cluster.nowMs).toBe(5500);
  });
});

describe('the end of the fault phase', () => {
  test('heals the faults in force', async () => {
    const { only } = await runFaults([{ ...at(500, 9000), ...isolate(2) }], { endMs: 2000 });
    expect(only).toMatchObject({ state: 'done', hadEffect: true, endNs: 2000e6 });
  });

  test('skips faults that have not begun', async () => {
    const { only } = await runFaults([{ ...at(2500, 1000), ...isolate(2) }], { endMs: 2000 });
    expect(only).toMatchObject({ state: 'skipped', evidence: 'the fault phase was over' });
  });
});

describe('a stop', () => {
  test('heals the faults in force at once, records when, and skips the rest', async () => {
    const { cluster, records } = await runFaults(
      [
        { ...at(500, 9000, 'f1'), ...isolate(2) },
        { ...at(800, 9000, 'f2'), ...crash(4) },
        { ...at(5000, 1000, 'f3'), ...isolate(1) },
      ],
      { stopAtMs: 1200 },
    );
    expect(records.map(({ state }) => state)).toEqual(['done', 'done', 'skipped']);
    expect(records[0]?.endNs).toBeLessThanOrEqual(1300e6);
    expect(records[1]).toMatchObject({ hadEffect: true });
    expect(cluster.blocked.size).toBe(0);
    expect((await cluster.observe()).every(({ status }) => status !== null)).toBe(true);
    expect(cluster.nowMs).toBeLessThanOrEqual(2500);
  });
});

describe('a cluster that fails', () => {
  test('makes the nemesis fail after the other faults are healed', async () => {
    const cluster = await new FlawedCluster(5, { failing: 'crash' }).startWith(3);
    const { startNs } = cluster;
    const faults = [
      { ...at(500, 9000, 'f1'), ...isolate(2) },
      { ...at(800, 9000, 'f2'), ...crash(4) },
    ];
    const records: FaultRecord[] = [];
    const running = runNemesis({
      ...IDLE_RUN,
      cluster,
      scenario: timedScenario('test', faults),
      startNs,
      endNs: startNs + PHASE_MS * 1e6,
      electionTimeoutMs: ELECTION_TIMEOUT_MS,
      note: () => undefined,
      record: (record) => records.push(record),
    });
    await expect(running).rejects.toThrow('crash failed');
    expect(latestRecords(records)).toMatchObject([
      { id: 'f1', hadEffect: true },
      { id: 'f2', hadEffect: null, evidence: 'not measured: crash failed' },
    ]);
    expect(cluster.blocked.size).toBe(0);
    expect((await cluster.observe()).every(({ status }) => status !== null)).toBe(true);
    expect(cluster.nowMs).toBeLessThan(2000);
  });
});

test('faults of several kinds may be in force at once', async () => {
  const { records } = await runFaults([
    { ...at(500, 3000, 'f1'), ...isolate(1) },
    { ...at(600, 3000, 'f2'), kind: 'skew', target: { node: 4 }, offset: 500 },
    { ...at(1000, 1000, 'f3'), ...crash(2) },
  ]);
  expect(records.map(({ id, hadEffect }) => [id, hadEffect])).toEqual([
    ['f1', true],
    ['f2', true],
    ['f3', true],
  ]);
});

test('other faults do not wait for a node that is slow to start', async () => {
  const { records, notes } = await runFaults(
    [
      { ...at(500, 1000, 'f1'), ...crash(2) },
      { ...at(600, 1000, 'f2'), ...isolate(1) },
      { ...at(1700, 1000, 'f3'), ...crash(4) },
    ],
    { flaws: { slowToStartMs: 5000 } },
  );
  // A start takes a few milliseconds longer.
  const roundedMs = (ms: number) => Math.floor(ms / 10) * 10;
  expect(notes.map(({ id, phase, atMs }) => [id, phase, roundedMs(atMs)])).toEqual([
    ['f1', 'start', 500],
    ['f2', 'start', 600],
    ['f2', 'end', 1600],
    ['f3', 'start', 1700],
    ['f1', 'end', 6500],
    ['f3', 'end', 7700],
  ]);
  expect(records.map(({ hadEffect }) => hadEffect)).toEqual([true, true, true]);
});
