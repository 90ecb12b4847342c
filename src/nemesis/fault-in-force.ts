import { messageOf } from '../base/errors.ts';
import type { FaultTimes } from '../base/fault-times.ts';
import { OTHER_SERVICES } from '../base/network.ts';
import { hasClients, listReplicas } from '../base/roles.ts';
import { formatSeconds, NS_PER_MS } from '../base/time.ts';
import type { Link, NodeId } from '../contract/system.ts';
import type { Changes } from './changes/changes.ts';
import { ClusterSnapshot, leaderChanged } from './cluster-snapshot.ts';
import type { FaultRecord, NemesisNote } from './fault-record.ts';
import type { Effect, FaultSnapshots, Plan } from './faults/fault-type.ts';
import { type Fault, getFaultType, getKind } from './faults/list.ts';
import {
  findTarget,
  type ObservationContext,
  observeAfter,
  observeDuring,
} from './observe-fault.ts';
import { Reaction } from './reaction.ts';
import type { ClientControl } from './scenario/clients.ts';
import { isAimedAtLeader } from './targets/fault-aim.ts';
import { endpointNames, listStreams, streamName } from './targets/links.ts';
import type { StopSignal } from './wait.ts';

/** What all faults of a run share. */
export interface FaultContext extends ObservationContext, Pick<ClientControl, 'measureService'> {
  readonly changes: Changes;
  readonly electionTimeoutMs: number;
  /** As in `System`. */
  readonly hasOnlyDriver?: boolean | undefined;
  /** The start of the run, on the cluster's clock. Times in records are relative to it. */
  readonly runStartNs: number;
  /**
   * Called before a fault is injected. Injection may be slow, and the fault's first note follows
   * only when the fault is in force.
   */
  readonly onApply?: ((id: string, what: string) => void) | undefined;
  readonly note: (note: NemesisNote) => void;
  readonly record: (fault: FaultRecord) => void;
  /** Missing if the store is allowed to stand still. */
  readonly standstills?: StandstillGate | undefined;
}

/** No fault begins or heals while a standstill is prolonged. */
export interface StandstillGate {
  /** Resolves when the prolonged standstill is over. Null if there is none. */
  readonly current: Promise<void> | null;
  /** The total time by which finished standstills were prolonged. */
  readonly prolongedNs: number;
  /** Called before a fault heals. Prolongs a standstill if there is one, and returns `current`. */
  prolong(): Promise<void> | null;
  /** Waits until `dueNs`, plus however much `prolongedNs` has grown beyond `earlierNs`. */
  postpone(dueNs: number, earlierNs: number): Promise<void>;
}

/** Traffic and clocks are measured between two observations. */
const MIN_LOOKS = 2;

/** An injected fault. It ends after its duration, or when `heal` is called. */
export class FaultInForce {
  readonly #fault: Fault;
  readonly #plan: Plan;
  readonly #before: ClusterSnapshot;
  readonly #context: FaultContext;
  readonly #during: ClusterSnapshot[] = [];
  /** Whether some of the fault's links were healed before the others. */
  #isPartial = false;
  /**
   * Injection takes time, even seconds for a request to the store. Healing takes time too, because
   * a node restarts or links heal one after another.
   */
  readonly #times: Record<keyof FaultTimes, number | null>;
  #healing: Promise<void> | null = null;
  #record: FaultRecord | null = null;
  #shortfall: string | null = null;

  private constructor(fault: Fault, plan: Plan, before: ClusterSnapshot, context: FaultContext) {
    this.#fault = fault;
    this.#plan = plan;
    this.#before = before;
    this.#context = context;
    this.#times = { startNs: this.#nowNs(), inForceNs: null, healingNs: null, endNs: null };
  }

  /** Injects a fault now. Null if no node matched its target. */
  static async begin(fault: Fault, context: FaultContext): Promise<FaultInForce | null> {
    const scene = await findTarget(fault, context);
    const standstill = context.standstills?.current;
    if (standstill) return await standstill.then(() => FaultInForce.begin(fault, context));
    if (typeof scene === 'string') {
      skipFault(fault, scene, context);
      return null;
    }
    const plan = getFaultType(fault).plan(fault, scene, context.changes);
    const force = new FaultInForce(fault, plan, scene.snapshot, context);
    await force.#orHeal(() => force.#apply());
    return force;
  }

  /**
   * The leader that this fault hit, or the one that it elected. Null if it hit only other nodes.
   */
  get leader(): NodeId | null {
    const { nodes, elected } = this.#plan;
    const hit = this.#before.leader?.node;
    return elected ?? nodes.find((node) => node === hit) ?? null;
  }

