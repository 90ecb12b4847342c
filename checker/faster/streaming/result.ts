import type { CheckVerdict, Counterexample } from '../../result.ts';

/**
 * The status after an event. `undecided`: everything so far can be explained. `violation`: an
 * object has no linearization. `inconclusive`: a budget ran out, so later violations may be missed.
 */
export type StreamStatus = 'undecided' | 'violation' | 'inconclusive';

/** Why an object's operations have no linearization. */
export interface StreamViolation {
  /** The object's key; null if the events have no keys. */
  readonly key: string | null;
  /** Which operation is impossible, and why. */
  readonly explanation: string;
  /**
   * The id of the operation with the earliest answer that no order explains. All operations that
   * returned before it have a linearization.
   */
  readonly violatingOperation: number;
  /**
   * The counterexample that `check` gives for the history up to this violation. Null if time ran
   * out, or if the object's operations were dropped to stay within `keptOperations`.
   */
  readonly counterexample: Counterexample | null;
  /**
   * The method that confirmed the violation, or null if time ran out. A violation without a
   * `counterexample` is confirmed by a `search` of the recent operations.
   */
  readonly refutedBy: string | null;
}

/** The result for one object, or for the whole history if the model is not per key. */
export interface StreamPartitionResult {
  readonly key: string | null;
  readonly verdict: CheckVerdict;
  /** What decided the object: `streaming zones` or `streaming frontier`. */
  readonly engine: string;
  /** How many operations there were, without failed ones. */
  readonly operations: number;
  /** The number of answers that were linearized. */
  readonly explained: number;
  /** For `inconclusive`: which limit was reached, and after how many operations. */
  readonly exhausted: string | null;
}

/**
 * The result of a `Checker`.
 *
 * `valid` means that every object has a linearization, and that independent code verified it. The
 * verification works in segments of a few dozen to a thousand operations. It checks that no
 * returned operation is missing, and that each segment respects real time, explains every answer,
 * and ends in the state in which the next segment starts.
 *
 * The linearization is not kept; use `check` to get it.
 */
export interface StreamResult {
  readonly verdict: CheckVerdict;
  /** The model's name. */
  readonly model: string;
  /**
   * The engine that decided the objects, such as `streaming zones`. Several engines are listed with
   * the number of objects that each decided: `streaming zones 3, streaming frontier 1`.
   */
  readonly engine: string;
  /** How many objects there were. */
  readonly partitions: number;
  /** How many operations there were, without failed ones. */
  readonly operations: number;
  /** Says why the verdict is `inconclusive`: a limit was reached, or no operation was answered. */
  readonly exhausted: string | null;
  /** The first violation. The checker stopped there. */
  readonly violation: StreamViolation | null;
  /** The result of every object, in the order of their first operations. */
  readonly results: readonly StreamPartitionResult[];
  /** The time spent in the checker, without the time between events. */
  readonly durationMs: number;
}
