import type { CheckResult, CheckVerdict } from '../result.ts';
import type { Consistency } from './consistency.ts';

/** Why one transaction must come before another. Ids are indices of `invoke` events. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  /**
   * `ww`: the second wrote a key after the first. `wr`: the second read what the first wrote. `rw`: the first read a key
   * without what the second wrote. `process`: one process ran them in this order. `realtime`: the first was answered
   * before the second began.
   */
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  /** The same in a sentence. */
  readonly reason: string;
}

/** What is wrong with some transactions. */
export interface Anomaly {
  /** Its usual name, such as `write skew (G2-item)`. */
  readonly name: string;
  /** What it means for an application, in a sentence. */
  readonly meaning: string;
  /** Each leads to the next, and the last to the first. Empty if a read is wrong in any order. */
  readonly cycle: readonly Dependency[];
}

/** The result of `checkTransactions`. `operations` counts transactions, and `partitions` keys. */
export interface TransactionResult extends CheckResult {
  /** What the verdict is about. With `all`: the weakest consistency that is violated, or else the strongest. */
  readonly consistency: Consistency;
  /** For `violation`. `counterexample` has the explanation, and all transactions that it needs. */
  readonly anomaly: Anomaly | null;
  /** For `valid`: the ids of the committed transactions, in an order of commits that explains every read. */
  readonly order: readonly number[] | null;
  /** Only with `all`: the verdict for each consistency, strongest first. */
  readonly verdicts?: Readonly<Record<Consistency, CheckVerdict>>;
}

export function isOfTransactions(result: object): result is TransactionResult {
  return 'consistency' in result;
}
