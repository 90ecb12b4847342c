import type { Clock } from '../../base/clock.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { findWarmUpMs, type PhasePlan, planPhases } from '../plan/phases.ts';

/**
 * The minimum recovery time after a violation. This recovery also continues until it has enough
 * operations.
 */
const SHORT_RECOVERY_MS = 2000;

/**
 * When the phases of a run are due to end, on its cluster's clock. A phase that gets longer moves
 * the later ones.
 */
export class PhaseSchedule {
  startNs = 0;
  readonly #plan: PhasePlan;
  readonly #clock: Clock;
  #delayMs = 0;
  #overtimeNs = 0;
  #woundDownNs: number | null = null;

  constructor(durationMs: number, clock: Clock) {
    this.#plan = planPhases(durationMs);
    this.#clock = clock;
  }

  /** By how much the warm-up is longer than planned. */
  get delayMs(): number {
    return this.#delayMs;
  }

  get warmUpEndNs(): number {
    return this.startNs + (this.#plan.warmUpMs + this.#delayMs) * NS_PER_MS;
  }

  get faultsEndNs(): number {
    if (this.#woundDownNs !== null) return Math.max(this.warmUpEndNs, this.#woundDownNs);
    return this.warmUpEndNs + this.#plan.faultsMs * NS_PER_MS + this.#overtimeNs;
  }

  get recoveryEndNs(): number {
    const lengthMs = this.#woundDownNs === null ? this.#plan.healedMs : SHORT_RECOVERY_MS;
    return this.faultsEndNs + lengthMs * NS_PER_MS;
  }

  /** Adds one step to the warm-up. */
  extendWarmUp(): void {
    const { warmUpMs } = this.#plan;
    this.#delayMs = findWarmUpMs(this.#plan, warmUpMs + this.#delayMs + 1) - warmUpMs;
  }

  /** Lets the faults last until `play` has ended, even if that is later than planned. */
  async allowOvertime(play: () => Promise<void>): Promise<void> {
    const earlierNs = this.#overtimeNs;
    if (earlierNs === Infinity) return await play();
    const plannedNs = this.faultsEndNs;
    this.#overtimeNs = Infinity;
    await play();
    this.#overtimeNs = earlierNs + Math.max(0, this.#clock.nowNs() - plannedNs);
  }

  /** Moves the planned end of the faults to this time. */
  extendFaults(endNs: number): void {
    this.#overtimeNs += endNs - this.faultsEndNs;
  }

  /** Ends the faults now, and shortens the recovery. */
  windDown(): void {
    this.#woundDownNs ??= this.#clock.nowNs();
  }
}
