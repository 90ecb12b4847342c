import type { NodeId } from '../../base/network.ts';
import { Random } from '../../base/random.ts';
import { hasClients, listReplicas } from '../../base/roles.ts';
import { aimByNumber } from '../draw/aim-by-number.ts';
import { listDrawnNodes } from '../draw/fault-group.ts';
import { findMaxDriftPercent, toRate } from '../faults/drift.ts';
import type { Aim, DrawContext, SystemTraits } from '../faults/fault-type.ts';
import type { FaultBody, FaultKind } from '../faults/list.ts';
import { getFaultType, getKind, isPlainStop, selectKinds, weighKinds } from '../faults/list.ts';
import type { ChainPlan, Load } from '../scenario/scenario.ts';
import { TARGET_FIELDS } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';

/**
 * A range in election timeouts, in which each order of magnitude is equally likely.
 */
export type MagnitudeRange = readonly [least: number, most: number];

/** The moments at which a step of a random chain can begin. */
const EVENTS = ['any time', 'return', 'new leader', 'rare disk call'] as const;

export type ChainEvent = (typeof EVENTS)[number];

/** A kind of fault at an event. */
export interface Pair {
  readonly event: ChainEvent;
  readonly kind: FaultKind;
}

/** Clients rarely reach this rate, so they work without pauses. */
export const MAX_CHAIN_RATE = 1000;
const LATENCY: MagnitudeRange = [0.01, 4];
/** The kinds that keep a node away while they last. Those that need no restart come first. */
const ABSENCES = weighKinds(
  ['hidden', 'down'].flatMap((state) =>
    selectKinds((type) => isPlainStop(type) && type.leavesNodes === state),
  ),
);

/**
 * What the chains of one run can do to its store: its faults, its events, and the orders that its
 * clients take.
 */
export class ChainOptions {
  readonly plan: ChainPlan;
  readonly system: SystemTraits;
  readonly kinds: readonly FaultKind[];
  readonly absences: readonly FaultKind[];
  readonly replicas: readonly NodeId[];
  /** Who leads while the next chain is written, if that is known. */
  leader: NodeId | undefined;
  /** Whether the store was seen to replace a leader that is away. */
  hasFailedOver: boolean;
  readonly #context: DrawContext;

  constructor(plan: ChainPlan, system: SystemTraits) {
    this.plan = plan;
    this.system = system;
    this.kinds = plan.faults.map(getKind);
    this.absences = this.select(ABSENCES);
    // Without a failover, such a fault counts as having no effect.
    this.hasFailedOver = this.absences.some(
      (kind) => plan.orders?.ever?.cells[`${kind}: leader`]?.outcome === 'passed',
    );
    this.replicas = listReplicas(system, plan.nodes);
    this.#context = { ...plan, system, mayCutPower: this.kinds.includes('power-cut') };
  }

  /** The subset of `kinds` that the run has. */
  select(kinds: readonly FaultKind[]): readonly FaultKind[] {
    return kinds.filter((kind) => this.kinds.includes(kind));
  }

  /** The events that a chain can bring about by itself. */
  get causes(): readonly ChainEvent[] {
    if (this.absences.length === 0) return ['any time'];
    const hasElections = this.system.evidence.has('leader') && this.replicas.length > 1;
    return hasElections ? ['any time', 'return', 'new leader'] : ['any time', 'return'];
  }

  /**
   * An ambush waits for a rare call by itself. For any other kind, a stalled disk holds that call.
   */
  listPairs(): readonly Pair[] {
    return this.kinds.flatMap((kind) => {
      const isAmbush = kind === 'ambush';
      const canBeHeld =
        kind !== 'stalled-disk' &&
        this.kinds.includes('stalled-disk') &&
        this.system.abilities.has('crash-points');
      return EVENTS.filter((event) =>
        event === 'rare disk call'
          ? isAmbush || canBeHeld
          : !isAmbush && this.causes.includes(event),
      ).map((event) => ({ event, kind }));
    });
  }

