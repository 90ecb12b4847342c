import TinyQueue from 'tinyqueue';
import type { Scheduler, Timer } from '../../../base/clock.ts';
import { NS_PER_MS } from '../../../base/time.ts';

/** An action that is scheduled for some moment. */
interface Event {
  readonly timeNs: number;
  /** Events with the same time happen in the order in which they were scheduled. */
  readonly sequence: number;
  action: (() => void) | null;
}

/**
 * Timers of Node are no more exact than this. So events that are due within this time happen now.
 */
const PRECISION_NS = 500_000;

/** The time of this machine. Events happen in order, as in the simulator. */
export class RealTime implements Scheduler {
  readonly #startedNs = process.hrtime.bigint();
  readonly #queue = new TinyQueue<Event>(
    [],
    (a, b) => a.timeNs - b.timeNs || a.sequence - b.sequence,
  );
  #sequence = 0;
  /** When the next wake-up is due, and how to cancel it. */
  #next: { readonly timeNs: number; readonly timer: NodeJS.Timeout } | null = null;

  nowNs(): number {
    return Number(process.hrtime.bigint() - this.#startedNs);
  }

  after(delayNs: number, action: () => void): Timer {
    const timeNs = this.nowNs() + Math.max(0, delayNs);
    const event: Event = { timeNs, sequence: this.#sequence++, action };
    this.#queue.push(event);
    this.#wakeBy(timeNs);
    return {
      cancel: () => {
        event.action = null;
      },
    };
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      setTimeout(resolve, Math.max(0, durationMs));
    });
  }

  wait<T>(begin: (done: (value: T) => void) => void): Promise<T> {
    return new Promise(begin);
  }

  /** Drops all events. */
  stop(): void {
    while (this.#queue.pop() !== undefined);
    clearTimeout(this.#next?.timer);
  }

  #wakeBy(timeNs: number): void {
    if (this.#next !== null && this.#next.timeNs <= timeNs) return;
    clearTimeout(this.#next?.timer);
    const timer = setTimeout(() => this.#run(), Math.max(0, timeNs - this.nowNs()) / NS_PER_MS);
    this.#next = { timeNs, timer };
  }

  #run(): void {
    this.#next = null;
    const dueNs = this.nowNs() + PRECISION_NS;
    for (;;) {
      const event = this.#queue.peek();
      if (event === undefined) return;
      if (event.timeNs > dueNs) {
        this.#wakeBy(event.timeNs);
        return;
      }
      this.#queue.pop();
      event.action?.();
    }
  }
}
