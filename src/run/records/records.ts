import type { HistoryEvent } from '../../../checker/index.ts';
import type { WatchRecord } from '../../../checker/other-criteria/watches/records.ts';
import type { OwnOperations } from '../../../workloads/own/own-operations.ts';
import type { ExitDoubt } from '../../base/blame.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import type { LifeEvent } from '../../base/exits/life-events.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import type { CopiedPath } from '../../contract/copied-path.ts';
import type { NodeActivity } from '../../contract/node-activity.ts';
import type { OutsideConnection } from '../../contract/outside.ts';
import type { UnfinishedFault } from '../../contract/own-faults.ts';
import type { Situations } from '../../contract/situations.ts';
import type {
  ClientTraffic,
  NodeStatus,
  RepeatedRequest,
  TriedMethods,
} from '../../contract/system.ts';
import type { TraceCheck, TraceContext } from '../../contract/trace-check.ts';
import type { Tried } from '../../contract/tried.ts';
import type { UncutFiles } from '../../contract/uncut-files.ts';
import type { CatchUpRecord } from '../../nemesis/catch-ups.ts';
import type { ChainRecord } from '../../nemesis/chains/chain-record.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { MajorityRecord } from '../../nemesis/majorities.ts';
import type { RoundRecord } from '../../nemesis/nemesis.ts';
import type { RecoveryRecord } from '../../nemesis/recovery.ts';
import type { StandstillRecord } from '../../nemesis/standstills/standstills.ts';
import type { DeadNode, FailedWatch, SilentWatch, Span } from '../findings/finding.ts';
import type { MachineRecord } from '../machine-watch.ts';
import type { Convergence, FinalReads } from '../verdict/convergence.ts';
import type { VictimRecord } from '../verdict/damage.ts';
import type { NodeRoles } from '../verdict/service/service.ts';
import type {
  ClockRecord,
  LeaderRecord,
  LeadershipRecord,
  RestartRecord,
  RunFile,
  StreamRecord,
} from './results.ts';

/**
 * Everything that a run recorded. The verdict depends on nothing else, so it is the same at the end
 * of a run and later, from the folder of a run that was killed.
 */
export interface RunRecords {
  readonly run: RunFile;
  readonly history: readonly HistoryEvent[];
  readonly observations: readonly RunObservation[];
  /** Default: none @internal */
  readonly watches?: readonly WatchRecord[];
  /** Required if the workload is the user's own. */
  readonly ownOperations?: OwnOperations | undefined;
  /** Checks the nodes' traces. Null if the system has no traces. */
  readonly checkTraces: (context: TraceContext) => TraceCheck | null;
  /** The lines of a node's saved log. */
  readonly readLog?: (node: number) => Iterable<string>;
  /** The lines of the file with all messages between the nodes. No verdict depends on them. */
  readonly readMessageLog?: () => Iterable<string>;
}

/**
 * The log position that a node without traces has reported. `incarnation` changes with each start.
 * @internal
 */
export interface StatusRecord
  extends Pick<NodeStatus, 'incarnation' | 'term' | 'lastIndex' | 'commitIndex'> {
  readonly atNs: number;
  readonly node: number;
  /** Whether the node claims to lead that term. Missing unless the term is the store's own. */
  readonly leads?: boolean;
}

/**
 * What the harness observed: one line of `observations.jsonl`, written at once. Times are relative
 * to the start of the run.
 * @internal
 */
