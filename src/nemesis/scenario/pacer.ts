import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultContext } from '../fault-in-force.ts';
import { type FaultKind, getKind } from '../faults/list.ts';
import { hasRecovered, SERVICE_ELECTIONS } from '../recovery.ts';
import { isAimedAtLeader } from '../targets/fault-aim.ts';
import type { ClientControl } from './clients.ts';
import { type Beginning, listCues } from './cues.ts';
import type { RoundFaults } from './round-faults.ts';
import type { Step } from './scenario.ts';

/** A store that does not recover gets its next fault anyway. */
const MAX_WAIT_MS = 10_000;
const POLL_MS = 100;

/** The round whose steps are paced. */
interface PacedRound
  extends Pick<ClientControl, 'measureService'>,
    Pick<FaultContext, 'cluster' | 'changes' | 'stop' | 'endNs' | 'electionTimeoutMs'> {
  readonly faults: RoundFaults;
  readonly startNs: number;
  /** How far the steps may run ahead of their planned times. */
  readonly maxLeadMs: number;
  /** Resolves when the step is done. Never rejects. */
  readonly begin: (step: Step) => Promise<void>;
}

/** A disruption, and the store's recovery from it. */
interface Disruption {
  readonly begun: Promise<void>;
  readonly hasRecovered: () => boolean;
}

/**
 * Plays timed steps in their order, but at the store's pace. Real nodes take an unknown time to
 * start, so at fixed times, faults would hit nodes that are still down, or leave a healthy store
 * alone.
 *
 * All times are shifted by the same delay, which grows while a disruption waits for the store, and
 * shrinks when the store has recovered before the next step is due.
 */
export class Pacer {
  readonly #round: PacedRound;
  /** Negative if the steps are ahead of their times. */
  #delayMs = 0;
  /** The faults that are waiting for another fault of the same kind to end. */
  readonly #waiting = new Map<FaultKind, Promise<void>>();

  constructor(round: PacedRound) {
    this.#round = round;
  }

