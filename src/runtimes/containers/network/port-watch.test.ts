import { expect, test } from 'vitest';
import { PortWatch } from './port-watch.ts';

/**
 * The ports that have routes after these starts of a node. In each, it opens its ports one by one.
 */
async function listRoutes(starts: readonly (readonly number[])[], peerPorts: number[] = []) {
  const routes = new Set<number>();
  const open = new Set<number>();
  let count = 0;
  const watch = new PortWatch({
    holders: { nodes: [], listening: async () => ({ open, local: new Set() }) },
    links: {
      openPorts: async (_, ports) => {
        for (const port of ports) routes.add(port);
      },
      closePorts: async (_, ports) => {
        for (const port of ports) routes.delete(port);
      },
    },
    peerPorts,
    countStarts: () => count,
  });
  const kept: number[][] = [];
  for (const ports of starts) {
    count += 1;
    open.clear();
    for (const port of ports) {
      open.add(port);
      await watch.update(1);
      kept.push([...routes]);
    }
  }
  return kept;
}

test('a port that changes at each start leaves only its last two routes', async () => {
  const kept = await listRoutes([40_001, 40_002, 40_003, 40_004].map((port) => [port, 50_051]));
  expect(kept.at(-1)).toEqual([50_051, 40_003, 40_004]);
  expect(kept.slice(1).every((routes) => routes.includes(50_051))).toBe(true);
});

test('a closed port keeps its route if it is low, is a peer port, or has no successor', async () => {
  const starts = [[2888, 50_000, 40_001], [40_002], [40_003]];
  expect((await listRoutes(starts, [50_000])).at(-1)).toEqual([2888, 50_000, 40_002, 40_003]);
  expect((await listRoutes([[50_051], [80], [80], [80]])).at(-1)).toEqual([50_051, 80]);
});
