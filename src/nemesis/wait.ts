import { NS_PER_MS } from '../base/time.ts';
import type { Clock } from '../contract/system.ts';

/** Asks the nemesis to end early. */
export interface StopSignal {
  readonly stopped: boolean;
}

/** How soon a stop is noticed. */
const SLICE_MS = 100;

/** Waits until `untilNs` on `clock`, or until `stop` is set. */
export async function sleepUntil(clock: Clock, untilNs: number, stop: StopSignal): Promise<void> {
  while (!stop.stopped) {
    const leftMs = Math.ceil((untilNs - clock.nowNs()) / NS_PER_MS);
    if (leftMs <= 0) return;
    await clock.sleep(Math.min(leftMs, SLICE_MS));
  }
}

/** Wraps a clock so that its `sleep` returns early when `stop` is set. */
export function stoppable(clock: Clock, stop: StopSignal): Clock {
  return {
    nowNs: () => clock.nowNs(),
    sleep: (durationMs) => sleepUntil(clock, clock.nowNs() + durationMs * NS_PER_MS, stop),
  };
}
