import { expect, it } from 'vitest';
import { SimClock } from './sim-clock.ts';
import { VirtualTime } from './virtual-time.ts';

it('begins at a time of day that the seed decides, and no clock is wrong because of that', () => {
  const clocks = Array.from({ length: 100 }, (_, seed) => new SimClock(new VirtualTime(seed)));
  const starts = clocks.map((clock) => new Date(clock.wallMs()));
  expect(new Set(starts.map((date) => date.toISOString().slice(0, 10)))).toEqual(
    new Set(['2026-01-01']),
  );
  expect(new Set(starts.map((date) => date.getUTCHours())).size).toBeGreaterThan(20);
  expect(new Set(starts.map((date) => date.getUTCSeconds())).size).toBeGreaterThan(40);
  expect(new SimClock(new VirtualTime(7)).wallMs()).toBe(clocks[7]?.wallMs());
  expect(clocks.filter((clock) => clock.wallErrorMs() !== 0)).toEqual([]);
});

it('runs all microtasks of an event before the next event', async () => {
  const virtualTime = new VirtualTime();
  const order: number[] = [];
  const work = async (ms: number) => {
    await virtualTime.sleep(ms);
    for (let i = 0; i < 1000; i++) await Promise.resolve();
    order.push(virtualTime.nowNs() / 1e6);
  };
  const times = Array.from({ length: 50 }, (_, i) => i + 1);
  await Promise.all(times.map(work));
  expect(order).toEqual(times);
});

it('lets timers of the real process fire, so that a run can be stopped', async () => {
  const virtualTime = new VirtualTime();
  let isStopped = false;
  setTimeout(() => {
    isStopped = true;
  }, 1);
  for (let i = 0; i < 1e6 && !isStopped; i++) await virtualTime.sleep(1);
  expect(isStopped).toBe(true);
});
