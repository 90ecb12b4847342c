import type { WatchResult } from '../../../checker/other-criteria/watches/check-watches.ts';
import type { LifeEvent } from '../../base/exits/life-events.ts';
import type { ProcessIdentity } from '../../base/process-identity.ts';
import type { CopiedPath } from '../../contract/copied-path.ts';
import type { PointCounts, SyncCounts } from '../../contract/crash-points.ts';
import type { OutsideConnection } from '../../contract/outside.ts';
import type { Situations } from '../../contract/situations.ts';
import type { StoreChoice } from '../../contract/store-choice.ts';
import type {
  Advice,
  Clue,
  StoryEvent,
  TraceCheck,
  TraceFinding,
} from '../../contract/trace-check.ts';
import type { Tried } from '../../contract/tried.ts';
import type { ChainResult } from '../../nemesis/chains/chain-record.ts';
import type { ByKind, FaultRecord } from '../../nemesis/fault-record.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import type { Coverage } from '../findings/coverage.ts';
import type { Failure } from '../findings/failure.ts';
import type { FindingLabel, LoggedLine } from '../findings/finding.ts';
import type { DoubtedSymptom, FoundSymptom, Symptom } from '../findings/symptom.ts';
import type { RunConfig } from '../plan/config.ts';

/** Must be raised when older versions would misread a run folder. */
export const RUN_FORMAT = 4;

/** `results/<run-id>/run.json`: what was requested. Written before the cluster starts. */
export interface RunFile {
  readonly format: typeof RUN_FORMAT;
  readonly runId: string;
  readonly config: RunConfig;
  readonly model: string;
  /**
   * Only if the workload is the user's own. `digest` is the hash of the copy in the folder, and
   * `read` is empty if the model has none. With a built-in `guarantee`, the verdict does not need that copy.
   */
  readonly operations?: {
    readonly digest: string;
    readonly read: string;
    readonly guarantee?: string;
  };
  readonly versions: { readonly splitbrain: string; readonly node: string };
  /** ISO 8601. */
  readonly startedAt: string;
  /** The command that repeats the run. */
  readonly command: string;
  /**
   * The command line arguments that select the tested store, such as `['--node', './my-raft']`.
   * Missing in runs of older versions.
   */
  readonly target?: readonly string[];
  /** The same as data, which is what splitbrain reads. Missing in runs of older versions. @internal */
  readonly store?: StoreChoice;
  /**
   * The process that executes the run. While it is alive, a run without a verdict is still running.
   */
  readonly harness?: ProcessIdentity;
}

/** The result of a run. Only `valid` is a pass. `error` says nothing about the store. */
export type Verdict = 'valid' | 'violation' | 'inconclusive' | 'error';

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

/** How a run ended, and how much of it was recorded. */
export interface Ending {
  /**
   * `interrupted`: the user stopped it, or it stopped at a violation. `killed`: the harness was
   * killed. `failed`: the harness or the cluster failed.
   */
  readonly how: 'complete' | 'interrupted' | 'killed' | 'failed';
  readonly atNs: number;
  /** The planned duration, without the final reads. */
  readonly ofNs: number;
}

/** What the nodes' traces showed. @internal */
export interface InvariantsRecord
  extends Omit<TraceCheck, 'story' | 'clues' | 'advice' | 'situations' | 'stall'> {
  readonly findings: readonly (TraceFinding & {
    /** When the invariant was broken. Null if the nodes' clocks cannot tell. */
    readonly atNs: number | null;
  })[];
}

/** What a node did. @internal */
export interface StoryLine extends Omit<StoryEvent, 'time'> {
  /** On the run's clock. */
  readonly atNs: number;
}

/** One of the few events that decide a violation. @internal */
export interface ClueLine extends Omit<Clue, 'time'> {
  /** On the run's clock. */
  readonly atNs: number;
}

/** A change of leader: `node` led from `atNs` on. @internal */
export interface LeaderRecord {
  readonly atNs: number;
  readonly node: number | null;
  /** Null if the store reports no terms. */
  readonly term: number | null;
  /**
   * What the previous leader, if any, reported at this moment. `unknown`: it could not be asked.
   */
  readonly former?: 'leads' | 'follows' | 'unknown';
}

/** A node has begun or ceased to say that it leads, whatever the others say. @internal */
export interface LeadershipRecord {
  readonly atNs: number;
  readonly node: number;
  readonly leads: boolean;
}

/** A node got a new process. @internal */
export interface RestartRecord {
  readonly node: number;
  /** When its old process was last seen, and when the new one was first seen. */
  readonly startNs: number;
  readonly endNs: number;
}

/** One observation of a node's clocks. @internal */
export interface ClockRecord {
  readonly atNs: number;
  readonly node: number;
  readonly wallOffsetMs: number;
  /**
   * The speed of the node's monotonic clock since the last observation: 1 is normal. Null if
   * unknown.
   */
  readonly rate: number | null;
}

