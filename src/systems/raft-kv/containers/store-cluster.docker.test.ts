import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import type { NodeId, Observation } from '../../../contract/system.ts';
import type { ComposeCluster } from '../../../runtimes/containers/compose-cluster.ts';
import { cleanKilledRun, cleanRun } from '../../../runtimes/containers/leftovers/clean.ts';
import { skipsDocker } from '../../../runtimes/containers/machine/testing/skip.ts';
import { storeCluster } from './store-cluster.ts';

const isSkipped = await skipsDocker('the bundled store as a compose project', 'power-cut');
const NODES: readonly NodeId[] = [1, 2, 3];

describe.skipIf(isSkipped)('the bundled store as a compose project', () => {
  let folder: string;
  let nodesFolder: string;
  let cluster: ComposeCluster;
  let clusterCount = 0;
  let runId: string;

  beforeEach(async () => {
    // The engine remembers the starts of a run's containers, so no two clusters share an id.
    runId = `test-${process.pid}-store-${++clusterCount}`;
    folder = mkdtempSync(join(tmpdir(), 'splitbrain-store-'));
    nodesFolder = join(folder, 'nodes');
    cluster = storeCluster({
      runId,
      seed: 1,
      nodes: NODES,
      clients: 1,
      nodesFolder,
      clockProfiles: {},
      settings: { electionTimeoutMs: 500, heartbeatMs: 100, reads: 'index' },
      powerCuts: true,
    });
    await cluster.start();
  });
  afterEach(async () => {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  const session = () => cluster.session(0, { home: 1, timeoutMs: 10_000, random: new Random(1) });

  async function leader(): Promise<Observation> {
    for (;;) {
      const leading = (await cluster.observe()).find(({ status }) => status?.role === 'leader');
      if (leading !== undefined) return leading;
      await cluster.clock.sleep(50);
    }
  }

  test('serves clients, takes orders, and keeps what it acknowledged when the power is cut', async () => {
    const write = { f: 'write', key: 'x', value: 5 };
    expect(await session().invoke(write)).toMatchObject({ type: 'ok' });
    const { node, status, wallOffsetMs } = await leader();
    expect(status).toMatchObject({ incarnation: 1, configuration: { voters: NODES } });
    expect(Math.abs(wallOffsetMs ?? Number.NaN)).toBeLessThan(1000);
    const to = NODES.find((each) => each !== node) ?? 0;
    expect(await cluster.order(to, { type: 'transfer', to: node })).toMatchObject({ ok: false });
    expect(await cluster.order(node, { type: 'transfer', to })).toMatchObject({ ok: true });
    await expect.poll(async () => (await leader()).node, { timeout: 10_000 }).toBe(to);
    await Promise.all(NODES.map((each) => cluster.powerCut(each)));
    await cluster.heal();
    const read = { f: 'read', key: 'x', value: null };
    expect(await session().invoke(read)).toMatchObject({ type: 'ok', value: 5 });
  });

  test('removes a node from the members, and adds it again', async () => {
    const node = ((await leader()).node % NODES.length) + 1;
    const others = NODES.filter((each) => each !== node);
    for (const [type, members] of [
      ['remove', { voters: others, learners: [] }],
      ['addLearner', { voters: others, learners: [node] }],
      ['promote', { voters: NODES, learners: [] }],
    ] as const) {
      const order = async () => {
        await cluster.order((await leader()).node, { type, node });
        return (await leader()).status?.configuration;
      };
      await expect
        .poll(order, { timeout: 60_000 })
        .toMatchObject({ ...members, isCommitted: true });
    }
  });

  test('leaves its traces, of the time before the power cut too, to whoever cleans up', async () => {
    await leader();
    await Promise.all(NODES.map((each) => cluster.powerCut(each)));
    await cluster.heal();
    // A node has written its trace before it answers.
    const listIncarnations = async () =>
      (await cluster.observe()).map(({ status }) => status?.incarnation);
    await expect.poll(listIncarnations, { timeout: 60_000 }).toEqual([2, 2, 2]);
    await cleanKilledRun(runId, nodesFolder);
    for (const node of NODES) {
      const lines = readFileSync(join(nodesFolder, `${node}.jsonl`), 'utf8')
        .trimEnd()
        .split('\n');
      const starts = lines.map((line) => JSON.parse(line)).filter(({ ev }) => ev === 'start');
      expect(starts.map(({ incarnation }) => incarnation)).toEqual([1, 2]);
    }
    expect(await cleanRun(runId)).toEqual({ containers: [], networks: [], volumes: [] });
  });
});
