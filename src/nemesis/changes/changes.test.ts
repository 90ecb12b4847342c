import { describe, expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import type { Link } from '../../contract/system.ts';
import { listStreams, streamName } from '../targets/links.ts';
import { FlawedCluster } from '../testing/flawed-cluster.ts';
import { Changes } from './changes.ts';

const SEEDS = 200;
const STEPS = 40;
const FAULTS = ['f1', 'f2', 'f3', 'f4'];

function drawLinks(random: Random, nodes: readonly number[]): readonly Link[] {
  return Array.from({ length: random.between(1, 6) }, () => ({
    from: random.pick(nodes),
    to: random.pick(nodes),
    carries: random.pick(['requests', 'replies', 'both'] as const),
  }));
}

describe('changes', () => {
  test(`block exactly the links that faults in force cut, in whatever order they start and end (${SEEDS} seeds)`, async () => {
    const cluster = new FlawedCluster(4);
    for (let seed = 0; seed < SEEDS; seed++) {
      const random = new Random(seed);
      cluster.blocked.clear();
      const changes = new Changes(cluster);
      const inForce = new Map<string, readonly Link[]>();
      const orders: Promise<void>[] = [];
      for (let step = 0; step < STEPS; step++) {
        const fault = random.pick(FAULTS);
        if (inForce.delete(fault)) {
          orders.push(changes.links.end(fault));
        } else {
          const links = drawLinks(random, cluster.nodes);
          inForce.set(fault, links);
          orders.push(changes.links.apply(fault, links, { kind: 'block' }));
        }
        // Sometimes several changes are requested before the first one is done.
        if (random.chance(70)) continue;
        await Promise.all(orders.splice(0));
        const held = listStreams([...inForce.values()].flat()).map(streamName);
        expect([...cluster.blocked].sort(), `seed ${seed}`).toEqual(held.sort());
      }
      await Promise.all(orders);
    }
  });

  test(`keep down exactly the nodes that faults in force took down (${SEEDS} seeds)`, async () => {
    const cluster = new FlawedCluster(4, { dead: true });
    for (let seed = 0; seed < SEEDS; seed++) {
      const random = new Random(seed);
      cluster.calls.length = 0;
      const changes = new Changes(cluster);
      const inForce = new Map<string, readonly number[]>();
      for (let step = 0; step < STEPS; step++) {
        const fault = random.pick(FAULTS);
        if (inForce.delete(fault)) {
          await changes.bringUp(fault);
        } else {
          const nodes = random.shuffle(cluster.nodes).slice(0, random.between(1, 3));
          inForce.set(fault, nodes);
          await changes.takeDown(fault, nodes, random.pick(['crash', 'powerCut']));
        }
        const held = cluster.nodes.filter((node) =>
          [...inForce.values()].some((nodes) => nodes.includes(node)),
        );
        const isDown = (node: number) =>
          /^(crash|powerCut)/.test(
            cluster.calls.findLast((call) => call.endsWith(` ${node}`)) ?? '',
          );
        expect(cluster.nodes.filter(isDown), `seed ${seed}`).toEqual(held);
        expect(cluster.nodes.filter((node) => changes.isDown(node))).toEqual(held);
      }
    }
  });

  test('return a clock to the skew that is still in force, and to the true time after the last one', async () => {
    const cluster = new FlawedCluster(3);
    await cluster.start();
    const offsets = async () =>
      (await cluster.observe()).map(
        ({ wallOffsetMs }) => Math.round(wallOffsetMs ?? Number.NaN) + 0,
      );
    const changes = new Changes(cluster);
    await changes.skew('f1', [1, 2], { offsetMs: 500 });
    await changes.skew('f2', [2], { offsetMs: -900 });
    await changes.unskew('f2');
    expect(await offsets()).toEqual([500, 500, 0]);
    await changes.unskew('f1');
    expect(await offsets()).toEqual([0, 0, 0]);
  });

  test('continue after a change that failed', async () => {
    const cluster = new FlawedCluster(3, { failing: 'block' });
    const changes = new Changes(cluster);
    const link: Link = { from: 1, to: 2, carries: 'both' };
    const failing = changes.links.apply('f1', [link], { kind: 'block' });
    const next = changes.links.apply('f2', [{ ...link, to: 3 }], { kind: 'block' });
    await expect(failing).rejects.toThrow('block failed');
    await next;
    expect(cluster.blocked).toEqual(new Set(['n1>n3 requests', 'n1>n3 replies']));
  });
});
