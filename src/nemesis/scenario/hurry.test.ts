import { expect, test } from 'vitest';
import { NS_PER_MS } from '../../base/time.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { Fault } from '../faults/list.ts';
import { latestRecords, runNemesis } from '../nemesis.ts';
import { ELECTION_TIMEOUT_MS, FlawedCluster, type Flaws } from '../testing/flawed-cluster.ts';
import { IDLE_RUN } from '../testing/idle-run.ts';
import { at, isolate, isolateLeader } from '../testing/run-faults.ts';
import { NO_SERVICE } from './clients.ts';
import { timedScenario } from './scenario.ts';

/**
 * Runs faults for ten seconds, on five nodes. If the store serves, it takes a write every 10 ms.
 */
async function runHurried(faults: readonly Fault[], flaws: Flaws = {}, serves = true) {
  const cluster = await new FlawedCluster(5, flaws).startWith(3);
  const { startNs, clock } = cluster;
  const recorded: FaultRecord[] = [];
  await runNemesis({
    ...IDLE_RUN,
    cluster,
    scenario: { ...timedScenario('test', faults), followsCluster: true },
    startNs,
    runStartNs: startNs,
    endNs: startNs + 10_000 * NS_PER_MS,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    note: () => {},
    record: (record) => recorded.push(record),
    measureService: (sinceNs) => {
      const written = serves ? Math.floor((clock.nowNs() - sinceNs) / NS_PER_MS / 10) : 0;
      return { ...NO_SERVICE, written };
    },
  });
  return latestRecords(recorded).map((record) => ({
    ...record,
    lastedMs: ((record.endNs ?? 0) - (record.startNs ?? 0)) / NS_PER_MS,
  }));
}

/** One every five seconds, so that two fit the phase as planned. */
const CUTS = Array.from({ length: 8 }, (_, i): Fault => {
  return { ...at(100 + 5000 * i, 2000, `f${i}`), ...isolateLeader, until: 'reaction' };
});

test('a fault ends when another node leads, and the next one begins when the store serves', async () => {
  const records = await runHurried(CUTS);
  expect(records).toMatchObject(Array(8).fill({ hadEffect: true, leaderChanged: true }));
  for (const [i, { lastedMs, startNs }] of records.entries()) {
    expect(lastedMs).toBeLessThan(1000);
    expect(startNs).toBeGreaterThan(records[i - 1]?.endNs ?? 0);
  }
});

test('a store that takes no write gets each fault for its whole time, and no skip', async () => {
  const records = await runHurried(CUTS, {}, false);
  expect(records.map(({ lastedMs }) => lastedMs)).toEqual([2000]);
});

test('a store that does not say who leads is never taken to have reacted', async () => {
  const reports = ({ node, incarnation }: { node: number; incarnation: number }) => ({
    node,
    incarnation,
  });
  const [first] = await runHurried([{ ...at(100, 2000), ...isolate(1), until: 'reaction' }], {
    reports,
  });
  expect(first?.lastedMs).toBe(2000);
});

test('a node can be away for a number of writes', async () => {
  const [first] = await runHurried([{ ...at(100, 5000), ...isolate(1), until: { writes: 100 } }]);
  expect(first?.lastedMs).toBeGreaterThanOrEqual(1000);
  expect(first?.lastedMs).toBeLessThan(1300);
});

test('other faults keep their place among the disruptions, and never overlap their own kind', async () => {
  const skews = [0, 1, 2].map((i): Fault => {
    return { ...at(50 + 10_000 * i, 6000, `s${i}`), kind: 'skew', target: 'all', offset: 5000 };
  });
  const records = (await runHurried([...CUTS, ...skews])).filter(({ kind }) => kind === 'skew');
  expect(records).toMatchObject(Array(3).fill({ hadEffect: true }));
  expect(records[1]?.startNs).toBeGreaterThanOrEqual(records[0]?.endNs ?? Infinity);
  expect(records[0]?.lastedMs).toBeLessThan(3000);
});
