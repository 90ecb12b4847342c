import { expect, test } from 'vitest';
import type { Partition } from './partition.ts';
import { RoundRobin } from './round-robin.ts';

/** Creates partitions that need the given numbers of slices, and counts accesses to them. */
function countLooks(slices: readonly number[]) {
  const looks = { count: 0 };
  const partitions = slices.map((most) => {
    let left = most;
    const partition = {
      advance: () => {
        left -= 1;
        return left > 0;
      },
      decideAtOnce: () => false,
      isRefuted: false,
      abandon: () => undefined,
    };
    return new Proxy(partition, {
      get: (target, name) => {
        looks.count += 1;
        return Reflect.get(target, name);
      },
    }) as unknown as Partition;
  });
  return { looks, partitions };
}

const end = { nowMs: () => 0, endMs: 1, atViolation: true };

test('a slice looks at no other partition, however many there are', () => {
  for (const count of [100, 10_000]) {
    const { looks, partitions } = countLooks([...Array<number>(count).fill(1), 500]);
    const rounds = new RoundRobin(partitions, end);
    let slices = 0;
    for (const _ of rounds.run()) {
      slices += 1;
      expect(rounds.hard.length).toBe(slices > count + 1 && slices < count + 500 ? 1 : 0);
    }
    expect(slices).toBe(count + 500);
    expect(looks.count).toBeLessThan(5 * slices);
  }
});

test('partitions are hard once each had a slice and they are still undecided', () => {
  const { partitions } = countLooks([3, 1, 2]);
  const rounds = new RoundRobin(partitions, end);
  const hard: number[][] = [];
  for (const _ of rounds.run())
    hard.push(rounds.hard.map((partition) => partitions.indexOf(partition)));
  expect(hard).toEqual([[], [], [], [0, 2], [0], []]);
});
