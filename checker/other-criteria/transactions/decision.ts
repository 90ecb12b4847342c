import type { AnomalyEvidence } from './anomalies.ts';
import type { Transactions } from './transactions.ts';

/** A history to decide, and how much effort to spend on it. */
export interface TransactionCheck {
  readonly history: Transactions;
  /** Maps each info transaction that committed to a transaction that read its write. */
  readonly witnesses: ReadonlyMap<number, number>;
  /** The clock, and the time on it at which a search gives up. */
  readonly nowMs: () => number;
  readonly untilMs: number;
  /** What the dependency graph may use, and each search. The history itself does not count. */
  readonly memoryLimitBytes: number;
  /** Whether to go on after the first finding, to collect other kinds of anomaly. */
  readonly wantsExamples?: boolean;
  /** Whether a search gives up after its first round of attempts. */
  readonly isQuick?: boolean;
  /** Anomalies of stronger levels. Their processes are the most likely to break a weaker one. */
  readonly suspects?: readonly AnomalyEvidence[];
}

export type TransactionDecision =
  | { readonly verdict: 'valid'; readonly order: Int32Array }
  | { readonly verdict: 'violation'; readonly findings: readonly AnomalyEvidence[] }
  | {
      readonly verdict: 'inconclusive';
      readonly reason: string;
      /** True if the reason is that a key got the same value twice. */
      readonly hasRepeats?: boolean;
    };

export function hasTime({ nowMs, untilMs }: TransactionCheck): boolean {
  return nowMs() < untilMs;
}

/**
 * Turns the result of a replay into a decision.
 *
 * @param doubt why the order may be wrong; null if it must be right
 * @throws Error if an order that must be right failed its replay, which is a bug in this checker
 */
export function judgeReplay(
  order: Int32Array,
  problem: string | null,
  doubt: string | null,
): TransactionDecision {
  if (problem === null) return { verdict: 'valid', order };
  if (doubt !== null) return { verdict: 'inconclusive', reason: doubt, hasRepeats: true };
  throw new Error(`internal error: the order of the transactions does not replay: ${problem}`);
}