  /** As in `FaultRecord`. */
  get what(): string {
    return this.#plan.what;
  }

  /** Null until the effect is measured. */
  get record(): FaultRecord | null {
    return this.#record;
  }

  /** A message if the fault's time ran out before the writes that `until` asks for, or null. */
  get shortfall(): string | null {
    return this.#shortfall;
  }

  /** Whether it has ended, or is being healed. */
  get isOver(): boolean {
    return this.#healing !== null;
  }

  /**
   * Observes the nodes until the fault is healed, then measures its effect.
   *
   * @param isOverdue whether the scenario has moved on, so that the fault ends as soon as its
   * effect shows
   */
  async watch(isOverdue: () => boolean = () => false): Promise<void> {
    const { cluster, stop } = this.#context;
    const hasEnded = this.#makeEndCheck(isOverdue);
    let isEnough = this.#plan.isInstant?.() === true;
    const isOver = () => this.isOver || isEnough;
    const over: StopSignal = {
      get stopped() {
        return stop.stopped || isOver();
      },
    };
    await this.#orHeal(() =>
      observeDuring(
        this.#fault,
        cluster.clock.nowNs(),
        { ...this.#context, stop: over },
        (seen) => {
          if (!this.isOver && !this.#isPartial) this.#during.push(seen);
          isEnough = hasEnded(seen);
        },
      ),
    );
    if (!isOver()) this.#shortfall = this.#describeShortfall();
    await this.heal(isEnough);
    const after = await observeAfter(this.#plan, this.#before, this.#context);
    const seen = { before: this.#before, during: this.#during, after };
    const lastedNs = (this.#times.healingNs ?? 0) - (this.#times.inForceNs ?? 0);
    this.#record = {
      ...measuredRecord(this.#fault, this.#plan, seen, lastedNs, this.#context),
      ...this.#times,
    };
    this.#context.record(this.#record);
  }

  /**
   * Ends the fault now. Does nothing if it has already ended.
   *
   * @param isUrgent skips the last observation if earlier ones are enough to measure the effect
   */
  heal(isUrgent = false): Promise<void> {
    this.#healing ??= this.#heal(isUrgent);
    return this.#healing;
  }

  /** Returns a check, called after each observation, of whether the fault may end early. */
  #makeEndCheck(isOverdue: () => boolean): (now: ClusterSnapshot) => boolean {
    const { cluster, measureService } = this.#context;
    const { until } = this.#fault;
    const plan = this.#plan;
    const startNs = cluster.clock.nowNs();
    const reaction = new Reaction(this.#before, plan.nodes, this.#context);
    const hasEffect = () =>
      this.#during.length >= MIN_LOOKS &&
      plan.effect({ before: this.#before, during: this.#during, after: null }).hadEffect === true;
    return (now) => {
      if (isOverdue()) return plan.isDone?.() ?? hasEffect();
      if (until === 'reaction') return plan.isDone?.() ?? reaction.hasShown(now);
      return until !== undefined && measureService(startNs).written >= until.writes;
    };
  }

  #describeShortfall(): string | null {
    const { measureService, runStartNs } = this.#context;
    const { until } = this.#fault;
    if (typeof until !== 'object') return null;
    const { written } = measureService(runStartNs + (this.#times.inForceNs ?? 0));
    if (written >= until.writes) return null;
    return `'${getKind(this.#fault)}' ended after ${written} of its ${until.writes} writes. Give it more time, or raise the clients' rate.`;
  }

  async #apply(): Promise<void> {
    const names = endpointNames(this.#plan.nodes, this.#context.nodeNames);
    this.#context.onApply?.(
      this.#fault.id,
      `injecting ${getKind(this.#fault)}${names && ` on ${names}`}`,
    );
    await this.#plan.apply();
    this.#noteDelay('begin');
    this.#times.inForceNs = this.#nowNs();
    this.#context.note(toNote('start', this.#fault, this.#plan));
    this.#recordTimes();
  }

  /**
   * An election takes two round trips. A delay that leaves no time for them effectively isolates a
   * node, so the node may give up and exit.
   */
  #noteDelay(change: 'begin' | 'end'): void {
    const { cluster, electionTimeoutMs } = this.#context;
    const { nodes, delayMs = 0 } = this.#plan;
    if (4 * delayMs <= electionTimeoutMs) return;
    for (const node of nodes) cluster.delays?.[change](node, `delay ${this.#fault.id}`);
  }

  #recordTimes(): void {
    this.#context.record({ ...unmeasuredRecord(this.#fault, this.#plan), ...this.#times });
  }

  /**
   * Records the time before healing starts, so that a run that is killed during healing does not
   * claim that the fault was still in force.
   */
  #beginHealing(): void {
    if (this.#times.healingNs !== null) return;
    this.#times.healingNs = this.#nowNs();
    this.#recordTimes();
  }

  /** Heals only these links. The fault ends with its last link. */
  async healLinks(links: readonly Link[]): Promise<void> {
    const standstill = this.#context.standstills?.prolong();
    if (standstill) await standstill;
    const { id } = this.#fault;
    const held = this.#context.changes.links.listStreams(id);
    const names = new Set(listStreams(links).map(streamName));
    const left = held.filter((stream) => !names.has(streamName(stream)));
    if (left.length === held.length) return;
    if (left.length === 0) return await this.heal(true);
    await this.#observeLast(true);
    this.#isPartial = true;
    this.#beginHealing();
    await this.#context.changes.links.endOn(id, links);
  }

  async #heal(isUrgent: boolean): Promise<void> {
    const standstill = this.#context.standstills?.prolong();
    if (standstill) await this.#orHeal(() => standstill);
    // Observe again after a standstill, because the nodes may have elected a leader meanwhile.
    await this.#observeLast(isUrgent && !standstill);
    this.#beginHealing();
    await this.#plan.heal();
    this.#noteDelay('end');
    this.#times.endNs = this.#nowNs();
    this.#recordTimes();
    this.#context.note(toNote('end', this.#fault, this.#plan));
  }

  /**
   * Takes a final observation, unless some links are already healed: the nodes would then show
   * nothing certain about the fault.
   */
  async #observeLast(isUrgent: boolean): Promise<void> {
    if (this.#isPartial || (isUrgent && this.#hasSeenEnough())) return;
    await this.#orHeal(async () => {
      this.#during.push(await ClusterSnapshot.of(this.#context.cluster, true));
    });
  }

  /**
   * Observations become rarer as a fault lasts, so a required election may have happened since the
   * last observation.
   */
  #hasSeenEnough(): boolean {
    const lastedNs = this.#nowNs() - (this.#times.inForceNs ?? 0);
    const lacksElection =
      leaderChanged(this.#before, this.#during) === false &&
      needsElection(this.#plan, this.#before, lastedNs, this.#context);
    return this.#during.length >= MIN_LOOKS && !lacksElection;
  }

  /** If the harness fails, heals the fault anyway. The first error is the one to report. */
  async #orHeal(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      const evidence = `not measured: ${messageOf(error)}`;
      this.#times.healingNs ??= this.#nowNs();
      const times = { ...this.#times, endNs: this.#nowNs(), evidence };
      this.#context.record({ ...unmeasuredRecord(this.#fault, this.#plan), ...times });
      await this.#plan.heal().catch(() => undefined);
      throw error;
    }
  }

  #nowNs(): number {
    return this.#context.cluster.clock.nowNs() - this.#context.runStartNs;
  }
}