  /** A fault with the nodes and the details that its kind draws in any runtime. */
  drawPlain(random: Random, kind: FaultKind, aim: Aim): FaultBody {
    return aimByNumber(
      random,
      beginDrawing(kind, this.plan.seed, this.#context)(random, aim),
      this.#context,
    );
  }

  /** @param target ignored if the kind cannot have it. Default: the kind chooses */
  drawFault(random: Random, kind: FaultKind, target?: Target): FaultBody {
    const plain = this.drawPlain(random, kind, 'any');
    const latency = this.drawMs(random, LATENCY);
    const fault = 'latency' in plain ? { ...plain, latency } : plain;
    if (target === undefined) return fault;
    const aimed = aimFault(fault, target);
    const problem = getFaultType(aimed).problem?.(
      aimed,
      this.listNodes(kind),
      [],
      this.system.roles,
    );
    return problem ? fault : aimed;
  }

  /** Whether the run belongs to a night, and so works through the cells of its table. */
  get isInNight(): boolean {
    return this.plan.orders?.lane !== undefined;
  }

  get hardestKill(): 'power-cut' | 'crash' {
    return this.kinds.includes('power-cut') ? 'power-cut' : 'crash';
  }

  /** The replicas that do not lead, or the only one. */
  get followers(): readonly NodeId[] {
    return this.replicas.filter((node) => node !== this.leader || this.replicas.length === 1);
  }

  /** The node that `leader` or `follower` means now. */
  findNode(target: Target): NodeId | undefined {
    return target === 'leader'
      ? this.leader
      : target === 'follower'
        ? this.followers[0]
        : undefined;
  }

  /** The nodes that a kind can hit. */
  listNodes(kind: FaultKind): readonly NodeId[] {
    return listDrawnNodes(kind, this.#context);
  }

  drawMs(random: Random, range: MagnitudeRange): number {
    return this.toMs(drawMagnitude(random, range));
  }

  toMs(elections: number): number {
    return Math.ceil(elections * this.plan.electionTimeoutMs);
  }

  /** Whether clients can be sent to this node. */
  isAsked(node: NodeId): boolean {
    return !this.system.hasOnlyDriver && hasClients(this.system, node);
  }

  /** Whether a load can send clients to some nodes only. */
  get canChooseNodes(): boolean {
    return (
      (this.plan.clients.mayChangeRate || this.#isForClassics) &&
      this.replicas.length > 1 &&
      this.replicas.every((node) => this.isAsked(node))
    );
  }

  get #isForClassics(): boolean {
    return (this.plan.classic ?? this.plan.orders?.tour) !== undefined;
  }

  /** A load without what the user, the workload or the client does not allow. */
  fitLoad({ rate, avoid, only, readers, writers, ...habits }: Load): Load {
    const { usual, mayChangeRate, mayChangeMix } = this.plan.clients;
    const { canChooseNodes } = this;
    // A classic may need silence, whatever rate the user has chosen.
    const isRateFree = mayChangeRate || (rate === 0 && this.#isForClassics);
    const isMixed = (readers ?? writers) === undefined;
    // Scouts read and write, so a load with another mix has them only if it asks for them.
    const scouts = this.system.evidence.has('leader') && canChooseNodes ? (habits.scouts ?? 0) : 0;
    return {
      ...usual,
      ...(isRateFree && rate !== undefined && { rate }),
      ...(canChooseNodes && avoid && { avoid }),
      ...(canChooseNodes && only && { only }),
      ...(mayChangeMix && { ...habits, ...(habits.scouts !== undefined && { scouts }) }),
      ...(mayChangeMix && !isMixed && { scouts, readers: readers ?? 0, writers: writers ?? 0 }),
    };
  }
}

/** The strongest fault of each kind, for `ChainPlan.faults`. */
export function listStrongest(
  kinds: readonly FaultKind[],
  seed: number,
  context: DrawContext,
): readonly FaultBody[] {
  return kinds.map((kind) => {
    const fault = beginDrawing(kind, seed, context)(new Random(seed), 'any');
    if (fault.kind !== 'skew') return fault;
    return {
      ...fault,
      target: 'all',
      ...(fault.rate && { rate: toRate(findMaxDriftPercent(context.system)) }),
    };
  });
}

/**
 * What all faults of a kind have in common, such as the way in which clocks are skewed, follows
 * from the seed alone.
 */
function beginDrawing(kind: FaultKind, seed: number, context: DrawContext) {
  const nodes = listDrawnNodes(kind, context);
  return getFaultType({ kind }).drawing.begin(new Random(seed).fork(kind), {
    ...context,
    kind,
    nodes,
  });
}

function aimFault(fault: FaultBody, target: Target): FaultBody {
  // Another shape might leave the target with a majority.
  if (fault.kind === 'partition' || fault.kind === 'hold') return { kind: fault.kind, target };
  const field = TARGET_FIELDS.find((name) => name in fault && Object(fault)[name] !== 'clients');
  return field === undefined ? fault : { ...fault, [field]: target };
}

export function drawMagnitude(random: Random, [least, most]: MagnitudeRange): number {
  return least * (most / least) ** (random.int(1000) / 1000);
}
