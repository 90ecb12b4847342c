import type { Clock, Timer } from '../../base/clock.ts';
import type { Machine } from '../../base/machine.ts';
import { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { VirtualTime } from '../../runtimes/simulator/virtual-time.ts';

/** A machine whose time passes only while somebody sleeps or has a timer. A test sets its load. */
export class VirtualMachine implements Machine {
  loadPerCore = 0;
  /** Tells the current run that it has had to wait for a processor. */
  reportDelay: (delayMs: number) => void = () => {};
  readonly #virtualTime = new VirtualTime();
  readonly #random = new Random(1);
  #waiting: { readonly isReached: () => boolean; readonly resolve: () => void }[] = [];

  nowMs(): number {
    return this.#virtualTime.nowNs() / NS_PER_MS;
  }

  readDate(): Date {
    return new Date(this.#virtualTime.epochMs + this.nowMs());
  }

  sleep(durationMs: number): Promise<void> {
    return this.#virtualTime.sleep(durationMs);
  }

  setTimer(delayMs: number, action: () => void): Timer {
    let endWait = () => {};
    void this.#virtualTime.wait<void>((done) => {
      endWait = done;
    });
    const timer = this.#virtualTime.after(delayMs * NS_PER_MS, () => {
      action();
      endWait();
    });
    return {
      cancel: () => {
        timer.cancel();
        endWait();
      },
    };
  }

  measureLoad(): number {
    return this.loadPerCore;
  }

  watchDelays(onDelay: (delayMs: number) => void): () => void {
    this.reportDelay = onDelay;
    return () => {};
  }

  drawSeed(): number {
    return this.#random.int(2 ** 31);
  }

  /** The clock of a cluster that is created now. */
  makeClock(): Clock {
    const originNs = this.#virtualTime.nowNs();
    return { nowNs: () => this.#virtualTime.nowNs() - originNs, sleep: (ms) => this.sleep(ms) };
  }

  /** Resolves at once if the condition holds, or else after the first beat at which it does. */
  until(isReached: () => boolean): Promise<void> | undefined {
    if (isReached()) return undefined;
    return new Promise((resolve) => this.#waiting.push({ isReached, resolve }));
  }

  /**
   * Repeats an action while time passes for others. The end of the beat drops those who wait in
   * `until`.
   */
  beat(periodMs: number, action: () => void): Timer {
    const schedule = (): Timer =>
      this.#virtualTime.after(periodMs * NS_PER_MS, () => {
        next = schedule();
        action();
        this.#waiting = this.#waiting.filter(({ isReached, resolve }) => !isReached() || resolve());
        // Those who were woken go on before any more time passes.
        void this.sleep(0);
      });
    let next = schedule();
    return {
      cancel: () => {
        next.cancel();
        this.#waiting = [];
      },
    };
  }
}
