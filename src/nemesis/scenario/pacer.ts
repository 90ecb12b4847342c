import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultContext } from '../fault-in-force.ts';
import { type FaultKind, getFaultType, getKind } from '../faults/list.ts';
import { isAimedAtLeader } from '../targets/fault-aim.ts';
import { sleepUntil } from '../wait.ts';
import type { Clients } from './clients.ts';
import type { RoundFaults } from './round-faults.ts';
import { type FaultAction, findEndMs, type Step } from './scenario.ts';

/** An outage waits until the store has served for this share of the recent time. */
const MIN_SERVICE = { share: 0.7, recentMs: 60_000 };
/** A store that does not recover gets its next fault anyway. */
const MAX_WAIT_MS = 10_000;
const POLL_MS = 100;
/** A store serves again once it has taken writes for so many election timeouts. */
const SERVICE_ELECTIONS = 0.5;

/** A step whose fault is no outage. */
interface ParallelStep {
  readonly action: FaultAction;
  readonly endMs: number;
  /** Null once it has begun. */
  beginning: Promise<void> | null;
}

type PacerContext = Clients &
  Pick<FaultContext, 'cluster' | 'changes' | 'stop' | 'endNs' | 'electionTimeoutMs'>;

/**
 * Delays timed steps so that they follow the cluster. Real nodes take an unknown time to start, so at
 * fixed times, faults would hit nodes that are still down, and leave few answers to check.
 *
 * In a hurried scenario, it also skips ahead: whenever an outage is over and the store serves again, all
 * steps up to the next outage are due. Other faults keep their place among the outages.
 */
export class Pacer {
  readonly #context: PacerContext;
  readonly #faults: RoundFaults;
  readonly #startNs: number;
  /** The first step of each kind of fault, until it begins. No delay may push it out of the run. */
  readonly #required = new Map<string, Step>();
  readonly #isHurried: boolean;
  /** The latest step of each kind that runs in parallel with outages, and when it has begun. */
  readonly #latest = new Map<FaultKind, ParallelStep>();
  /** Since when no outage is in force, and since when the store has taken writes after that. */
  #calm: { readonly sinceNs: number; servedMs?: number } | null = null;
  /** Negative if it has skipped ahead. */
  #delayMs = 0;
  /** When all outages so far were planned to be over. */
  #freeMs = 0;
  #lastOutage: Promise<void> | undefined;
  #isOutageBeginning = false;
  /** Since when no other fault is being injected, and no ambush keeps a node down. */
  #undisturbedNs = 0;
  #injections = 0;

  /** @param steps in the order of their times */
  constructor(
    steps: readonly Step[],
    faults: RoundFaults,
    startNs: number,
    context: PacerContext,
    isHurried = false,
  ) {
    this.#isHurried = isHurried;
    this.#context = context;
    this.#faults = faults;
    this.#startNs = startNs;
    for (const step of steps.toReversed()) {
      if (step.action?.type === 'fault') this.#required.set(getKind(step.action.fault), step);
    }
  }

