import { expect, onTestFinished, test, vi } from 'vitest';
import { EngineLoad } from './engine-load.ts';

test("the load follows the engine's kernel, and stays when the shell ends", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const run = vi
    .fn()
    .mockResolvedValueOnce('2\n0.50 0.10 0.00 1/90 7\n')
    .mockResolvedValueOnce('2\n7.00 2.00 1.00 9/90 8\n')
    .mockRejectedValue(new Error('stopped'));
  const load = new EngineLoad({ run });
  await vi.advanceTimersByTimeAsync(1);
  expect(load.perCore).toBe(0.25);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(load.perCore).toBe(3.5);
  load.close();
  expect(vi.getTimerCount()).toBe(0);
});
