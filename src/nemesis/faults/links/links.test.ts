import { describe, expect, test } from 'vitest';
import type { FaultRecord } from '../../fault-record.ts';
import { latestRecords, runNemesis } from '../../nemesis.ts';
import { timedScenario } from '../../scenario/scenario.ts';
import { ELECTION_TIMEOUT_MS, FlawedCluster } from '../../testing/flawed-cluster.ts';
import { IDLE_RUN } from '../../testing/idle-run.ts';
import { runFaults } from '../../testing/run-faults.ts';
import type { Fault } from '../list.ts';

/** Injects faults into a cluster of three nodes that n2 leads. */
async function run(...faults: readonly Fault[]) {
  const cluster = await new FlawedCluster(3, { clientMs: [100, 2000] }).startWith(2);
  const { startNs } = cluster;
  const recorded: FaultRecord[] = [];
  await runNemesis({
    ...IDLE_RUN,
    cluster,
    scenario: timedScenario('test', faults),
    startNs,
    runStartNs: startNs,
    endNs: startNs + 20_000 * 1e6,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    note: () => {},
    record: (record) => recorded.push(record),
  });
  return { cluster, records: latestRecords(recorded) };
}

const at = (atMs: number, forMs: number, id = 'f1') => ({ id, atMs, forMs });

describe('a hold', () => {
  test('keeps what the leader hears, and releases it', async () => {
    const { cluster, records } = await run({ ...at(100, 500), kind: 'hold', to: 'leader' });
    expect(cluster.calls).toEqual([
      'hold n1>n2 requests, n1>n2 replies, n3>n2 requests, n3>n2 replies',
      'release n1>n2 requests, n1>n2 replies, n3>n2 requests, n3>n2 replies',
    ]);
    expect(records[0]).toMatchObject({ what: 'held messages to n2 (leader)', hadEffect: true });
    expect(records[0]?.evidence).toMatch(/^\d+ messages held back until the fault ended$/);
  });

  test('of one type lets other messages pass, and counts what it held', async () => {
    const held = { kind: 'hold', target: 'all' } as const;
    const { cluster, records } = await run(
      { ...at(100, 500), ...held, type: 'appendRequest' },
      { ...at(200, 300, 'f2'), ...held, type: 'timeoutNow' },
    );
    expect(cluster.calls).toEqual([]);
    expect(records).toMatchObject([
      { what: 'held appendRequest messages from and to all nodes', leaderChanged: true },
      { hadEffect: false, evidence: 'no message of the type timeoutNow was sent' },
    ]);
    expect(records[0]?.evidence).toMatch(/^\d+ messages held back until the fault ended$/);
  });

  test('heals link by link if it has a lag, and ends with its last link', async () => {
    const { cluster, records } = await run({
      ...at(100, 500),
      kind: 'hold',
      to: { node: 2 },
      lag: 50,
    });
    expect(cluster.calls.slice(1)).toEqual([
      'release n1>n2 requests, n1>n2 replies',
      'release n3>n2 requests, n3>n2 replies',
    ]);
    expect(records[0]).toMatchObject({ startNs: 100e6, endNs: 650e6 });
  });
});

test.each(['hold', 'partition'] as const)(
  'a %s is not measured as long as older messages of slow links arrive',
  async (kind) => {
    const links = { from: { node: 1 }, to: { node: 2 } };
    const { records } = await run(
      { ...at(100, 900, 'f1'), kind: 'slow', ...links, latency: 5000 },
      { ...at(200, 500, 'f2'), kind, ...links },
      { ...at(5300, 500, 'f3'), kind, ...links },
      { ...at(5900, 500, 'f4'), kind, ...links },
    );
    expect(records.map(({ hadEffect }) => hadEffect)).toEqual([true, null, null, true]);
    expect(records[1]?.evidence).toMatch(/^not measured: the links were slow/);
  },
);

test('a short delay does not make a partition forget the messages of a long one', async () => {
  const links = { from: { node: 1 }, to: { node: 2 } };
  const { records } = await run(
    { ...at(100, 900, 'f1'), kind: 'slow', ...links, latency: 5000 },
    { ...at(1100, 100, 'f2'), kind: 'slow', ...links, latency: 10 },
    { ...at(5300, 500, 'f3'), kind: 'partition', ...links },
  );
  expect(records[2]?.evidence).toMatch(/^not measured: the links were slow/);
});

test('the delays of slow and of unreliable links add up', async () => {
  const links = { from: { node: 1 }, to: { node: 2 } };
  const { records } = await run(
    { ...at(100, 2000, 'f1'), kind: 'slow', ...links, latency: 400 },
    { ...at(100, 2000, 'f2'), kind: 'lossy', ...links, drop: 1, reorder: 400 },
    { ...at(300, 780, 'f3'), kind: 'partition', ...links },
  );
  expect(records[2]?.evidence).toMatch(/^not measured: the links were slow/);
});

