import type { Json } from '../../checker/core/history/event.ts';
import type { Consistency } from '../../checker/other-criteria/transactions/consistency.ts';
import type { OwnOperations } from '../../workloads/own/own-operations.ts';
import type { OptionalMethod, Session, SessionOptions } from '../../workloads/workload.ts';
import type { Clock, ClockProfile, Skew } from '../base/clock.ts';
import type { NodeFacts } from '../base/diagnosis.ts';
import type { DiskProblem } from '../base/disk-problem.ts';
import type { Hindrances } from '../base/exits/hindrances.ts';
import type { LifeEvents } from '../base/exits/life-events.ts';
import type { Machine } from '../base/machine.ts';
import type { ClientHost, Endpoint, Link, NodeId } from '../base/network.ts';
import type { Random } from '../base/random.ts';
import type { Roles } from '../base/roles.ts';
import type { CopiedPath } from './copied-path.ts';
import type { NodePoints } from './crash-points.ts';
import type { FastClock } from './fast-clock.ts';
import type { LinkSharing } from './link-sharing.ts';
import type { OutsideConnection } from './outside.ts';
import type { OwnFaults } from './own-faults.ts';
import type { Replacement, ReplacementOrders } from './replacement.ts';
import type { RuntimeName } from './runtime.ts';
import type { Situations } from './situations.ts';
import type { Culprit, FoundLines, SourceLine } from './source-line.ts';
import type { TornFile } from './torn-file.ts';
import type { TraceCheck, TraceContext } from './trace-check.ts';
import type { UncutFiles } from './uncut-files.ts';
import type { Upgrade } from './upgrade.ts';

export { clientHostOf } from '../base/network.ts';
export type {
  ClientHost,
  Clock,
  ClockProfile,
  DiskProblem,
  Endpoint,
  Link,
  NodeId,
  RuntimeName,
  Session,
  SessionOptions,
  Skew,
};

/**
 * The contract between the chaos suite and the stores that it tests. Everything that `run`,
 * `nemesis` and `report` know about a store is in this file. A store needs nodes that can be
 * started and a client; everything else is optional, and the verdict requires only the evidence
 * that a system declares.
 */

/**
 * A way to disturb or control a cluster. A fault is refused if the system lacks an ability that it
 * needs.
 */
export type Ability =
  | 'block'
  | 'slow'
  | 'hold'
  | 'hold-type'
  | 'lossy'
  | 'packet-loss'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'power-cut'
  | 'ambush'
  | 'disk'
  | 'crash-points'
  | 'damage'
  | 'skew-wall'
  | 'skew-rate'
  | 'transfer'
  | 'membership'
  | 'replace'
  | 'upgrade'
  | 'own-faults';

/**
 * A kind of information that nodes can report. The verdict requires all evidence that a system
 * declares, and no other.
 */
export type Evidence =
  /** Which node leads: `NodeStatus.role` and `term`. Needed for every fault aimed at the leader. */
  | 'leader'
  /** `Observation.wallOffsetMs` and `NodeStatus.clock` while a fault skews clocks. */
  | 'clocks'
  /** Which nodes vote: `NodeStatus.configuration`. */
  | 'members'
  /**
   * The progress of replication: `lastIndex`, `commitIndex`, `isSendingSnapshot` and
   * `isTransferringLeadership`.
   */
  | 'progress'
  /** The applied state: `NodeStatus.appliedIndex` and `stateHash`. */
  | 'state'
  /** Events that the nodes recorded. They are checked after the run. */
  | 'traces'
  /** Events of Raft that were observed from outside. The verdict checks those that there are. */
  | 'raft';

/** Messages (or packets) between one node and another endpoint, counted at the node. */
export interface TrafficCounters {
  /** Sent, whether they arrived or not. */
  readonly requestsOffered: number;
  readonly requestsReceived: number;
  readonly repliesOffered: number;
  readonly repliesReceived: number;
  /** The packets from the other endpoint that were dropped. Only with the ability `packet-loss`. */
  readonly packetsDropped?: number;
}

