import { NS_PER_MS } from '../../../../base/time.ts';
import type { ClockReadings } from './messages.ts';

/**
 * How far a program's time may run ahead of the simulator's. Then it lets others have their turn.
 */
const MAX_AHEAD_NS = NS_PER_MS;
/**
 * The more calls a program makes without a real wait, the longer each takes. So busy waits end
 * soon.
 */
const SLOW_AFTER_CALLS = [5_000, 50_000];
const SLOWDOWN = 20;
/** Clocks in the simulator are exact to about this. */
const ROUNDING_NS = 1_000;

/**
 * The clocks that a program sees. Computing takes no time, but each call does. So the program's
 * time runs a little ahead of the simulator's while it works.
 */
export class ProgramClock {
  #clocks: ClockReadings = { nowNs: 0, monotonicNs: 0, rate: 1, wallMinusMonotonicMs: 0 };
  #wallMinusMonotonicNs = 0n;
  #aheadNs = 0;
  #calls = 0;
  /** When the program last waited for something. */
  #restedNs: number | null = null;
  #monotonicNs = 0;

  /** The simulator has reached the time at which the program continues. */
  continueAt(clocks: ClockReadings): void {
    if (clocks.wallMinusMonotonicMs !== this.#clocks.wallMinusMonotonicMs) {
      this.#wallMinusMonotonicNs = BigInt(Math.round(clocks.wallMinusMonotonicMs * 1_000)) * 1_000n;
    }
    this.#clocks = clocks;
    this.#aheadNs = 0;
  }

  /** True time. */
  get nowNs(): number {
    return this.#clocks.nowNs + this.#aheadNs;
  }

  get isFarAhead(): boolean {
    return this.#aheadNs > MAX_AHEAD_NS;
  }

  /** A call takes some time. */
  spend(ns: number): void {
    this.#calls += 1;
    const [slow = 0, slower = 0] = SLOW_AFTER_CALLS;
    const slowdown = this.#calls < slow ? 1 : this.#calls < slower ? SLOWDOWN : SLOWDOWN ** 2;
    this.#aheadNs += ns * slowdown;
  }

  /** The program has waited for something. */
  rest(): void {
    this.#calls = 0;
    this.#restedNs = this.nowNs;
  }

  /** How long the program has not waited for anything, in true time. */
  get busyNs(): number {
    this.#restedNs ??= this.nowNs;
    return this.nowNs - this.#restedNs;
  }

  /** Never decreases, not even if the clock became slower while the program was ahead. */
  monotonicNs(): number {
    const { monotonicNs, rate } = this.#clocks;
    const now = Math.round(monotonicNs + this.#aheadNs * rate);
    if (now > this.#monotonicNs) this.#monotonicNs = now;
    return this.#monotonicNs;
  }

  wallNs(): bigint {
    return BigInt(this.monotonicNs()) + this.#wallMinusMonotonicNs;
  }

  /** Whether a time on the monotonic clock has come. */
  hasReached(deadlineNs: number): boolean {
    const nowNs = this.monotonicNs();
    if (nowNs < deadlineNs && nowNs > deadlineNs - ROUNDING_NS) this.#monotonicNs = deadlineNs;
    return this.#monotonicNs >= deadlineNs;
  }
}
