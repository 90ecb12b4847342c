import type { z } from 'zod';
import type { NodeNames } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import type { Roles } from '../../base/roles.ts';
import type { Strike } from '../../contract/crash-points.ts';
import type {
  Ability,
  Endpoint,
  EvidenceKind,
  Link,
  NodeId,
  System,
} from '../../contract/system.ts';
import type { ReleaseChange } from '../../contract/upgrade.ts';
import type { Changes } from '../changes/changes.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { Span, Timing } from '../draw/timing.ts';
import type { CutClients } from '../targets/links.ts';
import type { FaultScene, Target } from '../targets/target.ts';

/**
 * Everything that the suite knows about one kind of fault. To add a kind, write one and list it in
 * `list.ts`.
 */
export interface FaultType<F extends AnyFault> {
  /** A sentence for `--help` and the report. */
  readonly describe: string;
  /** The name that a report's title uses after "during" or "after": `a partition`. */
  readonly noun: string;
  /** What the fault disturbs. Reports have one colour for each group. */
  readonly group: 'network' | 'process' | 'clock' | 'disk';
  /** The label on an affected node in a diagram. Default: the name of the kind. */
  readonly label?: string;
  /** The fault's fields in a scenario file. */
  readonly fields: z.ZodType<FieldsOf<F>>;
  /** The field that a file can set with `crash: leader`. Default: `target`. */
  readonly mainField?: string;
  /** A system needs one of these, depending on the fault. */
  readonly abilities: readonly Ability[];
  /** A system needs all of these, or the effect could not be measured. */
  readonly evidence: readonly EvidenceKind[];
  /**
   * The resource that the fault needs exclusively. Two faults that take the same resource on the
   * same node must not overlap.
   */
  readonly takes: 'node' | 'disk' | 'clock' | 'membership' | null;
  /** How often each fault of this kind restarts its nodes at most. Default: never. */
  readonly restartsNodes?: 'once' | 'often';
  /**
   * The state of the nodes while the fault is in force: `down` means without a process, and
   * `hidden` means unreachable but with their state intact.
   */
  readonly leavesNodes?: 'down' | 'hidden';
  /** Whether the fault kills its nodes without warning, which reveals what is on their disks. */
  readonly killsNodes?: boolean;
  /** Whether a store should keep serving during the fault, whichever nodes it hits. */
  readonly isMild?: boolean;
  /**
   * Whether a correct store may need more than a majority after the fault. For example, a follower
   * may not have learned that a new member votes, and a damaged node may refuse to vote.
   */
  readonly weakensMajority?: boolean;
  /** Whether the fault is a request to the store. Injection lasts until the store has answered. */
  readonly isRequest?: boolean;
  /**
   * Whether nothing stays in force once the fault is applied. Its duration then only keeps other
   * faults away.
   */
  readonly isMomentary?: boolean;
  /**
   * Whether the fault may find nothing to hit in a correct store, so that a run can pass although
   * the fault had no effect.
   */
  readonly mayFindNothing?: boolean;
  /** A phrase that follows a node's name to describe it after the fault: `had restarted`. */
  readonly aftermath?: string;
  /** The kinds that must not be in the same run, each with the reason as a phrase. */
  readonly excludes?: Readonly<Record<string, string>>;
  /** Whether nodes may stop because their disks fail. */
  readonly failsDisks?: boolean;
  /** The abilities that this fault needs because of its fields. */
  variantsOf?(fault: BodyOf<F>): readonly FaultVariant[];
  /** Default: whether its `target` is the leader. */
  isAimedAtLeader?(fault: BodyOf<F>): boolean;
  /**
   * Whether the nodes that the fault needs exist now. Default: whether its `target` matches a node.
   */
  isPossible?(fault: F, snapshot: ClusterSnapshot): boolean;
  /** The nodes and client hosts that the fault names, apart from its `target`. */
  endpoints?(fault: BodyOf<F>): readonly Endpoint[];
  /** Why the fault is invalid, and how to fix it. Null if it is valid. */
  problem?(
    fault: BodyOf<F>,
    nodes: readonly NodeId[],
    names: NodeNames,
    roles?: Roles,
  ): string | null;
  /**
   * Resolves the target to nodes. The plan must change the cluster only through `changes`, because
   * faults can overlap.
   */
  plan(fault: F, scene: FaultScene, changes: Changes): Plan;
  readonly drawing: DrawRules<F>;
}

/** An ability that a field requires, and a sentence on what to do if the system lacks it. */
export interface FaultVariant {
  readonly ability: Ability;
  readonly field: string;
  readonly fix: string;
}

/** What ends a fault early: the store's reaction, or a number of successful writes. @internal */
export type Until = 'reaction' | { readonly writes: number };

/** What every fault has, whatever its kind. */
export interface Timed {
  /** Unique within the scenario: `f1`, `f2`, … */
  readonly id: string;
  /** When it begins, in ms from the start of the fault phase. */
  readonly atMs: number;
  /** How long it lasts. */
  readonly forMs: number;
  /** Whether a later step ends it, so that `forMs` is only a limit. */
  readonly isOpenEnded?: boolean;
  readonly until?: Until | undefined;
}

/** What the faults of all kinds have in common. */
interface AnyFault extends Timed {
  readonly kind: string;
}

/** A fault without its name and time. */
export type BodyOf<F> = F extends AnyFault ? Omit<F, keyof Timed> : never;

/** The fields that are specific to one kind of fault. */
export type FieldsOf<F> = Omit<F, keyof Timed | 'kind'>;

