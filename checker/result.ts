/**
 * The verdict of a check. With several objects the worst one wins: violation, then inconclusive.
 */
export type CheckVerdict = 'valid' | 'violation' | 'inconclusive';

/**
 * Why an object has no linearization. An operation's id is the index of its `invoke` event.
 *
 * A fast engine reports a violation as a subset of the operations. In that case `linearizedPrefix`
 * and `violatingOperation` describe only that subset, not the whole history.
 */
export interface Counterexample {
  /** The object; null if the events have no keys. */
  readonly key: string | null;
  /**
   * Describes the violation in one or more sentences. The text is generated when this property is
   * first read or copied. Until then, the counterexample keeps the object's operations in memory.
   */
  readonly explanation: string;
  /** A linearization (as ids) of the history up to just before `violatingOperation` returns. */
  readonly linearizedPrefix: readonly number[];
  /** The operation whose return ends the shortest non-linearizable prefix of the history. */
  readonly violatingOperation: number;
  /**
   * False if the search for `violatingOperation` ran out of steps or time. The object's first wrong
   * answer may then be a different one, and the explanation says so.
   */
  readonly earliest?: boolean;
  /**
   * The ids of a few operations that contradict each other, in call order. No order explains their
   * answers, no matter which of the other operations took effect.
   */
  readonly culprits: readonly number[];
  /**
   * True if the culprits are known to be minimal. That means the violation at `violatingOperation`
   * disappears if any one read is removed, or if all operations on any one value are removed. False
   * if minimizing ran out of time.
   */
  readonly minimal: boolean;
  /** The method that confirmed the violation: `search`, `brute force` or the name of an engine. */
  readonly refutedBy: string;
}

/** The result for one object, or for the whole history if the model is not per key. */
export interface PartitionResult {
  readonly key: string | null;
  readonly verdict: CheckVerdict;
  /** The name of the engine that decided the object, or `search`. */
  readonly engine: string;
  /** The number of operations, without failed ones. */
  readonly operations: number;
  /** For `valid`: ids in an order that explains every answer. */
  readonly linearization: readonly number[] | null;
  /** For `violation`: the operations that have no linearization, and why. */
  readonly counterexample: Counterexample | null;
  /** For `inconclusive`: which limit was reached. */
  readonly exhausted: string | null;
  /**
   * The number of answers in the longest prefix of the history that was linearized. If a fast
   * engine found a violation, this counts only among the operations that the engine blamed.
   */
  readonly explained: number;
  /** The number of operations with an answer. */
  readonly answered: number;
}

/** The result of `check`. */
export interface CheckResult {
  readonly verdict: CheckVerdict;
  /** The model's name. */
  readonly model: string;
  /**
   * Names the methods that decided the objects, such as `zones`. If there were several, each has
   * its number of objects: `zones 30, search 2`.
   */
  readonly engine: string;
  /** The number of objects. Each is checked alone. */
  readonly partitions: number;
  /** The number of operations, without failed ones. */
  readonly operations: number;
  /**
   * Says why the verdict is `inconclusive`. Either a limit was reached, and the text says how far
   * the search got. Or no operation was answered: an empty history is never `valid`.
   */
  readonly exhausted: string | null;
  /** The earliest violation of any object. `results` has each object's own counterexample. */
  readonly counterexample: Counterexample | null;
  /** The result of every object, in the order of their first operations. */
  readonly results: readonly PartitionResult[];
  readonly durationMs: number;
}
