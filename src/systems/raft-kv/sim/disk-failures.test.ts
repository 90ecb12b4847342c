import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { NodeId } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import type { StoreReply } from '../client/store-client.ts';
import { SimCluster } from './sim-cluster.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-disk-failures-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const NODES = [1, 2, 3];

/** Starts all nodes that are down. Tries again if a disk fails during the start. */
async function startAll(cluster: SimCluster): Promise<void> {
  for (let attempt = 0; attempt < 20; attempt++) {
    const seen = await cluster.observe();
    const down = seen.filter(({ status }) => status === null).map(({ node }) => node);
    if (down.length === 0) return;
    for (const node of down) await cluster.restart(node);
  }
}

/** Asks one node after the other until one returns the value. */
async function get(cluster: SimCluster, from: NodeId): Promise<unknown> {
  for (let attempt = 0; attempt < 200; attempt++) {
    await startAll(cluster);
    const node = NODES[(from + attempt) % NODES.length] ?? 1;
    const reply = await cluster.client(0).request(node, { command: { op: 'get', key: 'x' } }, 300);
    if (reply.ok) return reply.value;
    await cluster.clock.sleep(50);
  }
  throw new Error('no answer');
}

/**
 * Appends to a list while disks fail. A node stops when its disk fails, and sometimes all nodes
 * lose power. After a failed sync, the data can still be read until the power fails, but no later
 * sync writes it to the disk.
 */
async function run(
  seed: number,
  snapshotEvery = 0,
): Promise<{ failures: number; acknowledged: number; lost: number[] }> {
  const random = new Random(seed).fork('test');
  const config = {
    seed,
    nodes: NODES,
    clients: 1,
    settings: { electionTimeoutMs: 150, heartbeatMs: 50, reads: 'log' as const, snapshotEvery },
    clockProfiles: {},
    powerCuts: false,
    nodesFolder: folder,
    runId: 'test',
  };
  const cluster = new SimCluster(config, {
    diskFailures: { fullPer10k: 200, syncFailsPer10k: 200 },
  });
  await startAll(cluster);
  const replies: [number, StoreReply][] = [];
  for (let value = 1; value <= 40; value++) {
    const command = { op: 'append', key: 'x', value } as const;
    for (const node of NODES) {
      const reply = await cluster.client(0).request(node, { command }, 100);
      replies.push([value, reply]);
    }
    await cluster.clock.sleep(random.between(1, 60));
    if (random.chance(10)) for (const node of NODES) await cluster.powerCut(node);
    if (random.chance(50)) await startAll(cluster);
  }
  const value = await get(cluster, random.int(3));
  await cluster.stop();
  const kept = new Set(Array.isArray(value) ? value : []);
  const acknowledged = replies.flatMap(([each, reply]) => (reply.ok ? [each] : []));
  const traces = NODES.map((node) => readFileSync(join(folder, `${node}.jsonl`), 'utf8'));
  const failures = traces.join('').split('"ev":"diskFailed"').length - 1;
  return {
    failures,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter((v) => !kept.has(v)),
  };
}

describe('disks that are full or fail', () => {
  it('stop their nodes, but no acknowledged value is lost (seeds 1 to 15)', async () => {
    let failures = 0;
    let acknowledged = 0;
    for (let seed = 1; seed <= 15; seed++) {
      const outcome = await run(seed);
      expect(outcome.lost, `seed ${seed}`).toEqual([]);
      failures += outcome.failures;
      acknowledged += outcome.acknowledged;
    }
    expect(failures).toBeGreaterThan(30);
    expect(acknowledged).toBeGreaterThan(150);
  });

  it('lose no acknowledged value while nodes take and install snapshots (seeds 21 to 30)', async () => {
    let failures = 0;
    for (let seed = 21; seed <= 30; seed++) {
      const outcome = await run(seed, 5);
      expect(outcome.lost, `seed ${seed}`).toEqual([]);
      failures += outcome.failures;
    }
    expect(failures).toBeGreaterThan(40);
  });
});
