import type { Operation } from '../../core/history/operation.ts';
import type { SegmentStart } from './segment/segment.ts';

/** Which budget ran out. `allowance` is the option `configurationsPerEvent`. */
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
   * How much data the engine holds. `configurations` counts candidate orders. For `ZonesStream` it
   * counts chains such as write(1), cas(1, 2) instead, and `states` counts register values.
   */
  readonly size: { configurations: number; states: number; operations: number };
  /**
   * The operations that were pending at the last checkpoint or were called since, in call order. At
   * a checkpoint, the engine verifies its linearization so far and discards it.
   */
  readonly window: readonly Operation[];
  /**
   * All situations that were possible before the operations in `window`. Each has the object's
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

  passReturn(operation: Operation): ReturnResult;

  /**
   * Verifies the part of the order that is still unverified. Call it after the last return.
   *
   * @returns true if the object is valid; false if another engine must decide it
   * @throws Error if an order is wrong, which is a bug of this checker and never a verdict
   */
  finish(): boolean;

  /** Forgets everything and returns the memory to the budget. */
  clear(): void;
}