/** The current members of a cluster that supports membership changes. */
export interface Members {
  readonly voters: readonly NodeId[];
  /** The voters that are being replaced; empty if no change is in progress. */
  readonly outgoing: readonly NodeId[];
  /** Nodes that receive the log but do not vote. */
  readonly learners: readonly NodeId[];
  readonly isCommitted: boolean;
  /** Position of the change in the log, if the store reports it. */
  readonly index?: number;
}

/** What a node reports about itself. Fields that the system cannot report are missing. */
export interface NodeStatus {
  readonly node: NodeId;
  /** Changes each time the node's process starts. */
  readonly incarnation: number;
  /**
   * `leader` if it believes that it leads, `follower` if it follows another node, `proxy` if it
   * holds no data.
   */
  readonly role?: string;
  /** Set on leaders if the store has several at a time, such as one for each shard. */
  readonly leadsShard?: true;
  /** Increases with each new leader. */
  readonly term?: number;
  /** Whether this leader took over because the old one handed leadership to it. */
  readonly electedByTransfer?: boolean;
  readonly configuration?: Members;
  readonly clock?: { readonly monotonicMs: number; readonly wallMs: number };
  readonly lastIndex?: number;
  readonly commitIndex?: number;
  /**
   * Grows while the node catches up in a way that its indexes do not show, such as the bytes that it has received
   * of a snapshot. It falls if that begins again.
   */
  readonly catchUp?: number;
  readonly isSendingSnapshot?: boolean;
  readonly isTransferringLeadership?: boolean;
  readonly appliedIndex?: number;
  /** Two nodes that applied the same entries must have the same hash. */
  readonly stateHash?: string;
  /** Traffic with other nodes, by their number. */
  readonly links?: Readonly<Record<string, TrafficCounters>>;
  /** Requests received from clients, by client host. */
  readonly clients?: Readonly<Record<string, number>>;
}

/** The state of one node at one moment. @internal */
export interface Observation {
  readonly node: NodeId;
  /** The time on the cluster's clock, halfway between the request and its reply. */
  readonly atNs: number;
  /** Null if the node did not answer: it is down or paused. */
  readonly status: NodeStatus | null;
  /** How far its messages show it to be. That is too uncertain for anything but to see progress. */
  readonly shown?: Pick<NodeStatus, 'term' | 'lastIndex' | 'catchUp'>;
  /** The node's wall clock minus the time that all nodes share; null if unknown. */
  readonly wallOffsetMs: number | null;
  /**
   * Requests that clients sent to it since the start, by client host, whether they arrived or not.
   */
  readonly offeredByClients: Readonly<Record<string, number>>;
  /**
   * How many calls of the node's disk were delayed or refused since the start. Missing if they are
   * not counted.
   */
  readonly affectedDiskCalls?: number | undefined;
}

/** Where a user's client has sent its requests since the cluster started. @internal */
export interface ClientTraffic {
  /** Requests (or packets) that reached the nodes on the links from clients. */
  readonly requests: number;
  /** What else it tried to connect to, as `host:port`. Known only for JavaScript. */
  readonly otherAddresses: readonly string[];
  /** Missing if each host has kept to its own links, or if that cannot be seen. */
  readonly linkSharing?: LinkSharing | undefined;
}

/**
 * An administrative command. `transfer` with `to: null` lets the store choose the next leader.
 * @internal
 */
export type AdminCommand =
  | { readonly type: 'transfer'; readonly to: NodeId | null }
  | { readonly type: 'addLearner' | 'promote' | 'remove'; readonly node: NodeId }
  | { readonly type: 'replace'; readonly node: NodeId; readonly by: NodeId }
  | { readonly type: 'setVoters'; readonly voters: readonly NodeId[] };

