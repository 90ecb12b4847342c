import type { CheckResult, CheckVerdict } from '../result.ts';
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
   * violated level, or `strict-serializable` if none is violated.
   */
  readonly consistency: Consistency;
  /** The anomaly that was found. Null unless the verdict is `violation`. */
  readonly anomaly: Anomaly | null;
  /**
   * The ids of the committed transactions, in a commit order that explains every read. Null unless
   * the verdict is `valid`.
   */
  readonly order: readonly number[] | null;
  /** The verdict for each level, strongest first. Set only with `consistency: 'all'`. */
  readonly verdicts?: Readonly<Record<Consistency, CheckVerdict>>;
}

export function isOfTransactions(result: object): result is TransactionResult {
  return 'consistency' in result;
}
