import type { CheckResult, CheckVerdict } from '../../result.ts';
import type { Consistency } from './consistency.ts';

/**
 * Why transaction `from` must come before transaction `to`. Each is identified by the index of its
 * `invoke` event.
 */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  /**
   * - `ww`: `to` overwrote the value of `from`, or appended after it.
   * - `wr`: `to` read what `from` wrote.
   * - `rw`: `from` read a key and missed the write of `to`.
   * - `process`: one process ran `from` and later `to`.
   * - `realtime`: `from` returned before `to` began.
   */
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  /** The dependency as a sentence. */
  readonly reason: string;
  /**
   * The steps that cause the dependency, as positions in the lists of steps of `from` and `to`,
   * counted from 0. Not set for `process` and `realtime`.
   */
  readonly steps?: { readonly from: readonly number[]; readonly to: readonly number[] };
}

/** A violation of the consistency level. */
export interface Anomaly {
  /** The common name, such as `write skew (G2-item)`. */
  readonly name: string;
  /** A sentence on what the anomaly means for an application. */
  readonly meaning: string;
  /** The dependencies that form a cycle. Empty if the anomaly is a wrong read, not a cycle. */
  readonly cycle: readonly Dependency[];
}

/**
 * The result of `checkTransactions`. Here `operations` is the number of transactions, and
 * `partitions` is the number of keys.
 */
export interface TransactionResult extends CheckResult {
  /**
   * The consistency level that the verdict is about. `consistency: 'all'` reports the weakest
   * violated level of `strict-serializable`, `strong-session-serializable`, `serializable`,
   * `snapshot-isolation` and `read-committed`, or the first of them if none is violated. For single
   * reads and writes, it reports the one in `weakestViolated`.
   */
  readonly consistency: Consistency;
  /** The anomaly that was found. Null unless the verdict is `violation`. */
  readonly anomaly: Anomaly | null;
  /**
   * The ids of the committed transactions, in a commit order that explains every read. Null unless
   * the verdict is `valid`. Under `causal`, a process may see concurrent writes in another order.
   */
  readonly order: readonly number[] | null;
  /**
   * How many cas operations found another value, if a level is valid that does not check them. Such
   * a cas counts as an aborted transaction, except in the check for linearizability.
   */
  readonly uncheckedCas?: number;
  /** The verdict for each level, strongest first. Set only with `consistency: 'all'`. */
  readonly verdicts?: Readonly<Record<Consistency, CheckVerdict>>;
  /** The levels that hold, without those that follow from them. Set only with `'all'`. */
  readonly strongestValid?: readonly Consistency[];
  /** The levels that fail, without those that imply one of them. Set only with `'all'`. */
  readonly weakestViolated?: readonly Consistency[];
  /**
   * One example of each kind of anomaly that was found, with the weakest level whose check found it
   * and the sentences that explain it. The weakest level comes first. Set only with `'all'`.
   */
  readonly anomalies?: readonly (Anomaly & {
    readonly consistency: Consistency;
    readonly sentences: readonly string[];
  })[];
}

/** The `model` of a result if the operations are plain reads, writes and cas. */
export const SINGLE_OPERATIONS_MODEL = 'cas-register';
