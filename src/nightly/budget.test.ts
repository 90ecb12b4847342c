import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Stop } from '../run/stop.ts';
import { Budget } from './budget.ts';

const MINUTE_MS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** The runs in containers that a night of an hour makes. Each is a minute long, and takes 15 s more to start and stop. */
async function runsOfAnHour(stop: Stop): Promise<number> {
  const budget = new Budget({ budgetMs: 60 * MINUTE_MS, spentMs: 0, busyMs: 0 }, MINUTE_MS);
  let runs = 0;
  while (budget.hasTimeFor('docker') && !stop.stopped) {
    await budget.measure('docker', 0, () => sleep(1.25 * MINUTE_MS));
    runs++;
    await budget.pause('docker', stop);
  }
  return runs;
}

it('leaves more than half of the time to the simulator, and ends within the budget', async () => {
  const runs = runsOfAnHour(new Stop());
  await vi.advanceTimersByTimeAsync(60 * MINUTE_MS);
  expect(await runs).toBe(19);
});

it('ends a pause when the night is stopped', async () => {
  const stop = new Stop();
  const runs = runsOfAnHour(stop);
  await vi.advanceTimersByTimeAsync(1.5 * MINUTE_MS);
  stop.set();
  await vi.advanceTimersByTimeAsync(100);
  expect(await runs).toBe(1);
});

it('runs in containers fill a night evenly, and each claim gets one', async () => {
  const listLengths = async (claims: number) => {
    const budget = new Budget({ budgetMs: 10 * MINUTE_MS, spentMs: 0, busyMs: 0 }, 40_000);
    const lengthsS: number[] = [];
    while (budget.hasTimeFor('docker')) {
      const lengthMs = budget.stretchMs('docker', 40_000, claims);
      const run = budget.measure('docker', 1, () => sleep(lengthMs + 30_000), lengthMs);
      await Promise.all([run, vi.runAllTimersAsync()]);
      lengthsS.push(lengthMs / 1000);
    }
    return lengthsS;
  };
  expect(await listLengths(1)).toEqual([170, 170, 170]);
  expect(await listLengths(5)).toEqual([90, 90, 90, 90, 90]);
});