/** What it cost to spread elements to all nodes, as Maelstrom reports it. */
export interface Propagation {
  /** How many messages the nodes sent each other, including those that were lost. */
  readonly messages: number;
  /** The same, divided by the number of all operations: Maelstrom's `msgs-per-op` of `servers`. */
  readonly messagesPerOperation: number;
  /**
   * The time from the acknowledgement of an element until the last read that missed it: Maelstrom's
   * `stable-latencies`. Null if no element reached all nodes.
   */
  readonly stableLatenciesMs: Readonly<
    Record<'min' | 'median' | 'p95' | 'p99' | 'max', number>
  > | null;
}

/** A fault or a strike that stopped a guilty node. Only shrinking can tell whether it matters. @internal */
export interface LastStop {
  readonly atNs: number;
  readonly what: string;
}

/** Where and when a run went wrong. @internal */
export interface FailureSite {
  /** The guilty nodes, such as the one that gave a wrong answer. Empty if the records name none. */
  readonly nodes: readonly number[];
  /** The node that gave the answer which the wrong one contradicts. It may be the broken one. */
  readonly witness?: number;
  /** Until when all was well, such as the call of a write that was lost, or the last success before an outage. */
  readonly sinceNs: number;
  /** By when it had gone wrong, so that no later fault is its cause. */
  readonly atNs: number;
}