/** Records a fault that is not injected. */
export function skipFault(fault: Fault, why: string, context: FaultContext): void {
  context.note({
    f: getKind(fault),
    value: { id: fault.id, phase: 'skipped', what: why, nodes: [] },
  });
  context.record(skippedRecord(fault, why));
}

/** The event for the start or the end of a fault. */
function toNote(phase: 'start' | 'end', fault: Fault, plan: Plan): NemesisNote {
  const { what, nodes } = plan;
  const links = plan.links
    ?.filter(({ from, to }) => from !== OTHER_SERVICES && to !== OTHER_SERVICES)
    .map(({ from, to, carries }) => ({ from, to, carries }));
  const value = { id: fault.id, phase, what, nodes, ...(links !== undefined && { links }) };
  return { f: getKind(fault), value };
}

/** What is known about an injected fault before its effect is measured. */
function unmeasuredRecord(fault: Fault, plan: Plan): FaultRecord {
  return {
    id: fault.id,
    kind: getKind(fault),
    state: 'done',
    what: plan.what,
    nodes: plan.nodes,
    ...(plan.withoutMajority?.length && { withoutMajority: plan.withoutMajority }),
    ...(plan.cutClients && { cutClients: plan.cutClients }),
    ...(plan.strikes?.length && { strikes: [...plan.strikes] }),
    ...(plan.point && { point: plan.point }),
    ...(plan.clockRate && { clockRate: plan.clockRate }),
    ...(plan.damage && { damage: plan.damage }),
    ...(plan.releases?.length && { releases: [...plan.releases] }),
    ...(plan.isUnfinished && { isUnfinished: true }),
    aimedAtLeader: isAimedAtLeader(fault),
    leaderChangeRequired: false,
    startNs: null,
    inForceNs: null,
    healingNs: null,
    endNs: null,
    hadEffect: null,
    evidence: 'not measured: the run ended first',
    leaderChanged: null,
  };
}

