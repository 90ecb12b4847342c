/** The facts that nights decide and store, and that their pages show unchanged. */
import type { RuntimeName } from './system.ts';

/** So many quiet nights close a doubt, and a bug that no scenario can verify. */
export const QUIET_NIGHTS = 3;

/** Whether runs have shown that a claim holds. */
export type ShownClaimState = 'upheld' | 'refuted' | 'not shown';

/**
 * `not reproduced`: the store has changed, but too few runs have passed since. `untested`: no claim
 * has the bug's settings any more. `other branch`: it has shown only on commits that do not lead
 * here.
 * @internal
 */
export type ShownBugState = 'open' | 'not reproduced' | 'fixed' | 'untested' | 'other branch';

/** What a night works on, or waits for. @internal */
export interface Subject {
  /** `failure` is one of the night itself, such as a full disk. */
  readonly type:
    | 'failure'
    | 'self-check'
    | 'error'
    | 'doubt'
    | 'night'
    | 'bug'
    | 'lost records'
    | 'claim';
  /** That of the bug, the doubt or the claim. For the other types, that of a night's folder. */
  readonly name: string;
}

/** One kind of evidence that a claim needs, such as `crash faults`. @internal */
export interface Requirement {
  readonly noun: string;
  readonly count: number;
  readonly needed: number;
}

/** The commits between which a bug came. @internal */
export interface CommitRange {
  /**
   * The first commit that is known to have it, or to have it again; null if no clean tree has shown
   * it.
   */
  readonly firstBad: string | null;
  /**
   * The last commit without it, with the runs that passed from there on. `isCertain` is false if
   * they were too few for its rate. Null if no earlier night has a commit.
   */
  readonly lastGood: {
    readonly commit: string;
    readonly runs: number;
    /** Those of them that were made before the bug first showed. */
    readonly earlierRuns: number;
    readonly isCertain: boolean;
  } | null;
}

/** A bug in the list on the front page of `serve`. @internal */
export interface ListedBug {
  readonly name: string;
  readonly title: string;
  readonly status: 'new' | 'known' | ShownBugState;
}

/** What a night has done, without its self-checks. @internal */
export interface NightTotals {
  readonly runs: number;
  readonly containerRuns: number;
  /** How many were checked. */
  readonly operations: number;
  /** How many had an effect. */
  readonly faults: number;
}

/** One of the runs of a night, without its verdict. @internal */
export interface NightRun extends Pick<NightTotals, 'operations' | 'faults'> {
  readonly seed: number;
  readonly claim: string;
  readonly cluster: RuntimeName;
  /** `bug`: it has tried to show a bug again. */
  readonly purpose: 'claim' | 'bug' | 'self-check';
  /** The names of the bugs that it has shown. Missing if there are none. */
  readonly bugs?: readonly string[];
  /** Its symptom, or why it proved nothing. Missing for a valid run. */
  readonly summary?: string;
  /** Only for a run that was neither valid nor kept. */
  readonly command?: string;
}
