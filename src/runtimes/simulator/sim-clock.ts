import type { Timer } from '../../base/clock.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { VirtualTime } from './virtual-time.ts';

/** A timer on a node's clock. It is scheduled again when the clock's rate changes. */
interface SimTimer {
  /** Due time on the node's monotonic clock. */
  readonly dueMs: number;
  readonly callback: () => void;
  scheduled: Timer;
}

/**
 * The clocks of one node: a monotonic clock that runs at `rate`, and a wall clock that differs from
 * it by an offset. Timers follow the monotonic clock, even if its rate changes.
 */
export class SimClock {
  readonly #virtualTime: VirtualTime;
  readonly #timers = new Set<SimTimer>();
  /** How long the process is busy before it handles a timer without a delay. */
  busyMs = 0;
  #rate = 1;
  #offsetMs = 0;
  /** True time and this clock's time at the last change of the rate. */
  #rateChangedNs = 0;
  #rateChangedMs = 0;

  constructor(virtualTime: VirtualTime) {
    this.#virtualTime = virtualTime;
  }

  /** How much both clocks advance while the true time advances by 1. */
  get rate(): number {
    return this.#rate;
  }

  monotonicMs(): number {
    return (
      this.#rateChangedMs +
      ((this.#virtualTime.nowNs() - this.#rateChangedNs) / NS_PER_MS) * this.#rate
    );
  }

  wallMs(): number {
    return this.#virtualTime.epochMs + this.monotonicMs() + this.#offsetMs;
  }

  /** The difference between the wall clock and the true time. */
  wallErrorMs(): number {
    return this.wallMs() - this.#virtualTime.epochMs - this.#virtualTime.nowNs() / NS_PER_MS;
  }

  setOffset(offsetMs: number): void {
    this.#offsetMs = offsetMs;
  }

  setRate(rate: number): void {
    const nowMs = this.monotonicMs();
    this.#rateChangedNs = this.#virtualTime.nowNs();
    this.#rateChangedMs = nowMs;
    this.#rate = rate;
    for (const timer of this.#timers) {
      timer.scheduled.cancel();
      timer.scheduled = this.#schedule(timer);
    }
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    const timer: SimTimer = {
      dueMs: this.monotonicMs() + (delayMs === 0 ? this.busyMs : delayMs),
      callback,
      scheduled: NEVER,
    };
    timer.scheduled = this.#schedule(timer);
    this.#timers.add(timer);
    return {
      cancel: () => {
        timer.scheduled.cancel();
        this.#timers.delete(timer);
      },
    };
  }

  #schedule(timer: SimTimer): Timer {
    const leftMs = Math.max(0, timer.dueMs - this.monotonicMs());
    return this.#virtualTime.after(Math.ceil((leftMs / this.#rate) * NS_PER_MS), () => {
      this.#timers.delete(timer);
      timer.callback();
    });
  }
}

const NEVER: Timer = { cancel: () => {} };
