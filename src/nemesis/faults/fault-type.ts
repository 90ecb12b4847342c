import type { z } from 'zod';
import type { Random } from '../../base/random.ts';
import type { Ability, Endpoint, Evidence, NodeId } from '../../contract/system.ts';
import type { Changes } from '../changes/changes.ts';
import type { Snapshot } from '../cluster-snapshot.ts';
import type { Span, Timing } from '../draw/timing.ts';
import type { Offer } from '../offer.ts';
import type { Plan } from '../plan.ts';
import type { Scene } from '../targets/target.ts';
import type { Timed } from './timed.ts';

interface AnyFault extends Timed {
  readonly kind: string;
}

/** A fault without its name and time. */
export type BodyOf<F> = F extends AnyFault ? Omit<F, keyof Timed> : never;

/** The fields that are specific to one kind of fault. */
export type FieldsOf<F> = Omit<F, keyof Timed | 'kind'>;

/** Everything that the suite knows about one kind of fault. To add a kind, write one and list it in `list.ts`. */
export interface FaultType<F extends AnyFault> {
  /** A sentence for `--help` and the report. */
  readonly describe: string;
  /** Its fields in a scenario file. */
  readonly fields: z.ZodType<FieldsOf<F>>;
  /** The field that a file can set with `crash: leader`. Default: `target`. */
  readonly mainField?: string;
  /** A system needs one of these, depending on the fault. */
  readonly abilities: readonly Ability[];
  /** A system needs all of these, or the effect could not be measured. */
  readonly evidence: readonly Evidence[];
  /** What the fault needs for itself: two faults that take the same thing from one node must not overlap. */
  readonly takes: 'node' | 'disk' | 'clock' | 'membership' | null;
  /** How often each fault of this kind restarts its nodes at most. Default: never. */
  readonly restartsNodes?: 'once' | 'often';
  /** Whether nodes may stop because their disks fail. */
  readonly failsDisks?: boolean;
  /**
   * For a kind with two abilities: the one that this fault needs, the field because of which it does, and what to do
   * if the system lacks it, as a sentence.
   */
  variantOf?(fault: BodyOf<F>): {
    readonly ability: Ability;
    readonly field: string;
    readonly fix: string;
  };
  /** Default: whether its `target` is the leader. */
  isAimedAtLeader?(fault: BodyOf<F>): boolean;
  /** Whether the nodes that it needs exist now. Default: whether its `target` matches a node. */
  isPossible?(fault: F, snapshot: Snapshot): boolean;
  /** The nodes and client hosts that it names, apart from its `target`. */
  endpoints?(fault: BodyOf<F>): readonly Endpoint[];
  /** Why the fault is invalid, and how to fix it. Null if it is valid. */
  problem?(fault: BodyOf<F>, nodes: readonly NodeId[]): string | null;
  /**
   * Resolves the target to nodes. The plan must change the cluster only through `changes`, because faults can
   * overlap.
   */
  plan(fault: F, scene: Scene, changes: Changes): Plan;
  readonly drawing: Drawing<F>;
}

/** The cluster that faults are drawn for. */
export interface DrawContext {
  readonly nodes: readonly NodeId[];
  readonly electionTimeoutMs: number;
  /** Default: a system that supports everything. */
  readonly system?: Offer;
}

/** `leader`: a fault that hits the leader, and if this kind can do it, makes the others elect a new one. */
export type Aim = 'leader' | 'any';

/** How random faults of one kind are drawn. */
export interface Drawing<F> {
  /**
   * `outages` happen one after the other, with time to recover in between. `orders` run in parallel with them, one
   * after the other. Each `parallel` kind has a schedule of its own.
   */
  readonly schedule: 'outages' | 'orders' | 'parallel';
  /** Whether it rarely does anything without other faults. Then the seed never draws it alone. */
  readonly needsOthers?: boolean;
  /** The number of nodes that a cluster must have for this kind. Default: 1. */
  readonly nodesMin?: number;
  /** Called once for each schedule, so that its faults can have something in common. */
  begin(random: Random, context: DrawContext): (random: Random, aim: Aim) => BodyOf<F>;
  /** How long the fault lasts. Default: depends on the schedule. */
  span?(timing: Timing, aim: Aim): Span;
  /** The same fault for a system that cannot tell who leads. Default: its `target` becomes a random node. */
  withoutRoles?(fault: F, nodes: readonly NodeId[]): F;
}