export type RunObservation =
  /**
   * The cluster is up. `traceNs` is this moment on the clock of the nodes' traces, and `logNs` on
   * the clock of their logs, if that differs. Without `testsReading`, a broken invariant counts
   * even if it breaks before any fault.
   */
  | {
      readonly type: 'start';
      readonly traceNs: number;
      readonly logNs?: number;
      readonly testsReading?: true;
      /** The version of the engine's kernel. Only for containers, and missing in older runs. */
      readonly kernel?: string;
    }
  | ({ readonly type: 'leader' } & LeaderRecord)
  | ({ readonly type: 'leadership' } & LeadershipRecord)
  | ({ readonly type: 'status' } & StatusRecord)
  /** Replaces `leader` if several nodes lead: the nodes that led when they last answered. */
  | { readonly type: 'shard leaders'; readonly atNs: number; readonly nodes: readonly number[] }
  /** Only if there were any. */
  | { readonly type: 'copies'; readonly copies: readonly CopiedPath[] }
  /** Only if there were any. */
  | { readonly type: 'uncut files'; readonly nodes: readonly UncutFiles[] }
  | ({ readonly type: 'clock' } & ClockRecord)
  /** A node has a new process, for any reason. Recorded only where others can restart nodes too. */
  | ({ readonly type: 'restart' } & RestartRecord)
  /** A fault was skipped, started, ended or measured. The last record of a fault counts. */
  | { readonly type: 'fault'; readonly fault: FaultRecord }
  /** Why some kinds of fault are unavailable, if that was found when the cluster started. */
  | { readonly type: 'left out'; readonly reasons: Readonly<Record<string, string>> }
  /** The number of calls for each crash point of each node. Only if they were watched. */
  | { readonly type: 'crash points'; readonly calls: readonly (readonly [string, number])[] }
  /** Only if there were any. */
  | { readonly type: 'unfinished'; readonly faults: readonly UnfinishedFault[] }
  /** A round of the scenario is over. */
  | ({ readonly type: 'round' } & RoundRecord)
  | ({ readonly type: 'recovery' } & RecoveryRecord)
  | ({ readonly type: 'catch-up' } & CatchUpRecord)
  | ({ readonly type: 'majority' } & MajorityRecord)
  | ({ readonly type: 'standstill' } & StandstillRecord)
  /** From the last sign of a node's process until its next process answered. */
  | ({ readonly type: 'absence'; readonly node: number } & Span)
  /** Whether clients may use all nodes from now on. Missing in runs of older versions. */
  | { readonly type: 'steering'; readonly atNs: number; readonly reachesAll: boolean }
  /** The run has certainly failed, so it no longer waits long for its store. */
  | {
      readonly type: 'short waits';
      readonly atNs: number;
      /** Set if no outage was certain, but the run's night had seen one before. */
      readonly isForKnownOutage?: true;
    }
  /**
   * A node did not start again after a fault, which ends the run. The message has the last lines of
   * its log.
   */
  | ({ readonly type: 'failed restart' } & EndRecord)
  /** An exception or a panic ended a node, which ends the run. The message has the stack. */
  | ({ readonly type: 'uncaught exception' } & EndRecord)
  /** A node has exited in another way, without an excuse, which ends the run. */
  | ({ readonly type: 'unexpected exit' } & EndRecord)
  /**
   * An exit that would be a finding of this kind, but `allowedExits` lists it or the run's night
   * already knows it.
   */
  | ({
      readonly type: 'allowed exit';
      readonly kind: DeadNode['kind'];
      readonly isKnown?: true;
    } & EndRecord)
  /** An exit that a fault may or may not explain. The node was started again. */
  | ({
      readonly type: 'doubted exit';
      readonly kind: DeadNode['kind'];
      readonly doubt: ExitDoubt;
    } & EndRecord)
  | ({ readonly type: 'life' } & LifeEvent)
  /** A node tried to use something that cannot be simulated. */
  | { readonly type: 'refusal'; readonly what: string }
  /** The final reads are over. */
  | ({ readonly type: 'final reads' } & FinalReads)
  /** Only if the client has optional methods, or the store has asked for large values. */
  | {
      readonly type: 'usage';
      readonly ignoresDeletes?: true;
      readonly methods: TriedMethods;
      readonly maxValueBytes?: number | undefined;
    }
  | ({ readonly type: 'silent watch' } & SilentWatch)
  | { readonly type: 'chain'; readonly chain: ChainRecord }
  /** The cells that the run's chains could try, and the disk calls that they have seen. */
  | { readonly type: 'learned'; readonly tried: Tried }
  | ({ readonly type: 'failed watch' } & FailedWatch)
  /**
   * A store on a fast clock has stalled, and gets the real date. Nothing after this is a finding.
   */
  | { readonly type: 'date set back' }
  /** A run on a fast clock has ended at normal speed. */
  | { readonly type: 'normal speed'; readonly cure: Cure }
  | ({ readonly type: 'victim' } & VictimRecord)
  | ({ readonly type: 'convergence' } & Convergence)
  /** What each node was doing at the end. */
  | { readonly type: 'roles'; readonly roles: NodeRoles }
  /** The nodes that Kubernetes has restarted by itself, or keeps down at the end. */
  | { readonly type: 'disturbed nodes'; readonly nodes: readonly NodeFacts[] }
  /** How many messages the nodes sent each other. Only for workloads that spread elements. */
  | { readonly type: 'messages'; readonly count: number }
  /** The nodes have sent each other nothing, as `Cluster.areNodesSilent` says. */
  | { readonly type: 'no messages' }
  /** Activity that the nodes did not show in their trial, so the seed drew no faults for it. */
  | { readonly type: 'late activity'; readonly activity: NodeActivity }
  /** Where the requests went. Only for a user's client. */
  | ({ readonly type: 'client traffic' } & ClientTraffic)
  /** Only if there were any. */
  | { readonly type: 'outside'; readonly connections: readonly OutsideConnection[] }
  /** Times are on the run's clock. Only if there were any. */
  | { readonly type: 'repeated'; readonly requests: readonly RepeatedRequest[] }
  /** What only the runtime could see. */
  | { readonly type: 'situations'; readonly situations: Situations }
  /** How busy the machine was at the end, or at a finding. Not in the simulator. */
  | ({ readonly type: 'machine' } & MachineRecord)
  | ({ readonly type: 'end' } & RunEnd);

/**
 * What ended a stall: the normal clock rate, or the real date. `none` if neither made a difference.
 */
export type Cure = 'rate' | 'date' | 'none';

/** A node has ended by itself, or did not start. */
export interface EndRecord {
  readonly node: number;
  readonly message: string;
  readonly end: NodeEnd;
  readonly atNs?: number;
}

/** The harness has stopped the cluster. A run that was killed has no such line. */
export interface RunEnd {
  readonly atNs: number;
  /** False if the run was interrupted, or stopped at a violation. */
  readonly isComplete: boolean;
  /** The error with which the harness or the cluster failed; null if none. */
  readonly failure: string | null;
  /** Whether that error is a mistake in the user's files. */
  readonly isMistake?: true;
  /** Whether that error says that the machine was about to run out of disk space or memory. */
  readonly isShortage?: true;
  /** Null if the history was not checked during the run. */
  readonly stream: StreamRecord | null;
  readonly wallDurationMs: number;
}

type OfType<T extends RunObservation['type']> = Extract<RunObservation, { readonly type: T }>;

/** The observations of one type, in their order. */
export function ofType<T extends RunObservation['type']>(
  observations: readonly RunObservation[],
  type: T,
): OfType<T>[] {
  return observations.filter((observation): observation is OfType<T> => observation.type === type);
}

/** The latest observation of one type. */
export function findLast<T extends RunObservation['type']>(
  observations: readonly RunObservation[],
  type: T,
): OfType<T> | undefined {
  return ofType(observations, type).at(-1);
}
