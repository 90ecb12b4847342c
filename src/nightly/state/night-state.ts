/** What is known about a store at one moment. The verdict, next run and pages derive from this. */
import type { FindAncestry } from '../../base/commit.ts';
import type { ShownClaimState, Subject } from '../../contract/night-terms.ts';
import type { BugStatus } from '../bugs/bug-status.ts';
import type { KnownBugs } from '../bugs/known-bugs.ts';
import type { Claim } from '../claims/claim.ts';
import type { ClaimSelection } from '../claims/only-claim.ts';
import type { ClaimStatus } from '../claims/status.ts';
import type { Lineage } from '../ledger/lineage.ts';
import type { Bug, Job, Ledger, NextJob, RunError, StoredNight } from '../records.ts';

/**
 * What a store's `splitbrain.yaml` and its repository say today, and how a command names the store.
 */
export interface StoreDeclarations extends ClaimSelection {
  readonly knownBugs: KnownBugs;
  /** Whether it says `quorum: other`. */
  readonly mayNeedEachPeer?: boolean | undefined;
  /** The arguments that chose the store; none for that of the current folder. */
  readonly target: readonly string[];
  /** The command that plays a classic as a claim's runs do. Default: pages show no command */
  readonly formatClassic?: ((claim: Claim, name: string) => string) | undefined;
  /** Without it, the order of nights stands for the history of the code. */
  readonly findAncestry?: FindAncestry | undefined;
}

/** A bug, and what it means for a verdict. */
export interface AssessedBug extends BugStatus {
  /** The ancestry of the version on which the bug is judged. */
  readonly lineage: Lineage;
  /** The claims under which the bug was found. If there are none, it affects no verdict. */
  readonly claims: readonly Claim[];
  /** Its link in `knownBugs`; null if it is not listed there. */
  readonly link: string | null;
  /** Whether `knownBugs` or `allowedExits` lists it, so that no verdict depends on it. */
  readonly isAccepted: boolean;
  /** Whether it makes a night a `violation`. */
  readonly isFailing: boolean;
  /** Whether it has no scenario, and has stayed away for enough nights. */
  readonly isQuiet: boolean;
}

/** A failure for which the store may not be to blame. */
export interface AssessedDoubt {
  readonly doubt: Bug;
  /** Its link in `knownBugs`; null if it is not listed there. */
  readonly link: string | null;
}

/** A claim, judged by its runs and by its bugs. */
export interface AssessedClaim {
  readonly claim: Claim;
  /** What its runs show by themselves. */
  readonly status: ClaimStatus;
  /** No evidence outweighs a bug whose fix is not verified. */
  readonly state: ShownClaimState;
  /** The claim's wrong-answer bugs that are not fixed. */
  readonly bugs: readonly AssessedBug[];
  /** The bugs that refute it. */
  readonly refuting: readonly AssessedBug[];
  readonly isRefutedByKnownBugs: boolean;
  /** Whether a night can pass with the claim as it is. */
  readonly isSettled: boolean;
  /** Whether its state depends on more evidence, and not on a bug. */
  readonly needsRuns: boolean;
  /** The version on which the claim is judged, if `--claim` has since skipped it on another one. */
  readonly testedOn?: string;
}

/** The bugs, doubts and claims of a store. */
export interface StoreState {
  /** Oldest first, also the fixed ones. */
  readonly bugs: readonly AssessedBug[];
  readonly doubts: readonly AssessedDoubt[];
  /** Includes the planted bug, if that is the self-check. */
  readonly claims: readonly AssessedClaim[];
}

/** The state of a store after the last night's runs so far, without what `--claim` skips. */
export interface NightFacts extends StoreState {
  readonly current: StoredNight;
  readonly ledger: Ledger;
  readonly selection: ClaimSelection;
  readonly errors: readonly RunError[];
  /** Why the night had to end early; null if it did not. */
  readonly failure: string | null;
}

/** A night with all that it should still do. */
export interface NightState extends NightFacts {
  /** The most urgent first. */
  readonly goals: readonly Goal[];
}

/** Something that a night works towards, such as verifying the fix of one bug. */
export interface Goal<Offer = Slot> {
  /** The name of its row in `goals/kinds.ts`. */
  readonly kind: string;
  readonly subject: Subject;
  /** From 0 to 1. The goal is met only at 1. */
  readonly progress: number;
  /** The verdict of a night that has not met it; null if it blocks no pass. */
  readonly blocks: 'error' | 'inconclusive' | null;
  /** Null if no run can help it here and now. */
  nextJob(offer: Offer): NextJob | null;
}

/** What a night can offer to its next run in one runtime. */
export interface Slot {
  readonly cluster: Job['cluster'];
  /** The claims that can run there. */
  readonly claims: readonly Claim[];
  /** Whether most runs of the night take place there. */
  readonly isMain: boolean;
  /** Whether bugs have not yet used up their share of the night. */
  readonly hasTimeForBugs: boolean;
  /**
   * Whether a run of this length fits into the rest of the night. Unless the run is fresh, it must
   * leave time for the night's first fresh run.
   */
  hasTimeFor(durationMs: number, isFresh?: boolean): boolean;
  /**
   * The next run of the tour. Null if none is due, or if other work needs the time.
   *
   * @param isUrgent whether it would come before the work on bugs, as only the first lap may
   */
  planTour(isUrgent: boolean): NextJob | null;
}
