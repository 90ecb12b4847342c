import type { Operation } from '../../history/operation.ts';

export interface OrderLink {
  readonly operation: Operation;
  readonly before: OrderLink | null;
}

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

export function listStepIds(steps: OrderLink | null): number[] {
  const ids: number[] = [];
  for (let step = steps; step !== null; step = step.before) ids.push(step.operation.id);
  return ids.reverse();
}