/** `ok` means that the order was accepted, not that it will succeed. @internal */
export type AdminCommandReply =
  | { readonly ok: true }
  | { readonly ok: false; readonly error: string };

/** Values of a system's own settings, such as `{"reads": "stale"}`. */
export type Settings = Readonly<Record<string, Json>>;

/** What the settings of a run mean, for readers of its report. @internal */
export interface SettingsNotes {
  /** What the chosen value means, by setting. */
  readonly meanings: Readonly<Record<string, string>>;
  /** Present only if these settings allow violations of linearizability. */
  readonly expectedViolation?: {
    /** As a sentence. */
    readonly reason: string;
    /** The command line option that causes it, such as `--reads stale`. */
    readonly option: string;
    /** The option that makes the store linearizable, such as `--reads index`. */
    readonly instead: string;
  };
}

/** How much longer than usual a message and a sync take in the simulator. */
export interface Latency {
  readonly networkMs: number;
  readonly diskMs: number;
}

/** What a cluster is built from. */
export interface ClusterConfig {
  /** Names the run's containers and labels. */
  readonly runId: string;
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  /** How many clients will open sessions. */
  readonly clients: number;
  /** The name of the clients' workload. Default: a key-value workload. */
  readonly workload?: string;
  readonly settings: Settings;
  /** Default: none. */
  readonly latency?: Latency | undefined;
  /** How many times as fast the clocks of all services run. Only in containers. Default: 1 */
  readonly speed?: number | undefined;
  /** By node. Default: `none`. */
  readonly clockProfiles: Readonly<Record<NodeId, ClockProfile>>;
  /**
   * Whether the run may have power cuts. If so, the cluster must track what each disk has synced.
   */
  readonly powerCuts: boolean;
  /** Whether the run may have faults that the ability `crash-points` can do. */
  readonly crashPoints?: boolean;
  /**
   * Whether the seed has chosen the faults. The cluster then starts without an ability that turns out
   * to be missing, and names it in `obstacles`. Otherwise it refuses to start.
   */
  readonly areFaultsDrawn?: boolean;
  /** The kinds of fault that the run may inject. Default: none that need preparation. */
  readonly faults?: readonly string[];
  /** Whether an exit is a bug that the run's night has seen already. Its node then starts again. @internal */
  readonly isKnownExit?: ((error: Error) => boolean) | undefined;
  /** `settings` has its first release. @internal */
  readonly upgrade?: Upgrade | undefined;
  /**
   * An existing folder for the nodes' logs and traces: `<folder>/<node>.log` and `<node>.jsonl`,
   * with the node's number. The run gives each log the name of its node, too.
   * Copies of what nodes had on their disks are `<node>-<name>.tar.gz`. The run keeps them only if
   * it found a problem, and the user has asked for them.
   */
  readonly nodesFolder: string;
  /** Called if the start is slow, with the reason, such as `pulling redis:7.0`. */
  readonly onDelay?: (reason: string) => void;
  /** Called for each line of a log in which a secret was masked. Both forms begin with the time. */
  readonly onMaskedLine?: (saved: string, printed: string) => void;
}

/** How an unreliable network treats messages between nodes. @internal */
export interface Loss {
  readonly dropPercent: number;
  readonly duplicatePercent: number;
  /**
   * Delays each message by a random time of up to this many ms, so that later ones may overtake it.
   */
  readonly reorderMs: number;
}

/** The contents of files, by their paths. */
export type Files = ReadonlyMap<string, Uint8Array>;

/**
 * The files of a node. They may be changed only while it is down, and a change is durable. From then
 * on, the node may end by itself or never start, without a `Cluster.failure`.
 * @internal
 */
export interface NodeDisk {
  readFiles(): Promise<Files>;
  /** Replaces the content of a file that exists. */
  writeFile(path: string, bytes: Uint8Array): Promise<void>;
  /** Removes all files and folders. */
  wipe(): Promise<void>;
}

