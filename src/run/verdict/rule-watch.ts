import { NS_PER_S } from '../../base/time.ts';
import { brokenAtNs, type TraceCheck, type TraceContext } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { RunConfig } from '../plan/config.ts';
import type { RunObservation } from '../records/records.ts';
import { findDamage } from './damage.ts';

/**
 * The traces are checked again when the run's duration has grown by this factor, so all checks
 * together cost five times as much as the last.
 */
const GROWTH = 1.25;
/** Later events can excuse what looks wrong, such as a late message of a new leader. */
const SETTLING_NS = NS_PER_S;

/** When the first fault began, on the run's clock; Infinity without faults. */
export function findCalmEndNs(faults: readonly FaultRecord[]): number {
  return Math.min(...faults.flatMap(({ startNs }) => startNs ?? []));
}

/** Periodically checks the traces recorded so far, so that a run can stop at a broken rule. */
export class RuleWatch {
  readonly #config: RunConfig;
  readonly #checkTraces: (context: TraceContext) => TraceCheck | null;
  readonly #onViolation: (foundNs: number) => void;
  #nextNs = SETTLING_NS;

  constructor(
    config: RunConfig,
    checkTraces: (context: TraceContext) => TraceCheck | null,
    onViolation: (foundNs: number) => void,
  ) {
    this.#config = config;
    this.#checkTraces = checkTraces;
    this.#onViolation = onViolation;
  }

  /** @param observations all observations of the run so far */
  advance(nowNs: number, observations: readonly RunObservation[]): void {
    const [start] = observations;
    if (nowNs < this.#nextNs || start?.type !== 'start') return;
    this.#nextNs = nowNs * GROWTH;
    const faults = observations.flatMap((observation) =>
      observation.type === 'fault' ? observation.fault : [],
    );
    const damage = findDamage(faults);
    const [broken] =
      this.#checkTraces({
        nodes: this.#config.nodes,
        hasTrueTime: true,
        isComplete: true,
        damage: damage && { ...damage, atNs: damage.atNs + start.traceNs },
        ...(start.testsReading && { calmUntilNs: start.traceNs + findCalmEndNs(faults) }),
      })?.findings ?? [];
    if (broken === undefined || brokenAtNs(broken) - start.traceNs > nowNs - SETTLING_NS) return;
    this.#nextNs = Number.POSITIVE_INFINITY;
    this.#onViolation(nowNs);
  }
}
