import type { CheckResult, CheckVerdict } from '../result.ts';
import type { Consistency } from './consistency.ts';

/** Why one transaction must come before another. Ids are indices of `invoke` events. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  /**
   * `ww`: `to` overwrote or appended after `from`. `wr`: `to` read what `from` wrote. `rw`: `from`
   * read a key and missed the write of `to`. `process`: one process ran both in this order.
   * `realtime`: `from` returned before `to` began.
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
  /** The dependencies that form a cycle. Empty if a read is wrong under every order. */
  readonly cycle: readonly Dependency[];
}

/** The result of `checkTransactions`. `operations` counts transactions, and `partitions` keys. */
export interface TransactionResult extends CheckResult {
  /** The level that was checked. With `all`: the weakest violated level, or else the strongest. */
  readonly consistency: Consistency;
  /** Set for a `violation`. `counterexample` has the explanation and the transactions involved. */
  readonly anomaly: Anomaly | null;
  /**
   * For `valid`: the ids of the committed transactions, in a commit order that explains every read.
   */
  readonly order: readonly number[] | null;
  /** Only with `all`: the verdict for each consistency, strongest first. */
  readonly verdicts?: Readonly<Record<Consistency, CheckVerdict>>;
}

export function isOfTransactions(result: object): result is TransactionResult {
  return 'consistency' in result;
}