/** The key `faults` of a `splitbrain.yaml`. @internal */
export interface FaultList {
  readonly kinds: readonly string[];
  /** Creates an error that points to one of them. */
  error(index: number, message: string): Error;
}

/** For each optional method that a client has: why it cannot be used, or null if it can. @internal */
export type TriedMethods = Readonly<Partial<Record<OptionalMethod, string | null>>>;

/** A store that can be tested. */
export interface System {
  /** Shown in reports. */
  readonly name: string;
  /** Where its nodes run. In the simulator, the same seed repeats a run exactly. */
  readonly cluster: RuntimeName;
  /**
   * What can be done to its nodes and links. This decides which faults it supports. A run refuses
   * the system if its cluster lacks the methods of one.
   */
  readonly abilities: ReadonlySet<Ability>;
  /** What its nodes can report. The verdict requires all of it. */
  readonly evidence: ReadonlySet<Evidence>;
  /**
   * Abilities that may turn out to be missing when the nodes start. Random runs use no faults that need them.
   */
  readonly uncertainAbilities?: ReadonlySet<Ability>;
  /**
   * Abilities that are used only if the user asks, because a correct store need not survive them.
   */
  readonly abilitiesOnRequest?: ReadonlySet<Ability>;
  /** The kinds of fault that the seed may draw, if the user has listed them. @internal */
  readonly faultList?: FaultList | undefined;
  /** The names of the faults that its client offers. Only with the ability `own-faults`. */
  readonly ownFaults?: readonly string[];
  /**
   * The types of message between nodes that the seed may hold back while others pass. One that is
   * listed twice is chosen twice as often. Only with the ability `hold-type`.
   */
  readonly messageTypes?: readonly string[];
  /** Why it lacks a kind of fault that its runtime has, as a phrase for each kind. */
  readonly obstacles?: Readonly<Record<string, string>>;
  /** The abilities that its engine lacks, each with the reason. Default: Docker is tried @internal */
  readonly engineObstacles?: ReadonlyMap<Ability, string> | undefined;
  /** Its runs and nights read the time and the load from this. Default: the real one @internal */
  readonly machine?: Machine | undefined;
  /** What may be a mistake in its definition, in sentences. Runs, nights and `doctor` print them. @internal */
  readonly warnings?: readonly string[] | undefined;
  /** Notes to print if the faults are random, as sentences without a full stop. */
  readonly remarks?: readonly string[];
  /** What else a kind of fault or a `speed` may do, as a sentence without a full stop. A run with it prints this. */
  readonly risks?: Readonly<Record<string, string>>;
  /** Which of Raft's rules are checked and why, as a phrase for the user. */
  readonly raft?: string;
  /** What no run of it can test, each with the reason as a phrase. A pass names these. @internal */
  readonly untested?: Readonly<Record<string, string>>;
  /** Whether a rule that its messages break is a violation even before the first fault. */
  readonly isRaftStrict?: boolean;
  /** The files that make its nodes count as durable, if that is a guess. */
  readonly durableFiles?: readonly string[];
  /** How many nodes it has. Missing if a run can choose. */
  readonly nodeCount?: number;
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  /**
   * The names for another number of nodes. With it, a run can choose, and `nodeCount` is only the
   * default of scenarios.
   */
  nameNodes?(count: number): readonly string[];
  /** The highest latency that a random run may have. Default: none */
  readonly maxLatency?: Latency;
  /** Whether a run may name an upgrade. Only such a run has the ability `upgrade`. @internal */
  readonly canUpgrade?: boolean;
  /** Whether any majority of its nodes must be able to serve without the others. */
  readonly servesWithMajority?: boolean;
  /** After how many writes a node that is away needs a snapshot, if that is known. */
  readonly snapshotWrites?: number | undefined;
  /** The size of the largest value that `register` and `no-lost-writes` write. Default: they write numbers @internal */
  readonly maxValueBytes?: number | undefined;
  /** Tries the optional methods of its client on a cluster that has started. Default: it has none @internal */
  tryMethods?(cluster: Cluster): Promise<TriedMethods>;
  /** Groups of nodes, and how they differ. Default: all nodes have clients and a disk. */
  readonly roles?: Roles | undefined;
  /**
   * Errors that a correct store never returns to well-behaved clients, each with the reason. If a
   * client gets one, the run is a violation.
   */
  readonly impossibleErrors?: Readonly<Record<string, string>>;
  /** Regular expressions. A line of a node's saved log that matches one is a violation. @internal */
  readonly logFindings?: readonly string[] | undefined;
  /**
   * Names of the workloads from which a seed chooses one. One that is listed twice is chosen twice as often.
   */
  readonly workloads: readonly string[];
  /** Names of workloads that a user can choose, if the client supports their operations. */
  readonly workloadsOnRequest?: readonly string[];
  /** The user's generator and model. Required for the workload `own`. */
  readonly ownOperations?: OwnOperations | undefined;
  /** Whether its sessions know `enqueue`, `dequeue` and `drain`, so that no `cas` has to imitate them. */
  readonly hasQueues?: boolean;
  /**
   * The consistency that it promises, if its usual workload has transactions. A run or a claim can
   * override it.
   */
  readonly consistency?: Consistency | undefined;
  /**
   * The shortest time after which followers replace a lost leader. Faults last long enough for
   * that.
   */
  readonly electionTimeoutMs: number;
  /**
   * How long a follower was seen to wait for a lost leader. If that is less than
   * `electionTimeoutMs`, random runs have shorter faults, and more of them.
   */
  readonly failoverMs?: number;
  /** How many times as fast its clocks run, unless a run says otherwise. Default: 1 */
  readonly speed?: number | undefined;
  /** How long a client keeps trying one operation. */
  readonly operationTimeoutMs: number;
  /** Whether the key `timeouts` of its `splitbrain.yaml` changes that. */
  readonly canSetTimeouts?: boolean;
  /** Whether some clients choose the nodes themselves, so that each key may be on other nodes. */
  readonly hasDriver?: boolean;
  /** Whether its clients always choose the nodes themselves, and so ignore `pinnedTo`. */
  readonly hasOnlyDriver?: boolean;
  /**
   * Checks the settings that a user chose and adds the defaults.
   *
   * @throws UsageError that names the setting and the fix
   */
  chooseSettings(chosen: Settings): Settings;
  /**
   * Chooses random values for settings that the user did not choose, so that each seed tests something else.
   * The store must be linearizable with all of them, as long as no clock drifts by more than
   * `clockDriftPpm`.
   */
  drawSettings?(chosen: Settings, random: Random, clockDriftPpm: number): Settings;
  /**
   * The plainest value of each setting that `drawSettings` may choose. Shrinking tries them on a
   * failed run.
   */
  readonly plainSettings?: Settings;
  /** @param clockDriftPpm the largest clock drift in the run */
  explainSettings?(settings: Settings, clockDriftPpm: number): SettingsNotes;
  /**
   * Validates the system's files with Docker, before a run starts anything.
   *
   * @throws UsageError that names the file, the line and the fix
   */
  checkFiles?(settings: Settings): Promise<void>;
  /**
   * The version of the store under test, such as a hash of its code or the digest of its image.
   * Starts nothing.
   *
   * @param releases the settings of other releases that upgrades use
   */
  version(settings: Settings, releases?: readonly Settings[]): Promise<string>;
  /** Does not start anything; `Cluster.start` does. */
  makeCluster(config: ClusterConfig): Cluster;
  /** Makes a cluster that writes no files. Only in the simulator. */
  makeClusterInMemory?(config: Omit<ClusterConfig, 'nodesFolder'>): ClusterInMemory;
  /** Checks the traces in `nodesFolder`. Required for the evidence `traces`. */
  checkTraces?(nodesFolder: string, context: TraceContext): TraceCheck;
  /** Only for JavaScript in the simulator. @internal */
  readonly sourceDebugger?: SourceDebugger;
}