  /**
   * Resolves when each step has begun, or was left out for lack of time.
   *
   * @param steps in the order of their times
   */
  async play(steps: readonly Step[]): Promise<void> {
    const { faults, startNs, endNs, electionTimeoutMs } = this.#round;
    let last: Disruption = { begun: Promise.resolve(), hasRecovered: () => false };
    for (const cue of listCues(steps, (endNs - startNs) / NS_PER_MS, electionTimeoutMs)) {
      await this.#waitUntilDue(cue.atMs, last);
      if ('ends' in cue) {
        faults.makeOverdue(cue.ends);
        continue;
      }
      if (cue.disruption !== null) await this.#waitForStore(cue, last);
      if (this.#isTooLate(cue)) continue;
      if (cue.disruption === null) this.#beginInTurn(cue.step);
      else last = this.#beginDisruption(cue);
    }
    await Promise.all(this.#waiting.values());
  }

  async #waitUntilDue(atMs: number, last: Disruption): Promise<void> {
    const findDueMs = () => atMs + this.#delayMs;
    await this.#waitUntil(last.hasRecovered, findDueMs);
    const soonestMs = Math.max(this.#nowMs - atMs, -this.#round.maxLeadMs);
    this.#delayMs = Math.min(this.#delayMs, soonestMs);
    await this.#waitUntil(() => false, findDueMs);
  }

  /**
   * Disruptions that were planned close together stay close, but wait for a target that is
   * starting.
   */
  async #waitForStore(cue: Beginning, last: Disruption): Promise<void> {
    await last.begun;
    await this.#waitUntilDue(cue.atMs, last);
    const { action } = cue.step;
    const findsTarget = action?.type === 'fault' && isAimedAtLeader(action.fault);
    const isUndisturbed = this.#watchService(() => this.#isDisturbed, 0);
    const isReady = () =>
      cue.disruption === 'apart'
        ? [isUndisturbed(), last.hasRecovered()].every(Boolean)
        : findsTarget || !this.#round.faults.unmeasuredDisruptions.some(({ isOver }) => isOver);
    const untilMs = Math.min(this.#nowMs + MAX_WAIT_MS, cue.atMs + cue.maxDelayMs);
    await this.#waitUntil(isReady, () => untilMs);
    this.#delayFrom(cue.atMs, cue);
  }

  /**
   * A sequence takes an unknown time, so it is also skipped if it could push the first fault of
   * some kind out of the run.
   */
  #isTooLate({ step, slackMs, maxDelayMs }: Beginning): boolean {
    if (step.action?.type === 'sequence' && this.#delayMs >= maxDelayMs) return true;
    return slackMs < Infinity && (this.#isOver || this.#delayMs > slackMs);
  }

  #beginDisruption(cue: Beginning): Disruption {
    const { begin, faults, electionTimeoutMs } = this.#round;
    let hasBegun = false;
    const begun = begin(cue.step).then(() => {
      hasBegun = true;
      this.#delayFrom(cue.atMs + (cue.step.limitMs ?? 0), cue);
    });
    const lasts = () => !hasBegun || faults.unmeasuredDisruptions.length > 0;
    return {
      begun,
      hasRecovered: this.#watchService(lasts, SERVICE_ELECTIONS * electionTimeoutMs),
    };
  }

  /**
   * Begins a step once the overdue faults of its kind have ended. The step is skipped if another
   * fault of that kind is already waiting.
   */
  #beginInTurn(step: Step): void {
    const { begin, faults } = this.#round;
    const kind = step.action?.type === 'fault' ? getKind(step.action.fault) : null;
    if (kind !== null && this.#waiting.has(kind)) return;
    if (kind === null || !faults.isAnyOverdue(kind)) {
      void begin(step);
      return;
    }
    const waiting = this.#waitUntil(() => !faults.isAnyOverdue(kind)).then(() => {
      this.#waiting.delete(kind);
      if (!this.#isOver) void begin(step);
    });
    this.#waiting.set(kind, waiting);
  }

  /**
   * Returns a check to poll: whether the store recovered from the last trouble at least `forMs`
   * ago.
   */
  #watchService(isInTrouble: () => boolean, forMs: number): () => boolean {
    const { cluster, measureService } = this.#round;
    let calm: { readonly sinceNs: number; servedMs?: number } | null = null;
    return () => {
      calm = isInTrouble() ? null : (calm ?? { sinceNs: cluster.clock.nowNs() });
      if (calm === null) return false;
      if (calm.servedMs === undefined && hasRecovered(measureService(calm.sinceNs)))
        calm.servedMs = this.#nowMs;
      return this.#nowMs - (calm.servedMs ?? Infinity) >= forMs;
    };
  }

  /** A disruption would now spoil a client's fault, or hide what an ambush has done. */
  get #isDisturbed(): boolean {
    const { cluster, changes, faults } = this.#round;
    const isAway = (node: NodeId) => changes.isDown(node) || changes.isRestarting(node);
    return faults.isInOwnFault || cluster.nodes.some(isAway);
  }

  #delayFrom(plannedMs: number, { maxDelayMs }: Beginning): void {
    this.#delayMs = Math.max(this.#delayMs, Math.min(this.#nowMs - plannedMs, maxDelayMs));
  }

  /** Waits until `holds` is true, the round reaches the given time, or the fault phase is over. */
  async #waitUntil(holds: () => boolean, findUntilMs = () => Infinity): Promise<void> {
    const { cluster, startNs, endNs } = this.#round;
    const pauseMs = () => {
      const nextMs = Math.min(this.#nowMs + POLL_MS, Math.ceil(findUntilMs()));
      const nextNs = Math.min(startNs + nextMs * NS_PER_MS, endNs);
      return Math.max(0, Math.ceil((nextNs - cluster.clock.nowNs()) / NS_PER_MS));
    };
    const isDue = () => this.#isOver || this.#nowMs >= findUntilMs() || holds();
    await poll(isDue, { time: cluster.clock, pauseMs });
  }

  get #isOver(): boolean {
    const { cluster, stop, endNs } = this.#round;
    return stop.stopped || cluster.clock.nowNs() >= endNs;
  }

  get #nowMs(): number {
    return Math.floor((this.#round.cluster.clock.nowNs() - this.#round.startNs) / NS_PER_MS);
  }
}
