import type { Consistency } from '../../../checker/index.ts';
import type { Doubt } from '../../base/blame.ts';
import type { PointCounts } from '../../contract/crash-points.ts';
import type {
  CommitRange,
  NightRun,
  NightTotals,
  Requirement,
  ShownBugState,
  ShownClaimState,
  Subject,
} from '../../contract/night-terms.ts';
import type { CasesByRule } from '../../contract/rule-cases.ts';
import type { SituationCounts } from '../../contract/situations.ts';
import type { Cell, Tried } from '../../contract/tried.ts';
import type { Diagnosis } from '../../run/findings/diagnosis.ts';
import type { RecoveryProblem } from '../../run/findings/finding.ts';
import type { LogWarning } from '../../run/findings/log-warnings.ts';
import type { Verdict } from '../../run/records/results.ts';

/** A claim with its evidence. */
export interface ClaimRow {
  readonly name: string;
  /** The version that its state is about, if `--claim` has since tested another one without it. */
  readonly testedOn?: string;
  /** Only if it is about transactions. */
  readonly consistency?: Consistency;
  /** Only if its workload checks something other than linearizability. */
  readonly guarantee?: string;
  /** Whether the store is known to violate it. Then `refuted` is the expected state. */
  readonly isViolationExpected: boolean;
  readonly state: ShownClaimState;
  /** Its state after the previous night; null if there was none. */
  readonly before: ShownClaimState | null;
  /** The names of its bugs that are not fixed. */
  readonly bugs?: readonly string[];
  /** Whether only bugs that `splitbrain.yaml` lists refute it. */
  readonly isRefutedByKnownBugs?: boolean;
  /** How many of its `runs` refute it. */
  readonly violations?: number;
  /**
   * The largest gap in the evidence; null if nothing is missing. A claim that an unlisted bug
   * refutes can only lack the answer to a doubt.
   */
  readonly missing: string | null;
  readonly runs: number;
  /** How many of its runs were inconclusive. */
  readonly inconclusiveRuns?: number;
  /**
   * How many of its runs had an outage, a failed restart or an uncaught exception. These do not
   * refute it.
   */
  readonly recoveryProblems?: Readonly<Partial<Record<RecoveryProblem, number>>>;
  readonly containerRuns: number;
  readonly operations: number;
  /** On the cluster's clock, which is virtual in the simulator. */
  readonly timeMs: number;
  /** Faults with an effect, by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** Of its valid runs. */
  readonly situations?: SituationCounts | undefined;
  /** The same, and only if they have events of Raft. */
  readonly rules?: CasesByRule | undefined;
  /** The same, and only if they have watched crash points. */
  readonly crashPoints?: PointCounts;
  /** What its chains have tried. @internal */
  readonly tried?: Tried | undefined;
  /** All classics, also those that it cannot play. Missing if no run has listed them. @internal */
  readonly classics?: readonly ClassicRow[];
  /** The faults with an effect in its runs with a violation, by kind. @internal */
  readonly spoiledFaults?: Readonly<Record<string, number>> | undefined;
  /** @internal */
  readonly requirements?: readonly Requirement[];
  /** How much there is of what `missing` names, from 0 to 1. @internal */
  readonly progress?: number;
  /**
   * What it needs more of, such as `crash faults`. Missing unless more runs can decide it.
   * @internal
   */
  readonly lacks?: string;
  /**
   * About how long nights need for that. Missing if the last one has gathered none of it.
   * @internal
   */
  readonly leftMs?: number;
  /** Its state after each recent night, oldest first; null if that is not known. @internal */
  readonly history?: readonly (readonly [startedAt: string, state: ShownClaimState | null])[];
  /** Its bugs that no longer decide its state. @internal */
  readonly quietBugs?: readonly Pick<BugRow, 'name' | 'lastSeen'>[];
  /** A run that shows it, relative to the page; null if none was kept. */
  readonly href: string | null;
}

/** `failed` of `runs` with fresh seeds showed a bug. @internal */
export interface BugRate {
  readonly failed: number;
  readonly runs: number;
}

/** So many runs of one kind must pass to verify a fix. @internal */
export interface ProofPart {
  readonly source: 'claim' | 'original' | 'simplest' | 'borrowed' | 'own';
  readonly needed: number;
}

