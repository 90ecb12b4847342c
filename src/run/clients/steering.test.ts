import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import { VirtualTime } from '../../runtimes/simulator/virtual-time.ts';
import { Steering } from './steering.ts';

const CLIENTS = 20;
const END_S = 3;

/**
 * How many operations the clients do in each second, if the scenario changes their rate for the
 * second one.
 */
async function countWith(rate: number, endS = 2, ordersEndNs = Infinity): Promise<number[]> {
  const clock = new VirtualTime();
  const steering = new Steering({
    clock,
    concurrency: CLIENTS,
    rate: 200,
    getOrdersEndNs: () => ordersEndNs,
  });
  const counts = Array.from({ length: END_S }, () => 0);
  const stop = { stopped: false };
  const work = async (_: unknown, i: number) => {
    const random = new Random(i);
    while (await steering.waitForNext(random, END_S * 1e9, stop)) {
      const second = Math.floor(clock.nowNs() / 1e9);
      counts[second] = (counts[second] ?? 0) + 1;
    }
  };
  const steer = async () => {
    await clock.sleep(1000);
    steering.steer({ rate });
    await clock.sleep(1000 * (endS - 1));
    steering.steer({});
  };
  await Promise.all([steer(), ...Array.from({ length: CLIENTS }, work)]);
  return counts;
}

test.each([
  // Some pauses end before their clients notice the new rate.
  [0, 0, 20],
  [0.01, 0, 20],
  [1, 0, 25],
  [1000, 800, 1200],
])(
  'after a second at rate %d, clients return to their usual one (seeds 0 to 19)',
  async (rate, least, most) => {
    const [before = 0, during = 0, after = 0] = await countWith(rate);
    expect(before).toBeGreaterThan(160);
    expect(during).toBeGreaterThanOrEqual(least);
    expect(during).toBeLessThanOrEqual(most);
    expect(after).toBeGreaterThan(160);
  },
);

test('some clients only write, and others only read, until the fault phase ends', async () => {
  const clock = new VirtualTime();
  const steering = new Steering({ clock, concurrency: 5, rate: 200, getOrdersEndNs: () => 1e9 });
  const works = () => [0, 1, 2, 3, 4].map((client) => steering.workOf(client));
  const all = <T>(work: T): readonly T[] => [work, work, work, work, work];
  expect(works()).toEqual(all(undefined));
  steering.steer({ writers: 40, readers: 20 });
  expect(works()).toEqual(['writes', 'writes', undefined, undefined, 'reads']);
  steering.steer({ writers: 100 });
  expect(works()).toEqual(all('writes'));
  steering.steer({ readers: 100 });
  expect(works()).toEqual(all('reads'));
  await clock.sleep(1000);
  expect(works()).toEqual(all(undefined));
});

test('clients return to their usual rate when the fault phase ends, even if the scenario has stopped them', async () => {
  const [before = 0, during, after = 0] = await countWith(0, END_S, 2e9);
  expect(before).toBeGreaterThan(160);
  expect(during).toBe(0);
  expect(after).toBeGreaterThan(160);
});
