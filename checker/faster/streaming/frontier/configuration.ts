import type { Operation } from '../../../core/history/operation.ts';

/** A linearized operation, with a link to the one before it. */
export interface OrderLink {
  readonly operation: Operation;
  readonly before: OrderLink | null;
}

/**
 * One way in which the history so far can be linearized. What matters about it is the object's
 * state, and which pending operations have taken effect. If two orders agree on both, they can
 * continue in the same ways, so only one of them is kept.
 */
export interface FrontierConfiguration {
  /** The id of the object's state in `LiveStates`. */
  state: number;
  /**
   * The pending operations that have taken effect, as a bit set. `PendingOperations` assigns bits.
   */
  mask: Int32Array;
  /** How many of the bits set in `mask` belong to info operations. */
  readonly used: number;
  /** The linearized operations that are not verified yet, as a linked list, newest first. */
  steps: OrderLink | null;
  /** The starting point of `steps`, as an index into `Frontier.starts`. */
  from: number;
}

/** The ids of the operations, in the order in which they were linearized. */
export function listStepIds(steps: OrderLink | null): number[] {
  const ids: number[] = [];
  for (let step = steps; step !== null; step = step.before) ids.push(step.operation.id);
  return ids.reverse();
}