/**
 * Repeats a failed run on the cluster that its argument makes. Resolves with whether clients saw the
 * same as in that run.
 * @internal
 */
export type Replay = (
  makeCluster: (config: Omit<ClusterConfig, 'nodesFolder'>) => Cluster,
) => Promise<boolean>;

/** Looks into the source of a system's nodes while a failed run is repeated. @internal */
export interface SourceDebugger {
  /**
   * Finds the line that is behind the culprit, and those that sent messages and answers from a few
   * seconds before it until `endNs`. Without a message or an answer to blame, these are the last few
   * seconds before `endNs`. Null if the replay went differently.
   */
  findLines(culprit: Culprit | null, endNs: number, replay: Replay): Promise<FoundLines | null>;
  /**
   * Waits for a debugger, and pauses at that line. Resolves after the replay, with false if there is
   * no such line.
   *
   * @param prepare called before the wait; resolves with the inspector's port on loopback
   */
  pause(
    culprit: Culprit,
    replay: Replay,
    prepare: (line: SourceLine) => Promise<number>,
  ): Promise<boolean>;
}

/** A session with a running store. */
export interface ClusterSession extends Session {
  /**
   * Opens its connection ahead of the first operation, if that takes time. It never rejects: after
   * a failure, the first operation tries again.
   */
  connect?(): Promise<void>;
  /** Closes its connection, so that a queue takes back the values that it has fetched ahead. */
  disconnect?(): void;
}

