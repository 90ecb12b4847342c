import { expect, test } from 'vitest';
import { NS_PER_MS } from '../../base/time.ts';
import type { FaultRecord } from '../fault-record.ts';
import { type ClientOrders, latestRecords, runNemesis } from '../nemesis.ts';
import { ELECTION_TIMEOUT_MS, FlawedCluster } from '../testing/flawed-cluster.ts';
import { IDLE_RUN } from '../testing/idle-run.ts';
import { NO_SERVICE } from './clients.ts';
import { scenarioFile, toScenario } from './file-schema.ts';

/** Plays steps for a minute. A node needs a second to start, and only n1 serves, from 3 s on. */
async function play(steps: readonly object[], keys: object = {}) {
  const cluster = await new FlawedCluster(5, {}).startWith(3);
  const { startNs, clock } = cluster;
  const restart = cluster.restart.bind(cluster);
  cluster.restart = (node) => clock.sleep(1000).then(() => restart(node));
  const nowMs = () => (clock.nowNs() - startNs) / NS_PER_MS;
  const recorded: FaultRecord[] = [];
  const orders: [number, ClientOrders][] = [];
  await runNemesis({
    ...IDLE_RUN,
    cluster,
    scenario: toScenario(scenarioFile.parse({ name: 'test', steps, ...keys })),
    startNs,
    runStartNs: startNs,
    endNs: startNs + 60_000 * NS_PER_MS,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    note: () => {},
    record: (record) => recorded.push(record),
    steerClients: (given) => orders.push([nowMs(), given]),
    measureService: () => ({ ...NO_SERVICE, written: 1, servers: nowMs() < 3000 ? [] : [1] }),
  });
  const toSeconds = (ns: number | null) => (ns === null ? null : Math.round(ns / 1e9));
  const spans = latestRecords(recorded).map((record) =>
    [record.startNs, record.endNs].map(toSeconds),
  );
  return { spans, orders: orders.map(([ms, given]) => [Math.round(ms / 1000), given]) };
}

const n1 = { target: 'n1' };
const n2 = { target: 'n2' };

test('a sequence heals its open faults, waits for the others, and gives the clients back', async () => {
  const { spans, orders } = await play([
    { clients: { rate: 5 } },
    { steps: [{ clients: { rate: 0 } }, { crash: n1, for: '3s' }, { pause: n2 }, { wait: '1s' }] },
    { pause: n1, for: '1s' },
  ]);
  expect(spans).toEqual([
    [0, 4],
    [0, 1],
    [4, 5],
  ]);
  expect(orders).toEqual([
    [0, { rate: 5 }],
    [0, { rate: 0 }],
    [4, { rate: 5 }],
    [5, {}],
  ]);
});

test('a sequence whose step fails leaves no fault behind, and the next disruption waits for it', async () => {
  const { spans } = await play(
    [
      { at: '100ms', steps: [{ crash: n1 }, { 'wait-until': 'n2 serves' }, { pause: n2 }] },
      { at: '2s', pause: n2, for: '1s' },
    ],
    { 'follow-cluster': true },
  );
  expect(spans).toEqual([
    [0, 11],
    [11, 12],
  ]);
});

test('a step can wait until a node serves', async () => {
  const { spans } = await play([{ 'wait-until': 'n1 serves', pause: n1, for: '1s' }]);
  expect(spans).toEqual([[3, 4]]);
});

test('without `until`, no step begins before its time, and faults of one kind may overlap', async () => {
  const slow = (target: string) => ({ slow: { target, latency: '10ms' }, for: '4s' });
  const { spans } = await play(
    [
      { at: '0s', pause: n1, for: '1s' },
      { at: '5s', ...slow('n1') },
      { at: '6s', ...slow('n2') },
      { at: '20s', pause: n1, for: '1s' },
    ],
    { 'follow-cluster': true },
  );
  expect(spans).toEqual([
    [0, 1],
    [5, 9],
    [6, 10],
    [20, 21],
  ]);
});
