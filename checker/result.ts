/** The verdict over several objects is the worst of theirs: violation, then inconclusive, then valid. */
export type CheckVerdict = 'valid' | 'violation' | 'inconclusive';

/**
 * Why an object has no linearization. Ids are indices of `invoke` events.
 *
 * If an engine found the violation, `linearizedPrefix` and `violatingOperation` are about the operations that
 * it refuted, not about the whole history.
 */
export interface Counterexample {
  /** The object; null if the events have no keys. */
  readonly key: string | null;
  /**
   * One or more sentences. The text is made when it is first read or copied. Until then it keeps the object's
   * operations in memory.
   */
  readonly explanation: string;
  /**
   * Ids in the order of a linearization of everything that had returned before the violating operation did.
   */
  readonly linearizedPrefix: readonly number[];
  /**
   * The first operation, by time of return, until whose return there is no linearization.
   */
  readonly violatingOperation: number;
  /**
   * False if the search for that operation stopped early, at its budget of steps or at the time limit. Then the object's
   * first wrong answer may be another one, and the explanation says so.
   */
  readonly earliest?: boolean;
  /**
   * Ids of a few operations, in the order of their calls, that are a violation by themselves: no order
   * explains their answers, whichever of the other operations took effect.
   */
  readonly culprits: readonly number[];
  /**
   * Whether every culprit is known to be necessary. Without any one read, or any one value with all
   * operations on it, the culprits would have an order until the violating operation's return. False if the
   * time ran out.
   */
  readonly minimal: boolean;
  /** What refuted the culprits a second time: `search`, `brute force` or an engine. */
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
  /** For `violation`. */
  readonly counterexample: Counterexample | null;
  /** For `inconclusive`: what ran out. */
  readonly exhausted: string | null;
  /**
   * How many answers, in the order of their returns, some order explains. For a violation that an engine
   * found, only its culprits count.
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
   * For `inconclusive`: what ran out, and how far the search of that object came; or that no operation was
   * answered. An empty history is never `valid`.
   */
  readonly exhausted: string | null;
  /** The earliest violation. `results` has those of all objects. */
  readonly counterexample: Counterexample | null;
  /** The result of every object, in the order of their first operations. */
  readonly results: readonly PartitionResult[];
  readonly durationMs: number;
}