test.each([
  ['during it', { forMs: 500 }, null],
  ['just before it, with a jitter', { forMs: 199, jitter: 600 }, null],
  ['after it', { forMs: 1500 }, true],
])('a partition has not leaked if an earlier hold ends %s', async (_, hold, hadEffect) => {
  const { records } = await run(
    { ...at(100, 0), kind: 'hold', from: { node: 2 }, ...hold },
    { ...at(300, 700, 'f2'), kind: 'partition', from: { node: 2 } },
  );
  expect(records[1]?.hasLeaked).toBeUndefined();
  expect(records[1]?.hadEffect).toBe(hadEffect);
});

test.each([
  ['have no backlog', false, { hadEffect: false, hasLeaked: true }],
  ['had a backlog', true, { hadEffect: null }],
])('a hold during which messages arrive on links that %s', async (_, hasBacklog, effect) => {
  const listBacklogs = async (links: readonly object[]) => (hasBacklog ? links : []);
  const { only } = await runFaults([{ ...at(100, 700), kind: 'hold', to: { node: 2 } }], {
    meanwhile: (cluster) => Object.assign(cluster, { hold: async () => {}, listBacklogs }),
  });
  expect({ hadEffect: only.hadEffect, hasLeaked: only.hasLeaked }).toEqual(effect);
});

test('a partition is not measured as long as late messages of unreliable links arrive', async () => {
  const { records } = await run(
    { ...at(100, 900, 'f1'), kind: 'lossy', drop: 1, reorder: 5000 },
    { ...at(200, 500, 'f2'), kind: 'partition', to: { node: 2 } },
    { ...at(6000, 500, 'f3'), kind: 'partition', to: { node: 2 } },
  );
  expect(records.map(({ hadEffect }) => hadEffect)).toEqual([expect.anything(), null, true]);
});

test.each(['hold', 'partition'] as const)(
  'a %s with a jitter lets each connection come back within that time, whatever heals it',
  async (kind) => {
    const links = { kind, to: { node: 2 }, jitter: 300 };
    const { cluster } = await run({ ...at(100, 500), ...links });
    expect(cluster.calls.at(-1)).toMatch(/^(release|unblock) n1>n2 .* within 300 ms$/);
  },
);

describe('slow links', () => {
  test('have the latency of the latest fault, and when it ends, that of the one before', async () => {
    const links = { from: { node: 1 }, to: { node: 3 } };
    const { cluster, records } = await run(
      { ...at(100, 900), kind: 'slow', ...links, latency: 30 },
      { ...at(300, 300, 'f2'), kind: 'slow', ...links, latency: 90, jitter: 10 },
    );
    const both = 'n1>n3 requests, n1>n3 replies';
    expect(cluster.calls).toEqual([
      `slow ${both} by 30+0`,
      `slow ${both} by 90+10`,
      'slow n1>n3 requests by 30+0',
      'slow n1>n3 replies by 30+0',
      `unslow ${both}`,
    ]);
    expect(records.map(({ what }) => what)).toEqual([
      'delayed messages from n1 to n3 by 30 ms',
      'delayed messages from n1 to n3 by 90 to 100 ms',
    ]);
    expect(records[0]?.evidence).toMatch(/^\d+ messages sent on slow links$/);
  });
});

describe('links between clients and nodes', () => {
  test('can be slow, both ways, and both have a measured effect', async () => {
    const slow = { kind: 'slow', latency: 50 } as const;
    const { cluster, records } = await run(
      { ...at(100, 500), ...slow, from: 'clients', to: 'leader' },
      { ...at(800, 500, 'f2'), ...slow, from: { node: 1 }, to: 'clients' },
    );
    expect(cluster.calls[0]).toMatch(/^slow c1>n2 requests, c2>n2 requests, .* by 50\+0$/);
    expect(cluster.calls[2]).toMatch(/^slow n1>c1 replies, n1>c2 replies, .* by 50\+0$/);
    expect(records).toMatchObject([
      { what: 'delayed messages from clients to n2 (leader) by 50 ms', hadEffect: true },
      { what: 'delayed messages from n1 to clients by 50 ms', hadEffect: true },
    ]);
  });

  test('can be cut for all clients', async () => {
    const { records } = await run({ ...at(100, 500), kind: 'partition', from: 'clients' });
    expect(records[0]).toMatchObject({
      what: 'dropped all messages from clients',
      hadEffect: true,
    });
  });
});

describe('lossy links', () => {
  test('lose messages until the fault is over', async () => {
    const { cluster, records } = await run({
      ...at(100, 500),
      kind: 'lossy',
      from: 'leader',
      drop: 20,
    });
    const links = 'n2>n1 requests, n2>n1 replies, n2>n3 requests, n2>n3 replies';
    expect(cluster.calls).toEqual([
      `disturb ${links} {"kind":"lossy","dropPercent":20,"duplicatePercent":0,"reorderMs":0}`,
      `disturb ${links} null`,
    ]);
    expect(records[0]?.hadEffect).toBe(true);
  });
});