/** A cluster whose nodes keep their traces in memory. @internal */
export interface ClusterInMemory {
  readonly cluster: Cluster;
  /** Checks what its nodes traced, like `System.checkTraces`. */
  checkTraces(context: TraceContext): TraceCheck;
}

/** A message between two nodes that arrived a second time, and that changes a key. @internal */
export interface RepeatedRequest {
  /** On the cluster's clock. */
  readonly atNs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** As in the history, or only the number in that key. */
  readonly key: string;
  readonly text: string;
}

/**
 * A running store, with methods to inject faults and observe nodes. They reject with a HarnessError
 * if the harness or the machine fails, never because of what nodes do. A method for a fault
 * resolves once the fault is in force. It may be called for a node in any state: crashing a dead
 * node is not an error.
 */
export interface Cluster {
  readonly clock: Clock;
  readonly nodes: readonly NodeId[];
  /**
   * The names of its running services that are not nodes, once it has started. If it has this property,
   * `block` and `hold` also get links between nodes and the number 0, which stands for all these
   * services and for the world outside. A node counts what was stopped there as `requestsOffered`.
   */
  readonly otherServices?: readonly string[] | undefined;
  /** How many times as fast as `clock` those of its nodes run. Default: 1 @internal */
  readonly speed?: number;
  /** The load of the machine that runs its nodes, which need not be ours. @internal */
  readonly loadPerCore?: number | undefined;
  /** The version of the kernel that runs its nodes, once it has started. @internal */
  readonly kernel?: string | undefined;
  /** Whether a busy link may get slower than `slow` has asked for. @internal */
  readonly mayExceedDelays?: boolean;
  /** Only with a speed, once it has started. @internal */
  readonly fastClock?: FastClock | undefined;
  /** Once it has started: why it lacks abilities of its system. See `ClusterConfig.areFaultsDrawn`. */
  readonly obstacles?: ReadonlyMap<Ability, string>;
  /** Required for the ability `own-faults`, once it has started. @internal */
  readonly ownFaults?: OwnFaults | undefined;
  /** Takes note of slow links and disks that keep a node from its peers, for the judge of exits. @internal */
  readonly delays?: Pick<Hindrances, 'begin' | 'end'>;
  /** The starts and exits of its nodes, on its clock. @internal */
  readonly lives?: Pick<LifeEvents, 'listen'>;
  /**
   * Resolves with the error if the cluster itself breaks, or if a node exits unexpectedly and its
   * traces will not explain why. The message then has the node's last log lines. It is a
   * `RestartError` if the node did not start again after a fault, an `UncaughtError` if an
   * exception or a panic ended it, and an `ExitError` for any other exit that the store is to blame for.
   */
  readonly failure: Promise<Error>;
  /** Resolves when every node answers. */
  start(): Promise<void>;
  /** Stops everything and leaves nothing behind. May be called at any time, and twice. */
  stop(): Promise<void>;
  /** A new session of client `i` (from 0), which runs on `clientHostOf(i)`. */
  session(i: number, options: SessionOptions): ClusterSession;
  /** Kills the node's process. Its writes survive, even those that were not synced. */
  crash(node: NodeId): Promise<void>;
  /**
   * Starts a node that is down. If another fault keeps it from starting, it stays down until
   * that fault ends, or until `heal`.
   */
  restart(node: NodeId): Promise<void>;
  /**
   * Sends the node its stop signal, and kills it after its grace period. Required for the ability
   * `restart`. A runtime that cannot keep it down resolves when it has started again.
   */
  shutDown?(node: NodeId): Promise<'exited' | 'killed'>;
  /** Starts a node whose failure has ended the run, and says whether it stays up. Required with `fastClock`. @internal */
  retryStart?(node: NodeId, stop: { readonly stopped: boolean }): Promise<boolean>;
  /** Replaces a node by an empty one of the same name. Required for the ability `replace`. @internal */
  replaceNode?(node: NodeId, orders: ReplacementOrders): Promise<Replacement>;
  /** Gives a node that is down another release. Required for the ability `upgrade`. @internal */
  setRelease?(node: NodeId, release: string): Promise<void>;
  /** Freezes the node's process until `resume` or `heal`. */
  pause(node: NodeId): Promise<void>;
  resume(node: NodeId): Promise<void>;
  /** Kills the node's process and discards its unsynced writes. */
  powerCut(node: NodeId): Promise<void>;
  /** A power cut that keeps the part of the unsynced pages that `seed` chooses. Default: `powerCut`. */
  tornPowerCut?(node: NodeId, seed: number): Promise<readonly TornFile[]>;
  /** Silently drops everything on these links until `heal` or `unblock`. */
  block(links: readonly Link[]): Promise<void>;
  /** @param jitterMs each connection resumes after a random delay of up to this time. Default: 0 */
  unblock(links: readonly Link[], jitterMs?: number): Promise<void>;
  /**
   * Until `heal` or `unslow`, delays everything on these links by `latencyMs` plus a random time of
   * up to `jitterMs`.
   */
  slow(links: readonly Link[], latencyMs: number, jitterMs?: number): Promise<void>;
  unslow(links: readonly Link[]): Promise<void>;
  /** Holds back all traffic on these links until `heal` or `release`, which deliver it in order. */
  hold(links: readonly Link[]): Promise<void>;
  /**
   * Those of these links on which older data waits for a receiver that does not read. It arrives in spite of a hold.
   * @internal
   */
  listBacklogs?(links: readonly Link[]): Promise<readonly Link[]>;
  /** @param jitterMs as for `unblock` */
  release(links: readonly Link[], jitterMs?: number): Promise<void>;
  /**
   * Like `hold`, but only for messages of this type between nodes. Others overtake them. Required
   * for the ability `hold-type`, like `releaseType` and `countHeld`.
   */
  holdType?(links: readonly Link[], type: string): Promise<void>;
  /** @param jitterMs the held messages of each link go on after a random part of this time */
  releaseType?(links: readonly Link[], type: string, jitterMs?: number): Promise<void>;
  /** How many messages of this type `holdType` has held on these links since the start. */
  countHeld?(links: readonly Link[], type: string): Promise<number>;
  /**
   * Makes links between nodes unreliable until `heal`; null makes them reliable again. Required for
   * the ability `lossy`, and for `packet-loss`, which uses only `dropPercent`.
   */
  disturb?(links: readonly Link[], loss: Loss | null): Promise<void>;
  /**
   * Sets the problem of a node's disk, replacing any earlier one. `{}` repairs the disk, but does
   * not restart the node. Required for the abilities `disk` and `crash-points`; the second needs no
   * full disks.
   */
  setDiskProblem?(node: NodeId, problem: DiskProblem): Promise<void>;
  /** Required for the ability `crash-points`. Undefined if the run does not watch them. @internal */
  getCrashPoints?(node: NodeId): NodePoints | undefined;
  /** Required for the ability `damage`, like `describeExit`. Undefined if the node has no disk. */
  getDisk?(node: NodeId): NodeDisk | undefined;
  /** How a damaged node last ended by itself, with its last words. Null if it never did. */
  describeExit?(node: NodeId): string | null;
  /**
   * Until `endAmbush`, kills these nodes at rare moments, and restarts each at once.
   * Required for the ability `ambush`.
   */
  ambush?(nodes: readonly NodeId[]): Promise<void>;
  /** Ends the ambush, and resolves with the nodes that were killed. */
  endAmbush?(): Promise<readonly NodeId[]>;
  /**
   * Undoes every block, slow, hold, disturbance, pause, skew and disk problem, and restarts every
   * node that is down.
   */
  heal(): Promise<void>;
  /** Lets a check of the traces see all events until now. Without it, only the end of a run can. */
  flushTraces?(): void;
  /**
   * The run starts at this time of the cluster's clock. Returns true if the times in the nodes' logs
   * now count from it.
   * @internal
   */
  restartLogClock?(startNs: number): boolean;
  /** The writes of clients that one node forwarded to another, and that `lossy` delivered again. */
  listRepeatedRequests?(): readonly RepeatedRequest[];
  /**
   * Whether nodes keep exiting while they start, although no fault is in force. No fault begins meanwhile. If it
   * goes on for too long, `failure` resolves.
   * @internal
   */
  readonly hasFailingStarts?: boolean | undefined;
  /**
   * After `heal`, waits for nodes that are slow to start. If one that a fault has stopped never
   * starts, `failure` resolves.
   */
  waitForRestarts?(stop: { readonly stopped: boolean }): Promise<void>;
  /** Changes the offset or the rate of a node's clocks. */
  skew(node: NodeId, skew: Skew): Promise<void>;
  /**
   * Sends an administrative command to a node, bypassing all network faults. Null if the node did
   * not answer.
   */
  order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null>;
  /**
   * @param hasTraffic whether `links` and `clients` are needed. Counting them may take longer.
   * @param hasState whether `stateHash` is needed, which may also take longer.
   */
  observe(hasTraffic?: boolean, hasState?: boolean): Promise<readonly Observation[]>;
  /** The situations that only the runtime can see, in its disks and its network. */
  listSituations?(): Situations;
  /** What the runtime knows about each node without asking the store. It explains failures. */
  inspect?(): Promise<readonly NodeFacts[]>;
  /** What the nodes have tried to use, although the simulator does not have it, such as `fetch`. */
  listRefusals?(): readonly string[];
  /**
   * What its services and the user's client have tried to reach beyond the run. It also works after
   * `stop`, and after a start that failed.
   */
  listOutsideConnections?(): Promise<readonly OutsideConnection[]>;
  /** The user's files and folders that it has replaced. It also works after `stop`. */
  listCopies?(): readonly CopiedPath[];
  /** The nodes that have lost power, and may keep data where that discards nothing. */
  listUncutFiles?(): Promise<readonly UncutFiles[]>;
  /** Hides the secrets that the store was given, in a message that a run stores. */
  mask?(text: string): string;
  /** Null unless the client is the user's. */
  measureClients?(): Promise<ClientTraffic | null>;
}
