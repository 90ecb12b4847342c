import type { Operation } from '../history/operation.ts';
import type { SegmentStart } from './segment/segment.ts';

/** Which budget ran out. `allowance` is the limit on configurations examined per event. */
export type ExhaustedBudget = 'time' | 'memory' | 'allowance';

/**
 * An engine's result for one return.
 *
 * - `explained`: some order explains all answers so far.
 * - `refuted`: no order explains the answer.
 * - `undecidable`: the engine cannot decide this object. Another one must continue.
 */
export type ReturnResult = 'explained' | 'refuted' | 'undecidable' | ExhaustedBudget;

/** Decides the operations on one object while they are recorded. */
export interface StreamEngine {
  /** The engine's name in results. */
  readonly name: string;
  /**
   * How much data the engine holds. The register engine, `ZonesStream`, reports its values as
   * `states`, and its cas chains as `configurations`.
   */
  readonly size: { configurations: number; states: number; operations: number };
  /**
   * The operations that were pending at the last cut (checkpoint) or called since, in call order.
   */
  readonly window: readonly Operation[];
  /**
   * One entry for each order that was possible at the last checkpoint. An entry has the object's
   * state, and the pending operations that the order had already linearized.
   */
  readonly starts: readonly SegmentStart[];

  /**
   * Processes the call of an operation. The operation already has its outcome and its answer.
   *
   * @returns false if the engine cannot handle the operation, so that another engine must take over
   */
  call(operation: Operation): boolean;

  /** Processes the return of an operation. */
  passReturn(operation: Operation): ReturnResult;

  /**
   * Must be called after the last return. Verifies what has not been verified yet.
   *
   * @returns false if the engine cannot decide the object after all
   * @throws Error if an order is wrong, which is a bug of this checker and never a verdict
   */
  finish(): boolean;

  /** Forgets everything and returns the memory to the budget. */
  clear(): void;
}
