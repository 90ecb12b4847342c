/**
 * The verdict of a check. If objects have different verdicts, the worst one counts: `violation` is
 * worse than `inconclusive`.
 */
export type CheckVerdict = 'valid' | 'violation' | 'inconclusive';

/**
 * Why an object has no linearization. An operation's id is the index of its `invoke` event.
 *
 * An engine (a fast algorithm for one kind of object) reports a violation as a subset of the
 * operations. If an engine found this violation, `linearizedPrefix` and `violatingOperation`
 * describe only that subset, not the whole history.
 */
export interface Counterexample {
  /** The object's key; null if the events have no keys. */
  readonly key: string | null;
  /**
   * Describes the violation in one or more sentences. The text is generated when this property is
   * first read or copied. Until then, the counterexample keeps the object's operations in memory.
   */
  readonly explanation: string;
  /** An order of operation ids that explains the history until `violatingOperation` returns. */
  readonly linearizedPrefix: readonly number[];
  /**
   * The operation whose return ends the shortest non-linearizable prefix of the history. It is one
   * of the `culprits`, unless there are none, and the explanation is about it.
   */
  readonly violatingOperation: number;
  /**
   * True if `violatingOperation` is known to have the earliest wrong answer. False if the checker
   * ran out of steps or time before it could tell.
   */
  readonly earliest?: boolean;
  /**
   * The ids of a few operations that contradict each other, in call order. No order explains their
   * answers, no matter which of the other operations took effect. Empty if the proof rests on
   * `maxLatenessMs`.
   */
  readonly culprits: readonly number[];
  /**
   * True if every culprit is necessary: without any one read, any write that nobody read, or all
   * operations on any one value, this violation disappears. Changes that later states build on,
   * such as the adds of a counter, are not tried one by one. False if minimizing ran out of time.
   */
  readonly minimal: boolean;
  /** The method that confirmed the violation: `search`, `brute force`, `numbers` or an engine. */
  readonly refutedBy: string;
}

/** The first answer for which a search that ran out of time or memory had no order. @internal */
export interface Unexplained {
  /** The id of the operation. */
  readonly operation: number;
  /** An order of operation ids that explains the history until `operation` returns. */
  readonly linearizedPrefix: readonly number[];
  /** What is known about the answer, such as how late a timeout must take effect to explain it. */
  readonly explanation: string;
}

/** The result for one object, or for the whole history if the model is not per key. */
export interface PartitionResult {
  readonly key: string | null;
  readonly verdict: CheckVerdict;
  /** The algorithm that reached the verdict: a fast engine such as `zones`, or else `search`. */
  readonly engine: string;
  /** The number of operations, without failed ones. */
  readonly operations: number;
  /** For `valid`: the ids of the operations, in an order that explains every answer. */
  readonly linearization: readonly number[] | null;
  /** For `violation`: the operations that have no linearization, and why. */
  readonly counterexample: Counterexample | null;
  /** For `inconclusive`: which limit was reached. */
  readonly exhausted: string | null;
  /** For `inconclusive`: where the search was stuck, if it had begun. */
  readonly unexplained?: Unexplained;
  /**
   * How many answered operations the checker had put into a valid order when it stopped. A fast
   * engine reports a violation as a subset of the operations; then only that subset is counted.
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
   * The method that decided the objects, such as `zones`. Several methods are listed with the
   * number of objects that each decided: `zones 30, search 2`.
   */
  readonly engine: string;
  /** The number of objects. Each is checked alone. */
  readonly partitions: number;
  /** The number of operations, without failed ones. */
  readonly operations: number;
  /** Says why the verdict is `inconclusive`: a limit was reached, or no operation was answered. */
  readonly exhausted: string | null;
  /** For `inconclusive`: where the search was stuck, on the object that `exhausted` is about. */
  readonly unexplained?: Unexplained;
  /** The earliest violation of any object. `results` has each object's own counterexample. */
  readonly counterexample: Counterexample | null;
  /** The result of every object, in the order of their first operations. */
  readonly results: readonly PartitionResult[];
  readonly durationMs: number;
  /** For a `Recorder`: the methods that were called but not recorded, if there are any. */
  readonly unrecordedMethods?: readonly string[];
  /** For a `Recorder`: the methods whose answers mean nothing in the model, if there are any. */
  readonly uncheckedAnswers?: readonly string[];
}