/** A bug of the store, as the last night sees it. @internal */
export interface BugRow extends CommitRange {
  readonly name: string;
  /** Its symptom, such as `stale read`. */
  readonly title: string;
  /** Its other symptoms. */
  readonly variants: readonly string[];
  readonly state: ShownBugState;
  /** Its state in words on the changed code that `repeat` has tested after the night. @internal */
  readonly later?: string | undefined;
  /** Whether the state rests on the order of nights, because Git lacks their commits. */
  readonly isByOrder: boolean;
  /** Whether it shows, and the last finished night that leads here has not listed it. */
  readonly isNew: boolean;
  /** Its link in `knownBugs`; null if it is not listed there. */
  readonly link: string | null;
  /** Set if `allowedExits` listed it when a night last saw it. */
  readonly isAllowed?: true;
  /** Whether it is listed in either way, so that no verdict depends on it. */
  readonly isAccepted: boolean;
  /** Whether it makes the night a `violation`. */
  readonly isFailing: boolean;
  /**
   * Set if it has no scenario, and no longer decides the verdict, because three nights on changed
   * code have not shown it.
   */
  readonly isQuiet?: true;
  /** The listed bug that has its symptom, but was gone, or needs other faults. */
  readonly resembles?: string;
  /** If it has turned out to leave data wrong: the name that `knownBugs` needs for that. */
  readonly worseAs?: string;
  /** The claims under which it was found. */
  readonly claims: readonly string[];
  /** The settings that all those claims set, such as `sync=off`. @internal */
  readonly settings?: readonly string[];
  /** The start of the night that found it first, and of the last one that did; ISO 8601. */
  readonly since: string;
  readonly lastSeen: string;
  /**
   * The night that verified its fix, its commit, and the last commit with the bug; null if none
   * has.
   */
  readonly fixedIn: {
    readonly startedAt: string;
    readonly commit: string | null;
    readonly after: string | null;
  } | null;
  /**
   * The settings whose default has changed since it last showed, such as `sync=on`. Missing if none
   * has.
   */
  readonly changedSettings?: readonly string[];
  /** In the usual runs of its claims. */
  readonly rate: BugRate;
  /** The part of that on this version; null unless other versions have a part too. */
  readonly rateHere: (BugRate & { readonly hasJumped: boolean }) | null;
  /**
   * The runs that verify a fix, or without a scenario those of the quiet nights. Null if there are
   * none yet.
   */
  readonly proof:
    | (BugRate & {
        readonly source: ProofPart['source'];
        /** Their scenario, relative to the page; null for the usual runs of a claim. */
        readonly scenario: string | null;
        /** So many must pass after the store has changed, and so many have. */
        readonly needed: number;
        readonly passed: number;
        /** Outside the simulator: about how long the missing runs take. */
        readonly leftMs?: number | undefined;
        /** How `needed` is made up: the passes of each scenario, and of random runs. */
        readonly parts?: readonly ProofPart[];
        /**
         * Set instead if it has no scenario: the nights on changed code that could have shown it,
         * and did not.
         */
        readonly quietNights?: number;
        /** Set with them if it has scenarios, which cannot explain all of its failures. */
        readonly hasUnexplained?: boolean;
        /** The runs since then that count for nothing, such as those with another violation. */
        readonly unclear: number;
        /**
         * Of those, the valid ones that were too short, and those that lacked some of these faults.
         */
        readonly unexposed?: {
          readonly short: number;
          readonly runs: number;
          readonly faults: readonly string[];
        };
        /** The other features that it needs, and that valid runs on this version lacked. */
        readonly lacked?: readonly string[];
        /** The features that it needs and the last night could not have, each with the reason. */
        readonly obstacles?: Readonly<Record<string, string>>;
      })
    | null;
  /** For each of its shrunk scenarios outside the simulator: the kinds of fault. */
  readonly triggers?: readonly (readonly string[])[];
  /** Its simplest run; null if none was looked for. `href` is null if the report is gone. */
  readonly simplest: {
    readonly faults: readonly string[];
    /** Whether it needs each of these faults. */
    readonly isMinimal: boolean;
    readonly href: string | null;
  } | null;
  /** A few runs of the last night that found it. Those with a report come first. */
  readonly examples: readonly [BugExample, ...BugExample[]];
  /**
   * That of the first example. Missing if its folder has none.
   * @internal
   */
  readonly diagnosis?: Diagnosis;
  /** Runs it against the code as it is then. */
  readonly command: string;
  /** Finds the commit that brought it; null without two different commits. */
  readonly bisect: string | null;
  /**
   * The command that finds its short scenario; null if it has a minimal one, or a seed repeats it.
   */
  readonly shrink?: string | null;
  /** The command that makes a folder for the store's maintainers. */
  readonly share?: string;
  /** For each of the page's nights, the runs that showed it; null before it was found. */
  readonly nights: readonly { readonly failed: number; readonly state: BugRow['state'] | null }[];
}

/**
 * A stall for which the store may not be to blame. Its run is one of the last night that had it.
 * @internal
 */
export interface DoubtRow
  extends BugRate,
    Pick<BugRow, 'name' | 'link' | 'since'>,
    Pick<BugExample, 'seed' | 'sentence' | 'command' | 'href'> {
  readonly doubt: Doubt;
  /** The later nights that could have shown it, and did not. The third dismisses it. */
  readonly quietNights?: number;
  /** At least so many runs with these faults must pass in them, and so many have. */
  readonly needed: number;
  readonly passed: number;
  readonly faults: readonly string[];
}