function measuredRecord(
  fault: Fault,
  plan: Plan,
  seen: FaultSnapshots,
  lastedNs: number,
  context: FaultContext,
): FaultRecord {
  const { cluster, roles, nodeNames, hasOnlyDriver } = context;
  const changed = leaderChanged(seen.before, seen.during);
  const replicas = listReplicas({ roles }, cluster.nodes);
  const required = needsElection(plan, seen.before, lastedNs, context);
  const { hadEffect, evidence, hasLeaked } = plan.effect(seen);
  const isUnused = (node: NodeId) =>
    replicas.includes(node) && hasClients({ roles }, node) && wasNeverAsked(node, seen);
  const unused =
    hasOnlyDriver && plan.nodes.length > 0 && plan.nodes.every(isUnused)
      ? `; it may have hit no data in use, because the driver had sent nothing to ${endpointNames(plan.nodes, nodeNames)}`
      : '';
  const effect = { hadEffect, evidence: evidence + unused };
  const isMissed = required && changed === false;
  const silent = replicas.filter((node) =>
    seen.during.some((snapshot) => snapshot.status(node) === null),
  );
  const couldElect = canElect(seen.before, replicas, [...plan.nodes, ...silent]);
  return {
    ...unmeasuredRecord(fault, plan),
    leaderChangeRequired: required,
    ...(hasLeaked && { hasLeaked }),
    ...(isMissed ? withoutElection(effect, lastedNs) : effect),
    ...(isMissed && couldElect && effect.hadEffect === true && { missedTakeover: true }),
    leaderChanged: changed,
  };
}

/** Whether a fault of this duration counts only if another node has become the leader. */
function needsElection(
  plan: Plan,
  before: ClusterSnapshot,
  lastedNs: number,
  { cluster, changes, roles, electionTimeoutMs }: FaultContext,
): boolean {
  const longestElectionNs = 2 * electionTimeoutMs * NS_PER_MS;
  return (
    plan.unseatsLeader &&
    // With shards, we do not know which nodes could take over.
    !before.hasShards &&
    // During a replacement, we do not know which nodes vote.
    !changes.maintenance.hasReplacedSince(before.atNs) &&
    canElect(before, listReplicas({ roles }, cluster.nodes), plan.nodes) &&
    lastedNs >= 3 * longestElectionNs
  );
}

/**
 * Whether clients never sent the node a request. Followers are excluded, because they get their
 * data from the leader.
 */
function wasNeverAsked(node: NodeId, { before, during }: FaultSnapshots): boolean {
  const offered = (during.at(-1) ?? before).observation(node)?.offeredByClients ?? {};
  return (
    before.status(node)?.role !== 'follower' && Object.values(offered).every((count) => count === 0)
  );
}

/**
 * Whether the nodes that were not hit are still a majority. During a membership change, that means
 * a majority of both the old and the new voters.
 */
function canElect(
  { leader }: ClusterSnapshot,
  nodes: readonly NodeId[],
  hit: readonly NodeId[],
): boolean {
  const { voters, outgoing } = leader?.configuration ?? { voters: nodes, outgoing: [] };
  return [voters, outgoing].every((half) => {
    const left = half.filter((node) => !hit.includes(node));
    return half.length === 0 || 2 * left.length > half.length;
  });
}

function withoutElection({ evidence }: Effect, lastedNs: number): Effect {
  const lasted = formatSeconds(lastedNs, 1);
  return {
    hadEffect: false,
    evidence: `${evidence}; not counted, because no other node was seen to take over within ${lasted}`,
  };
}

function skippedRecord(fault: Fault, why: string): FaultRecord {
  return {
    id: fault.id,
    kind: getKind(fault),
    state: 'skipped',
    what: `skipped: ${why}`,
    nodes: [],
    aimedAtLeader: isAimedAtLeader(fault),
    leaderChangeRequired: false,
    startNs: null,
    inForceNs: null,
    healingNs: null,
    endNs: null,
    hadEffect: false,
    evidence: why,
    leaderChanged: false,
  };
}
