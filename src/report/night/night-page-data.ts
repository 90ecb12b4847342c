import type { Consistency } from '../../../checker/index.ts';
import type { CasesByRule } from '../../contract/rule-cases.ts';
import type { SituationCounts } from '../../contract/situations.ts';
import type { RecoveryProblem } from '../../run/findings/finding.ts';
import type { Verdict } from '../../run/records/results.ts';

/** What runs have shown about a claim of linearizability. */
export type ClaimState = 'upheld' | 'refuted' | 'not shown';

/** A claim with its evidence. */
export interface ClaimRow {
  readonly name: string;
  /** Only if it is about transactions. */
  readonly consistency?: Consistency;
  /** Only if its workload checks something other than linearizability. */
  readonly guarantee?: string;
  /** Whether the store is known to violate it. Then `refuted` is the expected state. */
  readonly isViolationExpected: boolean;
  readonly state: ClaimState;
  /** Its state after the previous night; null if there was none. */
  readonly before: ClaimState | null;
  /** The largest gap in the evidence; null if nothing is missing. */
  readonly missing: string | null;
  readonly runs: number;
  /**
   * How many of its runs were inconclusive. Missing in nights of older versions, like
   * `recoveryProblems`.
   */
  readonly inconclusiveRuns?: number;
  /** How many of its runs had an outage, a failed restart or an uncaught exception. These do not refute it. */
  readonly recoveryProblems?: Readonly<Partial<Record<RecoveryProblem, number>>>;
  readonly containerRuns: number;
  readonly operations: number;
  /** On the cluster's clock, which is virtual in the simulator. */
  readonly timeMs: number;
  /** Faults with an effect, by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** Of its valid runs. Missing in nights of older versions. */
  readonly situations?: SituationCounts | undefined;
  /** The same, and only if they have events of Raft. */
  readonly rules?: CasesByRule | undefined;
  /** A run that shows it, relative to the page; null if none was kept. */
  readonly href: string | null;
}

/** Runs of one claim that failed in the same way. */
export interface FailureRow {
  readonly claim: string;
  readonly what: string;
  readonly verdict: 'violation' | 'error';
  readonly status: 'certain' | 'flaky' | 'fixed' | 'not tried';
  readonly isNew: boolean;
  /** The start of the night in which it appeared; ISO 8601. */
  readonly since: string;
  /** How many of the `runs` with these seeds failed. */
  readonly failed: number;
  readonly runs: number;
  /** `sentence`, `command` and `href` are those of the latest run that failed. */
  readonly sentence: string;
  /** `sentence` without the verdict. Missing in nights of older versions. */
  readonly summary?: string | undefined;
  readonly command: string;
  readonly href: string | null;
  /** How many seeds failed in this way. */
  readonly seeds: number;
}

/** Runs of one claim that were inconclusive for the same reason. @internal */
export interface InconclusiveRow {
  readonly claim: string;
  readonly what: string;
  readonly runs: number;
  /** The first few. */
  readonly seeds: readonly number[];
  /** `sentence`, `command` and `href` are those of the first run. */
  readonly sentence: string;
  /** `sentence` without the verdict. Missing in nights of older versions. */
  readonly summary?: string | undefined;
  readonly command: string | null;
  readonly href: string | null;
}

/** One night among others. @internal */
export interface TrendPoint {
  readonly startedAt: string;
  readonly verdict: Verdict;
  readonly version: string;
  readonly commit: string | null;
  readonly href: string;
  readonly runs: number;
  readonly operations: number;
  /** The part of the runs' time in which no client got an answer, in percent. */
  readonly withoutServicePercent: number;
  /** How many runs it took to find all expected violations; null if one was not found. */
  readonly foundAfter: number | null;
}

/** The page of a night. */
export interface NightPage {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** `sentence` without the verdict. */
  readonly summary: string;
  readonly system: string;
  /** The version of the store under test. */
  readonly version: string;
  /** The commit of the repository that has the claims; null if there is none. */
  readonly commit: string | null;
  /** ISO 8601. */
  readonly startedAt: string;
  /** Null if the night has not ended. */
  readonly endedAt: string | null;
  readonly budgetMs: number;
  readonly spentMs: number;
  /** The part of this time in which runs were in progress. */
  readonly busyMs: number;
  readonly command: string;
  readonly versions: { readonly splitbrain: string; readonly node: string };
  readonly claims: readonly ClaimRow[];
  /** New ones first, fixed ones last. */
  readonly failures: readonly FailureRow[];
  /** The inconclusive runs of this night. */
  readonly inconclusive: readonly InconclusiveRow[];
  /** Oldest first, this night last. */
  readonly nights: readonly TrendPoint[];
}