/** A run that showed a bug. @internal */
export interface BugExample
  extends Pick<ErrorRow, 'claim' | 'what' | 'sentence' | 'summary' | 'command' | 'href'> {
  readonly seed: number;
  /** Missing at normal speed. */
  readonly speed?: number;
}

/** Runs of one claim that ended with the same error. */
export interface ErrorRow {
  readonly claim: string;
  readonly what: string;
  readonly status: 'certain' | 'flaky' | 'fixed' | 'not tried';
  readonly isNew: boolean;
  /** The start of the night in which it appeared; ISO 8601. */
  readonly since: string;
  /** How many of `runs` with these seeds failed. */
  readonly failed: number;
  readonly runs: number;
  /** `sentence`, `command` and `href` are those of the latest run that failed. */
  readonly sentence: string;
  /** `sentence` without the verdict. */
  readonly summary: string;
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
  /** `sentence` without the verdict. */
  readonly summary: string;
  readonly command: string | null;
  readonly href: string | null;
}

/** One of the runs of a night. @internal */
export interface RunRow extends NightRun {
  /** `caught`: it had the violation that its claim expects. */
  readonly verdict: Verdict | 'caught';
  readonly href: string | null;
}

/** A kind of fault or a classic. @internal */
export interface CoverageRow {
  readonly name: string;
  /** Why it has not tested this version; null if it has. */
  readonly why: string | null;
}

/** One night among others. @internal */
export interface TrendPoint {
  readonly startedAt: string;
  readonly verdict: Verdict;
  readonly version: string;
  readonly commit: string | null;
  /** Null if its page is gone. */
  readonly href: string | null;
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
  /** The same in a few words, such as `Passed` or `1 new bug`. @internal */
  readonly headline: string;
  /** What keeps the night from passing, apart from failing bugs. The first one decides. @internal */
  readonly blockers: readonly Subject[];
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
  /** Set by `--claim`: the name of the only claim that the page and its verdict are about. */
  readonly onlyClaim?: string | undefined;
  /** With `--claim`: the names of the store's other claims. */
  readonly skippedClaims?: readonly string[] | undefined;
  /** The bug that the night planted in its own clients; null if a claim expects a violation. */
  readonly plantedBug: { readonly isFound: boolean; readonly runs: number } | null;
  /** New ones first, then open ones, then those that this night has verified as fixed. */
  readonly bugs: readonly BugRow[];
  /** The stalls that are neither confirmed nor dismissed. @internal */
  readonly doubts?: readonly DoubtRow[];
  /** The entries of `knownBugs` that can be removed, or that no night here has found. */
  readonly knownBugs: { readonly fixed: readonly string[]; readonly unseen: readonly string[] };
  /** What is missing from the ledger, in sentences. */
  readonly gaps: readonly string[];
  /** The errors of the test itself. New ones come first, and fixed ones last. */
  readonly errors: readonly ErrorRow[];
  /** What it could not use, such as containers or a kind of fault, each with the reason. */
  readonly leftOut?: Readonly<Record<string, string>> | undefined;
  /** Each kind of fault and each classic once. @internal */
  readonly coverage: {
    readonly faults: readonly CoverageRow[];
    readonly classics: readonly CoverageRow[];
  };
  /** The kinds of fault that its random runs can use, but that have not tested this version. */
  readonly undrawn?: readonly string[];
  /**
   * The kinds of fault that most runs have left out, because they trigger a bug that the night had
   * seen.
   * @internal
   */
  readonly avoided?: readonly string[];
  /** Its excused crashes, leaking cuts and missing syncs, by kind. @internal */
  readonly incidents?: readonly Omit<InconclusiveRow, 'claim'>[] | undefined;
  /** The severe lines in the logs of its runs, the worst first. @internal */
  readonly logged?: readonly LogWarning[] | undefined;
  /** The inconclusive runs of this night. */
  readonly inconclusive: readonly InconclusiveRow[];
  /** @internal */
  readonly totals?: NightTotals;
  /**
   * Oldest first. A long night has only those that were kept or failed, and the latest.
   * @internal
   */
  readonly runs?: readonly RunRow[];
  /** The last few bugs that earlier nights have verified as fixed. @internal */
  readonly fixedEarlier?: readonly BugRow[];
  /** Oldest first, this night last. */
  readonly nights: readonly TrendPoint[];
}

/** What the runs of a claim have made of one classic. @internal */
export interface ClassicRow extends Pick<Cell, 'outcome' | 'why'> {
  readonly name: string;
  readonly about: string;
  /** An address for each title. */
  readonly sources: Readonly<Record<string, string>>;
  /** Those in which its situation arose. */
  readonly rounds: number;
  /** The report of the run that has failed. */
  readonly href?: string | undefined;
  /** Plays it by itself. Missing if it has a report, or if the claim cannot play it. */
  readonly command?: string | undefined;
}
