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
   * How much data the engine holds. For the `zones` engine, `states` counts register values, and
   * `configurations` counts chains of values such as write(1), cas(1, 2).
   */
  readonly size: { configurations: number; states: number; operations: number };
  /**
   * The operations since the last cut (checkpoint), in call order. This includes those that were
   * pending at the cut.
   */
  readonly window: readonly Operation[];
  /**
   * The configurations that were possible at the last cut (checkpoint). Each has the object's
   * state, and the pending operations that had already taken effect.
   */
  readonly starts: readonly SegmentStart[];

  /**
   * Processes the call of an operation. Calls are delayed until the operation has completed, so the
   * engine knows the answer in advance.
   *
   * @returns false if the engine cannot handle the operation, so that another engine must take over
   */
  call(operation: Operation): boolean;

  /** Processes the return of an operation. */
  passReturn(operation: Operation): ReturnResult;

  /**
   * Verifies the order since the last cut (checkpoint). Call it after the last return.
   *
   * @returns true if the object is valid; false if another engine must decide it
   * @throws Error if an order is wrong, which is a bug of this checker and never a verdict
   */
  finish(): boolean;

  /** Forgets everything and returns the memory to the budget. */
  clear(): void;
}
