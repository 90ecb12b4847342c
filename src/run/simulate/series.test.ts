import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeAll, expect, test, vi } from 'vitest';
import { Series, toStopSignal } from './series.ts';
import * as pool from './simulator-pool.ts';

const destroy = vi.fn();
beforeAll(() => {
  const start = vi.spyOn(pool, 'startWorkers').mockReturnValue({ run: vi.fn(), destroy });
  return () => start.mockRestore();
});

/** The run of seed n takes `turns[n]` turns of the event loop, or fails if that is negative. */
function makeSeries(jobs: number, turns: readonly number[]) {
  const log = { ended: [] as number[], discarded: [] as number[], progress: [] as number[] };
  const series = new Series({
    firstSeed: 0,
    count: turns.length,
    jobs,
    run: async (seed, stop) => {
      let left = turns[seed] ?? 0;
      if (left < 0) throw new Error(`seed ${seed} failed`);
      while (left-- > 0 && !toStopSignal(stop).stopped) await nextTurn();
      log.ended.push(seed);
      return seed;
    },
    onProgress: (ended) => log.progress.push(ended),
    discard: (seed) => log.discarded.push(seed),
  });
  return { series, log, seeds: [] as number[] };
}

test('results come in the order of their seeds, and a slow run blocks only its own job', async () => {
  const { series, log, seeds } = makeSeries(2, [20, 5, 1, 1]);
  for await (const seed of series) seeds.push(seed);
  expect(seeds).toEqual([0, 1, 2, 3]);
  expect(log).toEqual({ ended: [1, 2, 3, 0], discarded: [], progress: [0, 1, 2, 3] });
});

test('an error waits for its turn, and later runs are stopped and discarded', async () => {
  const { series, log, seeds } = makeSeries(2, [20, -1, 1, Infinity, 1]);
  destroy.mockClear();
  await expect(async () => {
    for await (const seed of series) seeds.push(seed);
  }).rejects.toThrow('seed 1 failed');
  expect([seeds, log.discarded]).toEqual([[0], [2, 3]]);
  expect(destroy).toHaveBeenCalledOnce();
});

test('no run starts while the loop works, or after a stop', async () => {
  const { series, log, seeds } = makeSeries(2, [1, 5, 1]);
  for await (const seed of series) {
    await series.waitUntilIdle();
    expect(log.ended).toEqual([0, 1]);
    series.stop();
    seeds.push(seed);
  }
  expect(seeds).toEqual([0, 1]);
});
