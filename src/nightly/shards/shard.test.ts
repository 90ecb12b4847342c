import { expect, it } from 'vitest';
import { lineOf, nightOf, planNight } from '../testing/nights.ts';
import { ownsSeed, parseShard, seedAt } from './shard.ts';

it('machines that share a night never run the same seed, wherever they begin', () => {
  const seeds = [1, 2, 3].flatMap((index) => {
    const shard = { index, count: 3 };
    // Each machine draws a first seed of its own.
    const own = [...Array(100).keys()].map((number) => seedAt(5 * index, number, shard));
    expect(own.every((seed) => ownsSeed(shard, seed))).toBe(true);
    return own;
  });
  expect(new Set(seeds).size).toBe(300);
  const last = 2 ** 32 - 1;
  expect(seedAt(last, 2, { index: 1, count: 3 })).toBe(6);
  expect([0, 1].map((number) => seedAt(last, number))).toEqual([last, 0]);
});

it('only one machine repeats a failure of the night before', () => {
  const before = [nightOf(1, {}, [lineOf(7)])];
  const repeats = (index: number) => {
    const current = nightOf(2, { shard: { index, count: 2 } });
    return planNight([...before, current]).job?.seed;
  };
  expect([repeats(1), repeats(2)]).toEqual([undefined, 7]);
});

it('refuses a part that does not exist', () => {
  expect(parseShard('2/8')).toEqual({ index: 2, count: 8 });
  for (const text of ['0/8', '9/8', '2', '2/8/9', 'a/b']) {
    expect(() => parseShard(text)).toThrow(`--shard: '${text}' is not a valid shard`);
  }
});
