import { NS_PER_MS } from '../../base/time.ts';
import type { FaultContext } from '../fault-in-force.ts';
import { getFaultType } from '../faults/list.ts';
import { isAimedAtLeader } from '../targets/fault-aim.ts';
import { sleepUntil } from '../wait.ts';
import type { Clients } from './clients.ts';
import type { RoundFaults } from './round-faults.ts';
import { findEndMs, type Step } from './scenario.ts';

/** An outage waits until the store has served for this share of the recent time. */
const MIN_SERVICE = { share: 0.7, recentMs: 60_000 };
/** A store that does not recover gets its next fault anyway. */
const MAX_WAIT_MS = 10_000;
const POLL_MS = 100;

type PacerContext = Clients &
  Pick<FaultContext, 'cluster' | 'stop' | 'endNs' | 'electionTimeoutMs'>;

/**
 * Delays timed steps so that they follow the cluster. Real nodes take an unknown time to start, so at
 * fixed times, faults would hit nodes that are still down, and leave few answers to check.
 */
export class Pacer {
  readonly #context: PacerContext;
  readonly #faults: RoundFaults;
  readonly #startNs: number;
  /** The first step of each kind of fault, until it begins. No delay may push it out of the run. */
  readonly #required = new Map<string, Step>();
  #delayMs = 0;
  /** When all outages so far were planned to be over. */
  #freeMs = 0;
  #lastOutage: Promise<void> | undefined;

  /** @param steps in the order of their times */
  constructor(steps: readonly Step[], faults: RoundFaults, startNs: number, context: PacerContext) {
    this.#context = context;
    this.#faults = faults;
    this.#startNs = startNs;
    for (const step of steps.toReversed()) {
      if (step.action?.type === 'fault') this.#required.set(step.action.fault.kind, step);
    }
  }

  /** Calls `begin` when the step is due, unless the run has no time left for it. */
  async beginWhenDue(step: Step, begin: () => Promise<void>): Promise<void> {
    const { atMs = 0, limitMs = 0, action } = step;
    const fault = action?.type === 'fault' ? action.fault : null;
    const isOutage =
      fault !== null && ['outages', 'last'].includes(getFaultType(fault).drawing.schedule);
    if (isOutage) await this.#lastOutage;
    await this.#sleepUntil(atMs + this.#delayMs);
    if (isOutage) await this.#waitForRecovery(step, isAimedAtLeader(fault));
    const isRequired = fault === null || this.#required.delete(fault.kind);
    if (!isRequired && this.#delayMs > this.#findSlackMs(step)) return;
    const begun = begin();
    if (!isOutage) return;
    this.#freeMs = Math.max(this.#freeMs, findEndMs(step));
    this.#lastOutage = begun.then(() => this.#delayFrom(atMs + limitMs));
  }

  /** Outages that were planned close together stay so, but wait for a victim that is starting. */
  async #waitForRecovery({ atMs = 0, limitMs = 0 }: Step, findsVictim: boolean): Promise<void> {
    const { cluster, measureService, electionTimeoutMs, stop, endNs } = this.#context;
    const isApart = this.#freeMs > 0 && atMs + limitMs >= this.#freeMs + electionTimeoutMs;
    const sinceNs = this.#startNs + Math.max(0, this.#nowMs - MIN_SERVICE.recentMs) * NS_PER_MS;
    const isReady = () => {
      const outages = this.#faults.unmeasuredOutages;
      if (!isApart) return findsVictim || !outages.some(({ isOver }) => isOver);
      return outages.length === 0 && measureService(sinceNs).share >= MIN_SERVICE.share;
    };
    const untilMs = Math.min(this.#nowMs + MAX_WAIT_MS, atMs + this.#maxDelayMs);
    while (!stop.stopped && cluster.clock.nowNs() < endNs && this.#nowMs < untilMs && !isReady()) {
      await this.#sleepUntil(this.#nowMs + POLL_MS);
    }
    this.#delayFrom(atMs);
  }

  #delayFrom(plannedMs: number): void {
    this.#delayMs = Math.max(this.#delayMs, Math.min(this.#nowMs - plannedMs, this.#maxDelayMs));
  }

  get #maxDelayMs(): number {
    return Math.min(...[...this.#required.values()].map((step) => this.#findSlackMs(step)));
  }

  #findSlackMs(step: Step): number {
    return (this.#context.endNs - this.#startNs) / NS_PER_MS - findEndMs(step);
  }

  get #nowMs(): number {
    return (this.#context.cluster.clock.nowNs() - this.#startNs) / NS_PER_MS;
  }

  #sleepUntil(atMs: number): Promise<void> {
    const { cluster, stop, endNs } = this.#context;
    return sleepUntil(cluster.clock, Math.min(this.#startNs + atMs * NS_PER_MS, endNs), stop);
  }
}
