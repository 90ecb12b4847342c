import { describe, expect, it } from 'vitest';
import { Random } from '../../../base/random.ts';
import type { ClientReply } from '../protocol.ts';
import { TestCluster } from '../testing/test-cluster.ts';

/**
 * Appends to a list through all nodes while nodes crash, lose power, are disconnected and return.
 * Then restarts all nodes. They must have the same state, with all acknowledged values, none twice,
 * and none that was definitely refused.
 */
function checkAfterFaults(
  seed: number,
  snapshotEveryEntries = 0,
): { readonly acknowledged: number; readonly installed: number } {
  const random = new Random(seed).fork('faults');
  const cluster = new TestCluster({
    seed,
    reads: 'log',
    server: { snapshotEveryEntries },
  }).startAll();
  const replies = new Map<number, readonly ClientReply[]>();
  let disconnected = 0;
  cluster.passes = (from, to) =>
    from !== disconnected && to !== disconnected ? random.int(50) > 0 : false;
  for (let value = 1; value <= 60; value++) {
    const id = random.between(1, 3);
    const draw = random.int(100);
    if (!cluster.node(id).isUp) cluster.start(id);
    else if (draw < 8) cluster.node(id).kill();
    else if (draw < 16) cluster.cutPower(id);
    else if (draw < 30) disconnected = random.between(0, 3);
    const target = random.between(1, 3);
    if (cluster.node(target).isUp) {
      replies.set(value, cluster.ask(target, { command: { op: 'append', key: 'x', value } }));
    }
    cluster.run(random.between(1, 60));
  }
  disconnected = 0;
  cluster.startAll();
  const { value } = cluster.do({ command: { op: 'get', key: 'x' } });
  cluster.run(1000);

  const kept = Array.isArray(value) ? value : [];
  const replied = [...replies].flatMap(([each, [reply]]) => (reply ? [{ each, reply }] : []));
  const acknowledged = replied.flatMap(({ each, reply }) => (reply.ok ? [each] : []));
  const refused = replied.flatMap(({ each, reply }) => (!reply.ok && reply.definite ? [each] : []));
  const hashes = cluster.nodes.map((node) => node.status()?.stateHash);
  expect(cluster.fatal, `seed ${seed}`).toEqual([]);
  expect(new Set(hashes).size, `seed ${seed}: one state`).toBe(1);
  expect(new Set(kept).size, `seed ${seed}: nothing twice`).toBe(kept.length);
  expect(acknowledged.filter((each) => !kept.includes(each))).toEqual([]);
  expect(refused.filter((each) => kept.includes(each))).toEqual([]);
  const installed = cluster.nodes.filter(({ trace }) => trace.some(({ ev }) => ev === 'install'));
  return { acknowledged: acknowledged.length, installed: installed.length };
}

describe('servers that crash, lose power and are disconnected', () => {
  it('keep acknowledged data and end with the same state (seeds 1 to 60)', () => {
    let acknowledged = 0;
    for (let seed = 1; seed <= 60; seed++) acknowledged += checkAfterFaults(seed).acknowledged;
    expect(acknowledged / 60).toBeGreaterThan(5);
  });

  it('keep acknowledged data if logs are compacted every few entries (seeds 101 to 120)', () => {
    let installed = 0;
    for (let seed = 101; seed <= 120; seed++) installed += checkAfterFaults(seed, 3).installed;
    expect(installed).toBeGreaterThan(20);
  });
});
