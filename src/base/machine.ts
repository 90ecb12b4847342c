import { randomInt } from 'node:crypto';
import { availableParallelism, loadavg } from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Timer } from './clock.ts';
import { NS_PER_MS } from './time.ts';

/**
 * All that runs and nights read from the machine they are on: its time, its load and fresh seeds.
 * Tests pass one with virtual time.
 * @internal
 */
export interface Machine {
  /** It never decreases, whatever happens to the date. */
  nowMs(): number;
  readDate(): Date;
  sleep(durationMs: number): Promise<void>;
  setTimer(delayMs: number, action: () => void): Timer;
  /** Processes that were running or waiting, for each core, in the last minute. */
  measureLoad(): number;
  /**
   * The returned function ends the watch, and returns this process's longest wait for a processor,
   * in ms.
   */
  watchDelays(): () => number;
  drawSeed(): number;
}

/** A store, or a part of one, that may be on another machine than the real one. @internal */
export interface OnMachine {
  /** Default: the real one. @internal */
  readonly machine?: Machine | undefined;
}

export const REAL_MACHINE: Machine = {
  nowMs: () => performance.now(),
  readDate: () => new Date(),
  sleep: (durationMs) => new Promise((resolve) => setTimeout(resolve, durationMs)),
  setTimer: (delayMs, action) => {
    const timer = setTimeout(action, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  measureLoad: () => (loadavg()[0] ?? 0) / availableParallelism(),
  watchDelays: () => {
    const delays = monitorEventLoopDelay({ resolution: 20 });
    delays.enable();
    return () => {
      delays.disable();
      return Math.round(delays.max / NS_PER_MS);
    };
  },
  drawSeed: () => randomInt(2 ** 31),
};

export function getMachine({ machine = REAL_MACHINE }: OnMachine): Machine {
  return machine;
}
