import type { FastClock } from '../../contract/fast-clock.ts';
import type { VirtualMachine } from './machine.ts';

/**
 * The time that all nodes of the virtual store share. A flaw can depend on its speed or its date.
 */
export class SharedClock implements FastClock {
  readonly #machine: VirtualMachine;
  readonly #speed: number;
  readonly #startMs: number;
  #endMs = Infinity;
  #offsetMs = 0;

  constructor(machine: VirtualMachine, speed = 1) {
    this.#machine = machine;
    this.#speed = speed;
    this.#startMs = machine.nowMs();
  }

  get hasEnded(): boolean {
    return this.#machine.nowMs() >= this.#endMs;
  }

  get speed(): number {
    return this.hasEnded ? 1 : this.#speed;
  }

  /** How far its date is ahead of the true date. */
  get aheadMs(): number {
    return this.leadMs + this.#offsetMs;
  }

  get leadMs(): number {
    return (Math.min(this.#machine.nowMs(), this.#endMs) - this.#startMs) * (this.#speed - 1);
  }

  async hasFastTimers(): Promise<boolean> {
    return false;
  }

  async endIn(delayMs: number): Promise<void> {
    if (this.#endMs === Infinity) this.#endMs = this.#machine.nowMs() + delayMs;
  }

  async setDate(aheadMs: number): Promise<void> {
    this.#offsetMs += aheadMs - this.aheadMs;
  }
}