  /** Calls `begin` when the step is due, unless the run has no time left for it. */
  async beginWhenDue(step: Step, begin: () => Promise<void>): Promise<void> {
    const { atMs = 0, limitMs = 0, action } = step;
    const fault = action?.type === 'fault' ? action.fault : null;
    const isOutage =
      fault !== null && ['outages', 'last'].includes(getFaultType(fault).drawing.schedule);
    if (isOutage) await this.#lastOutage;
    await this.#waitUntilDue(atMs);
    if (isOutage) this.#undisturbedNs = this.#context.cluster.clock.nowNs();
    if (isOutage) await this.#waitForRecovery(step, isAimedAtLeader(fault));
    const isRequired = fault === null || this.#required.delete(getKind(fault));
    const isTooLate = this.#delayMs > this.#findSlackMs(step) || (this.#isHurried && this.#isOver);
    if (!isRequired && isTooLate) return;
    if (!isOutage && this.#isHurried && action?.type === 'fault') {
      return this.#beginInTurn(step, action, begin);
    }
    const begun = begin();
    if (!isOutage) return;
    this.#freeMs = Math.max(this.#freeMs, findEndMs(step));
    this.#isOutageBeginning = true;
    this.#lastOutage = begun.then(() => {
      this.#isOutageBeginning = false;
      this.#calm = null;
      this.#delayFrom(atMs + limitMs);
    });
  }

  /** Resolves when no step waits for another one any more. */
  async waitForLateSteps(): Promise<void> {
    await Promise.all([...this.#latest.values()].map(({ beginning }) => beginning));
  }

  async #waitUntilDue(atMs: number): Promise<void> {
    if (!this.#isHurried) return await this.#sleepUntil(atMs + this.#delayMs);
    while (this.#nowMs < atMs + this.#delayMs && !this.#isOver) {
      this.#endOverdue(this.#nowMs - this.#delayMs);
      if (this.#servesAgain()) this.#delayMs = this.#nowMs - atMs;
      else await this.#sleepUntil(Math.min(this.#nowMs + POLL_MS, atMs + this.#delayMs));
    }
    this.#endOverdue(atMs);
  }

  /** @param plannedMs how far the scenario has come */
  #endOverdue(plannedMs: number): void {
    for (const { action, endMs } of this.#latest.values()) {
      if (endMs > plannedMs) continue;
      for (const force of this.#faults.listInForce(action)) force.makeOverdue();
    }
  }

  /** It waits for the last fault of its kind. If that one is still waiting itself, it is left out. */
  #beginInTurn(step: Step, action: FaultAction, begin: () => Promise<void>): void {
    const last = this.#latest.get(getKind(action.fault));
    if (last?.beginning) return;
    const wait = async () => {
      const isInForce = () => last && this.#faults.listInForce(last.action).length > 0;
      while (isInForce() && !this.#isOver) await this.#sleepUntil(this.#nowMs + POLL_MS);
      if (last !== undefined && this.#isOver) return;
      this.#injections += 1;
      await begin();
      this.#injections -= 1;
    };
    const next: ParallelStep = { action, endMs: findEndMs(step), beginning: null };
    next.beginning = wait().then(() => {
      next.beginning = null;
    });
    this.#latest.set(getKind(action.fault), next);
  }

  /** Otherwise the next outage would spoil a client's fault, or hide what an ambush has done. */
  #isUndisturbed(): boolean {
    const { cluster, changes, measureService } = this.#context;
    const isAway = (node: NodeId) => changes.isDown(node) || changes.isRestarting(node);
    if (this.#injections > 0 || cluster.nodes.some(isAway))
      this.#undisturbedNs = cluster.clock.nowNs();
    return measureService(this.#undisturbedNs).written > 0;
  }

  /** Whether all outages so far are over, and clients have had a moment to see what they left. */
  #servesAgain(): boolean {
    const { cluster, measureService, electionTimeoutMs } = this.#context;
    const isBusy = this.#isOutageBeginning || this.#faults.unmeasuredOutages.length > 0;
    if (isBusy || this.#lastOutage === undefined) return false;
    this.#calm ??= { sinceNs: cluster.clock.nowNs() };
    if (measureService(this.#calm.sinceNs).written > 0) this.#calm.servedMs ??= this.#nowMs;
    const { servedMs = Infinity } = this.#calm;
    return this.#nowMs - servedMs >= SERVICE_ELECTIONS * electionTimeoutMs;
  }

  /** Outages that were planned close together stay so, but wait for a victim that is starting. */
  async #waitForRecovery({ atMs = 0, limitMs = 0 }: Step, findsVictim: boolean): Promise<void> {
    const { measureService, electionTimeoutMs } = this.#context;
    const isApart = this.#freeMs > 0 && atMs + limitMs >= this.#freeMs + electionTimeoutMs;
    const sinceNs = this.#startNs + Math.max(0, this.#nowMs - MIN_SERVICE.recentMs) * NS_PER_MS;
    const isReady = () => {
      const outages = this.#faults.unmeasuredOutages;
      if (!isApart) return findsVictim || !outages.some(({ isOver }) => isOver);
      if (this.#isHurried) return this.#isUndisturbed() && this.#servesAgain();
      return outages.length === 0 && measureService(sinceNs).share >= MIN_SERVICE.share;
    };
    const untilMs = Math.min(this.#nowMs + MAX_WAIT_MS, atMs + this.#maxDelayMs);
    while (!this.#isOver && this.#nowMs < untilMs && !isReady()) {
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

  get #isOver(): boolean {
    const { cluster, stop, endNs } = this.#context;
    return stop.stopped || cluster.clock.nowNs() >= endNs;
  }

  get #nowMs(): number {
    return (this.#context.cluster.clock.nowNs() - this.#startNs) / NS_PER_MS;
  }

  #sleepUntil(atMs: number): Promise<void> {
    const { cluster, stop, endNs } = this.#context;
    return sleepUntil(cluster.clock, Math.min(this.#startNs + atMs * NS_PER_MS, endNs), stop);
  }
}
