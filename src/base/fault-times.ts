/** The moments in the life of a fault, as `FaultRecord` describes them. */
export interface FaultTimes {
  readonly startNs: number | null;
  readonly inForceNs: number | null;
  readonly healingNs: number | null;
  readonly endNs: number | null;
}

/** The time in which a fault was certainly in force. `toNs` is infinite if it was never healed. */
export interface CertainSpan {
  readonly fromNs: number;
  readonly toNs: number;
}

/**
 * Finds the time about which facts may be stated. Before and after it, a fault may be in force in
 * part. Null if there is no such time.
 */
export function findCertainSpan({ inForceNs, healingNs }: FaultTimes): CertainSpan | null {
  return inForceNs === null ? null : { fromNs: inForceNs, toNs: healingNs ?? Infinity };
}

/** Whether a fault was certainly in force for all of this time. */
export function wasInForce(fault: FaultTimes, fromNs: number, toNs: number): boolean {
  const span = findCertainSpan(fault);
  return span !== null && span.fromNs < fromNs && toNs < span.toNs;
}
