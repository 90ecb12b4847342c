/**
 * The verdict of a check. With several objects the worst one wins: violation, then inconclusive.
 */
export type CheckVerdict = 'valid' | 'violation' | 'inconclusive';

/**
 * Why an object has no linearization. Ids are indices of `invoke` events.
 *
 * If an engine found the violation, `linearizedPrefix` and `violatingOperation` are about the
 * operations that it refuted, not about the whole history.
 */
export interface Counterexample {
  /** The object; null if the events have no keys. */
  readonly key: string | null;
  /**
   * One or more sentences. The text is generated when it is first read or copied. Until then, the
   * counterexample keeps the object's operations in memory.
   */
  readonly explanation: string;
  /** A linearization (as ids) of the history before the violating operation returned. */
  readonly linearizedPrefix: readonly number[];
  /** The operation whose return ends the shortest non-linearizable prefix of the history. */
  readonly violatingOperation: number;
  /**
   * False if the search for `violatingOperation` ran out of steps or time. The object's first wrong
   * answer may then be a different one, and the explanation says so.
   */
  readonly earliest?: boolean;
  /**
   * Ids of a few operations, in the order of their calls, that are a violation by themselves: no
   * order explains their answers, whichever of the other operations took effect.
   */
  readonly culprits: readonly number[];
  /**
   * True if every culprit is known to be necessary. Removing any one read, or all operations on any
   * one value, would make the culprits linearizable up to the violating operation's return. False
   * if the time ran out.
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
   * The number of answers in the longest prefix of the history that was linearized. For a violation
   * that an engine found, only its culprits count.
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
  /** What decided the objects, for example `zones`, or with counts `zones 30, search 2`. */
  readonly engine: string;
  /** The number of objects. Each is checked alone. */
  readonly partitions: number;
  /** The number of operations, without failed ones. */
  readonly operations: number;
  /**
   * For `inconclusive`: which limit was reached and how far the search got, or that no operation
   * was answered. An empty history is never `valid`.
   */
  readonly exhausted: string | null;
  /** The earliest violation. `results` has those of all objects. */
  readonly counterexample: Counterexample | null;
  /** The result of every object, in the order of their first operations. */
  readonly results: readonly PartitionResult[];
  readonly durationMs: number;
}