/** A fault with its targets resolved, ready to be injected. */
export interface Plan {
  /** What is done, as a phrase: `isolated n3 (leader)`. */
  readonly what: string;
  readonly nodes: readonly NodeId[];
  /** The links that it cuts. */
  readonly links?: readonly Link[];
  /** See `FaultRecord`. */
  readonly withoutMajority?: readonly NodeId[];
  readonly cutClients?: CutClients | undefined;
  readonly damage?: { readonly isDataLost: boolean } | undefined;
  readonly releases?: readonly ReleaseChange[];
  readonly isUnfinished?: boolean;
  readonly point?: string | undefined;
  readonly clockRate?: number | undefined;
  /** How much the fault delays each message or disk call of its nodes. */
  readonly delayMs?: number;
  /**
   * Whether the fault stops the current leader from leading, so that another one must be elected.
   */
  readonly unseatsLeader: boolean;
  /** Who leads because of the fault, once it is applied. */
  readonly elected?: NodeId | undefined;
  /** An ambush's kills. The list grows while the fault is in force. */
  readonly strikes?: readonly Strike[];
  apply(): Promise<void>;
  heal(): Promise<void>;
  /** Whether the fault is over as soon as it has been applied. */
  isInstant?(): boolean;
  /**
   * For a fault that keeps working in the background: whether that work is done. If defined, this
   * is checked instead of the store's reaction.
   */
  isDone?(): boolean;
  effect(seen: FaultSnapshots): Effect;
  /**
   * For effects that show only after healing: whether `now` shows the effect. `held` means that it
   * cannot show yet, because another fault is still in force.
   */
  hasShown?(before: ClusterSnapshot, now: ClusterSnapshot): 'yes' | 'no' | 'held';
}

/** Whether a fault had an effect, and the evidence. */
export interface Effect {
  /** Null if it could not be measured. */
  readonly hadEffect: boolean | null;
  readonly evidence: string;
  /** Set if messages passed a link that should have stopped them. */
  readonly hasLeaked?: true;
}

/** What was observed before, during and after one fault. */
export interface FaultSnapshots {
  /** Just before it was applied. */
  readonly before: ClusterSnapshot;
  /**
   * In order, from shortly after the fault was applied, when messages in flight had arrived, until
   * just before it was healed. There is at least one. Several are needed because another fault may
   * make a node unreachable for a while.
   */
  readonly during: readonly ClusterSnapshot[];
  /** After healing. Null if the plan has no `hasShown`. */
  readonly after: ClusterSnapshot | null;
}

/** The properties of a system that decide which faults it supports. */
export type SystemTraits = Pick<
  System,
  | 'name'
  | 'nodeCount'
  | 'nodeNames'
  | 'nameNodes'
  | 'hasOnlyDriver'
  | 'roles'
  | 'cluster'
  | 'abilities'
  | 'evidence'
  | 'uncertainAbilities'
  | 'obstacles'
  | 'abilitiesOnRequest'
  | 'lateActivity'
  | 'faultList'
  | 'faultSources'
  | 'ownFaults'
  | 'snapshotWrites'
  | 'maxClockDriftPercent'
  | 'messageTypes'
>;

/** The cluster that faults are drawn for. */
export interface DrawContext {
  readonly nodes: readonly NodeId[];
  readonly electionTimeoutMs: number;
  /** Default: a system that supports everything. */
  readonly system?: SystemTraits;
  /** Whether the user allows power cuts. */
  readonly mayCutPower?: boolean;
  /** The kind that is drawn. */
  readonly kind?: string;
  /** Default: the seed chooses one that the system supports */
  readonly skew?: SkewWay | undefined;
}

/** Whether the wall clock jumps, or all clocks drift. A run uses only one of the two. @internal */
export type SkewWay = 'wall' | 'rate';

/**
 * `leader` asks for a fault that hits the leader and, if the kind can do so, makes the other nodes
 * elect a new leader.
 */
export type Aim = 'leader' | 'any';

/** How random faults of one kind are drawn. */
export interface DrawRules<F> {
  /**
   * `disruptions` stop or isolate nodes. They happen one after the other, with time to recover in
   * between. `orders` run in parallel with them, one after the other. Each `parallel` kind has a
   * schedule of its own. `last` happens once, after all others, and only if the user asks for it.
   */
  readonly schedule: 'disruptions' | 'orders' | 'parallel' | 'last';
  /** The kind's weight when a chain picks a kill or a way to keep a node away. Default: 1. */
  readonly weight?: number;
  /** Whether the kind rarely has an effect without other faults. If so, it is never drawn alone. */
  readonly needsOthers?: boolean;
  /**
   * Whether most Raft bugs need this kind. A Raft program has time for only a few seeds, so such
   * kinds are drawn more often for it.
   */
  readonly suitsRaft?: boolean;
  /**
   * Whether the kind is pointless on nodes that hold no data. If so, drawing ignores such nodes.
   */
  readonly needsReplicas?: boolean;
  /** The number of nodes that a cluster must have for this kind. Default: 1. */
  readonly nodesMin?: number;
  /** Called once for each schedule, so that its faults can have something in common. */
  begin(random: Random, context: DrawContext): (random: Random, aim: Aim) => BodyOf<F>;
  /** How long the fault lasts. Default: depends on the schedule. */
  span?(timing: Timing, aim: Aim): Span;
  /**
   * The same fault for a system that does not report its leader. Default: its `target` becomes a
   * random node.
   */
  withoutLeader?(fault: F, replicas: readonly NodeId[], nodes: readonly NodeId[]): F;
}

/** Draws the leader, or half of the time a random node if the aim allows it. */
export function drawLeaderOrNode(random: Random, aim: Aim, nodes: readonly NodeId[]): Target {
  return aim === 'leader' || random.chance(50) ? 'leader' : { node: random.pick(nodes) };
}
