import { afterEach, expect, test, vi } from 'vitest';
import type { Cluster } from '../../contract/system.ts';
import { stopOnSignal } from './interrupt.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

afterEach(() => {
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