/** `results/<run-id>/verdict.json`: the verdict of a run, and the evidence for it. */
export interface VerdictFile {
  readonly format: typeof RUN_FORMAT;
  readonly runId: string;
  readonly verdict: Verdict;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** The sentence without the word of the verdict. Missing in runs of older versions. */
  readonly summary: string;
  /** All reasons for the verdict. The first one is in the sentence. Empty if the run is valid. */
  readonly reasons: readonly string[];
  /** The kind and key of each reason. Missing if there is none, and in runs of older versions. */
  readonly findings?: readonly FindingLabel[];
  /** The first reason, as data. Missing if there is none, and in runs of older versions. @internal */
  readonly failure?: Failure;
  /** How a violation shows. Missing for other verdicts, and in runs of older versions. */
  readonly symptom?: Symptom;
  /** The same for each of its findings, without details. @internal */
  readonly symptoms?: readonly FoundSymptom[];
  /** The findings for which the store may not be to blame. Missing if there is none. @internal */
  readonly doubts?: readonly DoubtedSymptom[];
  /** The symptoms of the exits that only `allowedExits` excuses, or that its night knew. Missing if there is none. @internal */
  readonly allowedExits?: readonly FoundSymptom[];
  /** Of its first failure, and of data that stayed wrong or of a whole outage. Only if no seed repeats the run. @internal */
  readonly sites?: readonly FailureSite[];
  /** Before the first of these. @internal */
  readonly lastStops?: readonly LastStop[];
  /** Whether the run finished, or why and when it ended early. */
  readonly ending: Ending;
  /** Whether the error is a mistake in the user's files, so that other seeds would end alike. */
  readonly isMistake?: true;
  /** What the machine was running out of, if that has ended the run. Also after a violation. @internal */
  readonly shortage?: string;
  /** The hash of the history that the user's own model has judged. */
  readonly historyDigest?: string;
  /** The number of operations, by outcome. */
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  /**
   * A sentence on how far clients fell short of the requested rate, and why. Null if they reached
   * it.
   */
  readonly rateShortfall: string | null;
  /** What a JavaScript client tried to connect to besides the nodes. Missing if there is nothing. */
  readonly otherAddresses?: readonly string[];
  /** The connections that left the run, or tried to. Missing if there were none. */
  readonly outside?: readonly OutsideConnection[];
  /** The user's files and folders that the run has replaced. Missing if there were none. */
  readonly copies?: readonly CopiedPath[];
  /** What nodes tried to use, although it cannot be simulated. Missing if there is nothing. */
  readonly refusals?: readonly string[];
  /** The phases that the run reached, in order, with the operations that ended in each. */
  readonly phases: readonly PhaseRecord[];
  /** How many rounds of the scenario ran (`total`), and how many went as described (`happened`). */
  readonly rounds: {
    readonly total: number;
    readonly happened: number;
    /**
     * The most common reason why a round did not go as described. Missing if all did, and in runs
     * of older versions.
     */
    readonly problem?: string;
  };
  /** Each fault with its measured effect. */
  readonly faults: readonly FaultRecord[];
  /** The crash points that the nodes came to. Missing if the run did not watch them. */
  readonly crashPoints?: PointCounts;
  /** What its chains have tried. @internal */
  readonly tried?: Tried;
  /** Each chain with its result. @internal */
  readonly chains?: readonly ChainResult[];
  /** Until when all is known to have been well before its first site. Missing without sites, and in runs of older versions. @internal */
  readonly lastWellNs?: number;
  /** Set if its nodes synced too rarely to have synced each write before its answer. @internal */
  readonly fewSyncs?: SyncCounts;
  /** The starts and exits of the nodes. For programs, only the exits that no fault asked for. @internal */
  readonly lives?: readonly (LifeEvent & { readonly name: string })[];
  /** The distinct lines of the logs that are errors or findings, and how many others were left out. @internal */
  readonly logged?: { readonly lines: readonly LoggedLine[]; readonly omitted: number };
  /** Restarts that something else caused, such as an upgrade. Missing if there were none. */
  readonly restarts?: readonly RestartRecord[];
  /** Such restarts and their cause, as a phrase. Missing if there were none, or `sentence` has them. */
  readonly disturbance?: string;
  /** What became of the node whose files were damaged, as a phrase. Missing if there is none. */
  readonly victim?: string;
  /** For each kind, how many faults were injected, and how many had an effect. */
  readonly effects: ByKind<{ readonly injected: number; readonly effective: number }>;
  /** Null if the system cannot tell who leads. */
  readonly leaderChanges: { readonly total: number; readonly duringFaults: number } | null;
  /** Each change of leader. Empty if the store has several leaders at a time. */
  readonly leaders: readonly LeaderRecord[];
  /** When each node said that it leads. Missing if traces show that. @internal */
  readonly leadership?: readonly LeadershipRecord[];
  /** Measurements of the nodes' clocks. */
  readonly clocks: readonly ClockRecord[];
  /** What the run has tried, and what it has not. Missing in runs of older versions. */
  readonly situations?: Situations;
  /** The check of the nodes' traces; null if there are none. */
  readonly invariants: InvariantsRecord | null;
  /** Whether all nodes reached the same state. Null if the run ended before that was checked. */
  readonly convergence: { readonly reached: boolean | null; readonly detail: string };
  /** The result of checking the history. Null if it is empty or the checker refused it. */
  readonly check: CheckSummary | null;
  /**
   * The events on the nodes that led to the first violation, in chronological order. Missing if
   * there is no violation, or if no traces explain it.
   */
  readonly story?: readonly StoryLine[];
  /** What the verdict rests on and the run could not test, each in a sentence. Missing if nothing. */
  readonly assumptions?: readonly string[];
  /** What it has tested, and what it could not. Missing in runs of older versions. @internal */
  readonly coverage?: Coverage;
  /** What watches have delivered. Missing without any, or if the history is not linearizable. @internal */
  readonly watches?: WatchResult;
  /** The kinds of fault that a random run could not use here, and the methods of the client that did not work, each with the reason. Missing if none. */
  readonly leftOut?: Readonly<Record<string, string>>;
  /** The few events that decide that violation. Missing if no traces show them. */
  readonly clues?: readonly ClueLine[];
  /**
   * The rule behind the first violation, and its likely cause if the records point at one.
   */
  readonly advice?: Advice;
  /** The result of the check during the run. Only with `--stop-on-violation`, and in nights outside the simulator. */
  readonly stream?: StreamRecord;
  /** The figures of the workloads `broadcast` and `g-set`. Missing if the run ended early. */
  readonly propagation?: Propagation;
  /** How long no client got an answer. Missing in runs of older versions. */
  readonly withoutServiceMs?: number;
  /** The real time that the run took, without the check. Null if the run was killed. */
  readonly wallDurationMs: number | null;
  /** How many times as fast the clocks of the store ran. Missing at normal speed. */
  readonly speed?: number;
  /** Whether any stall of a run with a speed has stayed at normal speed. @internal */
  readonly isAtNormalSpeedToo?: true;
  /** Why the run kept the normal speed, although it was planned with a speed. */
  readonly speedObstacle?: string;
}

/**
 * The result of the check during the run, which stops the run at the first violation. The run's
 * verdict comes from the check of the whole history; the two must agree.
 * @internal
 */
export interface StreamRecord {
  /** `inconclusive` if it found no violation but gave up on some keys. */
  readonly verdict: 'valid' | 'violation' | 'inconclusive';
  /** How many keys there were. */
  readonly keys: number;
  readonly violation: {
    /** On the run's clock. */
    readonly foundNs: number;
    readonly key: string | null;
    /** As in `CounterexampleSummary`. */
    readonly violatingOperation: number;
  } | null;
  /** How many keys were too expensive to check during the run, and when it gave up on the first. */
  readonly givenUp: { readonly keys: number; readonly sinceNs: number } | null;
  /** The error with which it failed; null if none. */
  readonly failure: string | null;
  /** The result in a phrase. */
  readonly detail: string;
}
