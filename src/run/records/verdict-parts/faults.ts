import type { PointCounts, SyncCounts } from '../../../contract/crash-points.ts';
import type { Tried } from '../../../contract/tried.ts';
import type { ChainResult } from '../../../nemesis/chains/chain-record.ts';
import type { FaultRecord } from '../../../nemesis/fault-record.ts';
import type { StepRecord } from '../../../nemesis/scenario/round.ts';

/** What a run did, and when. */
export interface FaultsPart {
  /** The phases that the run reached, in order, with the operations that ended in each. */
  readonly phases: readonly PhaseRecord[];
  /** How many rounds of the scenario ran (`total`), and how many went as described (`happened`). */
  readonly rounds: {
    readonly total: number;
    readonly happened: number;
    /**
     * How many other rounds of a classic were played blind: nothing went wrong, but nothing showed
     * that they reached the classic's situation. Missing if there were none.
     */
    readonly blind?: number;
    /**
     * The most common reason why a round did not go as described. Missing if all did, and in runs
     * of older versions.
     */
    readonly problem?: string;
  };
  /** The result of each step in one of the rounds. Missing for random faults. @internal */
  readonly shownRound?: ShownRound;
  /** The rounds before and after `shownRound`. Missing if there are none. @internal */
  readonly otherRounds?: readonly ShownRound[];
  /** Each fault with its measured effect. */
  readonly faults: readonly FaultRecord[];
}

/** One round of a scenario, step by step. @internal */
export interface ShownRound {
  /** From 1. */
  readonly round: number;
  /** Missing unless it is a round of a classic. */
  readonly classic?: string;
  /** `failed` if the run's violation is blamed on this round. Missing in older runs. */
  readonly result?: 'failed' | 'played out' | 'blind' | 'went wrong' | 'cut short';
  /** For a failed round: when the failure first showed, which may be after the round. */
  readonly failedNs?: number;
  /** Missing unless it went wrong. */
  readonly problem?: string;
  /** The steps, each with the number of operations that succeeded during it. */
  readonly steps: readonly (StepRecord & { readonly reads: number; readonly writes: number })[];
}

/** The result of each chain of faults. */
export interface ChainsPart {
  /** Each chain with its result. @internal */
  readonly chains?: readonly ChainResult[];
  /** What the run's chains have tried. @internal */
  readonly tried?: Tried;
  /**
   * The last time before the first failure site at which the store is known to have been correct.
   * Missing without `sites`, and in runs of older versions.
   * @internal
   */
  readonly lastWellNs?: number;
}

/** The calls that the nodes made to their disks. */
export interface CrashPointsPart {
  /** The crash points that the nodes reached. Missing if the run did not watch them. */
  readonly crashPoints?: PointCounts;
  /** Set if the nodes synced too rarely to have synced each write before answering. @internal */
  readonly fewSyncs?: SyncCounts;
}

/** The result of damaging a node's files. */
export interface DamagePart {
  /** What became of the node whose files were damaged, as a phrase. Missing if there is none. */
  readonly victim?: string;
}

/** Whether the clocks ran fast, and whether that mattered. */
export interface SpeedPart {
  /** The speed-up factor of the store's clocks. Missing at normal speed. */
  readonly speed?: number;
  /** Whether any stall on the fast clock persisted at normal speed. @internal */
  readonly isAtNormalSpeedToo?: true;
  /** Why the run stayed at normal speed, although it was planned with faster clocks. */
  readonly speedObstacle?: string;
}

export type PhaseName = 'warm-up' | 'faults' | 'healed' | 'final';

/** One phase of a run: when it was, and how its operations ended. */
export interface PhaseRecord {
  readonly name: PhaseName;
  readonly startNs: number;
  readonly endNs: number;
  readonly okReads: number;
  readonly okWrites: number;
  readonly fail: number;
  readonly info: number;
  /** When the phase had enough successful operations for a verdict. Missing if it never had. */
  readonly enoughNs?: number;
}
