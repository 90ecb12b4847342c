import { afterEach, expect, test, vi } from 'vitest';
import type { Cluster } from '../../contract/system.ts';
import { Interrupt, stopOnSignal } from './interrupt.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test.each(SIGNALS)(
  '%s removes the containers of a command that has nothing to save',
  async (signal) => {
    // The tests themselves may run under nohup.
    vi.stubEnv('_', 'node');
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    const before = new Map(SIGNALS.map((each) => [each, process.listeners(each)]));
    const stop = vi.fn(async () => {});
    stopOnSignal({ stop } as Partial<Cluster> as Cluster);
    const added = process
      .listeners(signal)
      .filter((listener) => !before.get(signal)?.includes(listener));
    for (const listener of added) listener(signal);
    await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(3));
    expect(stop).toHaveBeenCalledOnce();
    for (const each of SIGNALS) {
      for (const listener of process.listeners(each)) {
        if (!before.get(each)?.includes(listener)) process.off(each, listener);
      }
    }
  },
);

test('a signal counts as the second one from the moment that the user is asked for it', async () => {
  vi.useFakeTimers();
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const printed = () => write.mock.calls.join('');
  const interrupt = new Interrupt(() => {});
  const signal = () => process.listeners('SIGINT').at(-1)?.('SIGINT');
  signal();
  signal();
  expect(printed()).toBe('Stopping: healing the faults and checking what was recorded.\n');
  while (!printed().includes('Ctrl-C again')) await vi.advanceTimersToNextTimerAsync();
  signal();
  interrupt.release();
  expect(printed()).toContain('Stopping without a verdict');
  await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(3));
});
