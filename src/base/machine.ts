import { randomInt } from 'node:crypto';
import { availableParallelism, loadavg } from 'node:os';
import type { Timer } from './clock.ts';

const TICK_MS = 100;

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
  /** Reports how long this process waits for a processor. The returned function ends the watch. */
  watchDelays(onDelay: (delayMs: number) => void): () => void;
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
  watchDelays: (onDelay) => {
    let lastMs = performance.now();
    const timer = setInterval(() => {
      const nowMs = performance.now();
      onDelay(Math.round(nowMs - lastMs - TICK_MS));
      lastMs = nowMs;
    }, TICK_MS).unref();
    return () => clearInterval(timer);
  },
  drawSeed: () => randomInt(2 ** 31),
};

export function getMachine({ machine = REAL_MACHINE }: OnMachine): Machine {
  return machine;
}
