import type { Operation } from '../../history/operation.ts';

/** A linearized operation, with a link to the one before it. */
export interface Step {
  readonly operation: Operation;
  readonly before: Step | null;
}

/**
 * Summarizes an order that explains every answer so far: the object's state, and which pending
 * operations are linearized. Orders with the same configuration can continue in the same ways, so
 * only one of them is kept.
 */
export interface Configuration {
  /** The id of the object's state in `LiveStates`. */
  state: number;
  /**
   * The pending operations that have taken effect, as a bit set. `PendingOperations` assigns bits.
   */
  mask: Int32Array;
  /** How many of the bits set in `mask` belong to crashed operations. */
  readonly used: number;
  /** The order since the last cut (verified checkpoint), as a linked list from newest to oldest. */
  steps: Step | null;
  /** Where this configuration's order began at the last cut, as an index into `Frontier.starts`. */
  from: number;
}

/** The ids of the operations, in the order in which they were linearized. */
export function listStepIds(steps: Step | null): number[] {
  const ids: number[] = [];
  for (let step = steps; step !== null; step = step.before) ids.push(step.operation.id);
  return ids.reverse();
}
