import { NS_PER_MS, NS_PER_S } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import { type FaultContext, FaultInForce, skipFault } from '../fault-in-force.ts';
import type { FaultRecord } from '../fault-record.ts';
import { chooseLinks } from '../faults/links/choice.ts';
import { type Fault, type FaultKind, getFaultType, getKind } from '../faults/list.ts';
import type { FaultScene } from '../targets/target.ts';
import type { FaultAction, HealAction } from './scenario.ts';

/**
 * A fault must last this long to have certainly had no effect. In a shorter time, even a link in
 * use may carry no message that could be counted.
 */
const CERTAIN_NS = NS_PER_S;

/** What the faults of one round need from their run. */
export interface RoundFaultsContext extends Omit<FaultContext, 'oldLeader'> {
  readonly startNs: number;
  /** Called with each background task. */
  readonly onBackground: (work: Promise<void>) => void;
}

/** The faults that the steps of one round inject and heal. */
export class RoundFaults {
  /**
   * The leader that the last fault hit or elected or, until then, the leader when the round began.
   */
  oldLeader: NodeId | null = null;
  /** The followers when the round began. */
  oldFollowers: readonly NodeId[] = [];
  readonly #context: RoundFaultsContext;
  /** An action that is repeated injects several faults. */
  readonly #injected = new Map<FaultAction, FaultInForce[]>();
  readonly #watches = new Map<FaultInForce, Promise<void>>();
  readonly #injecting = new Set<FaultAction>();
  readonly #overdue = new Set<FaultAction>();

  constructor(context: RoundFaultsContext) {
    this.#context = context;
  }

  /** Whether a fault is in force that lasts until the round ends. */
  get isAnyOpenEnded(): boolean {
    return this.#chosen(({ forMs }) => forMs === undefined).some(({ isOver }) => !isOver);
  }

  /** Whether all faults that have begun are healed and measured. */
  get areAllOver(): boolean {
    return (
      this.#injecting.size === 0 && this.#chosen(() => true).every(({ record }) => record !== null)
    );
  }

  /** The disruptions that are in force, or whose nodes have not been seen again. */
  get unmeasuredDisruptions(): readonly FaultInForce[] {
    const disruptions = this.#chosen(
      ({ fault }) => getFaultType(fault).drawing.schedule === 'disruptions',
    );
    return disruptions.filter(({ record }) => record === null);
  }

  /** Whether the store is working on a fault that its client defines. */
  get isInOwnFault(): boolean {
    return [...this.#injecting].some(({ fault }) => fault.kind === 'own');
  }

  /** Lets the fault of an action end as soon as its effect shows, even if it has not begun yet. */
  makeOverdue(action: FaultAction): void {
    this.#overdue.add(action);
  }

  /** Whether an overdue fault of this kind has begun, and is not yet measured. */
  isAnyOverdue(kind: FaultKind): boolean {
    const isMeant = (action: FaultAction) =>
      this.#overdue.has(action) && getKind(action.fault) === kind;
    return (
      [...this.#injecting].some(isMeant) ||
      this.#chosen(isMeant).some(({ record }) => record === null)
    );
  }

  /** Returns why the fault was not injected; null if it was. */
  async inject(action: FaultAction): Promise<string | null> {
    this.#injecting.add(action);
    const force = await FaultInForce.begin(this.#makeFault(action), this.#faultContext);
    this.#injecting.delete(action);
    if (force === null) return `'${getKind(action.fault)}' found no target`;
    this.oldLeader = force.leader ?? this.oldLeader;
    this.#injected.set(action, [...(this.#injected.get(action) ?? []), force]);
    const watch = force.watch(() => this.#overdue.has(action));
    this.#watches.set(force, watch);
    this.#context.onBackground(watch);
    return null;
  }

  skip(action: FaultAction, why: string): void {
    skipFault(this.#makeFault(action), why, this.#faultContext);
  }

  async heal({ what, links: choice }: HealAction): Promise<void> {
    const isMeant = ({ id, fault }: FaultAction) => [id, getKind(fault), 'all'].includes(what);
    // Heal at once, because the next steps of a scenario may depend on a few ms.
    if (choice === undefined) return await this.#healAll(isMeant, true);
    const { links } = chooseLinks(choice, await this.scene());
    await Promise.all(this.#chosen(isMeant).map((force) => force.healLinks(links)));
  }

  async healOpenEnded(): Promise<void> {
    await this.#healAll(({ forMs }) => forMs === undefined, false);
  }

  /** Heals the faults of these actions that have no length, and waits until all are measured. */
  async finish(actions: readonly FaultAction[]): Promise<void> {
    const listForces = (action: FaultAction) => this.#injected.get(action) ?? [];
    const open = new Set(actions.filter(({ forMs }) => forMs === undefined));
    if (open.size > 0) await this.#healAll((action) => open.has(action), true);
    await Promise.all(actions.flatMap(listForces).map((force) => this.#watches.get(force)));
  }

  async #healAll(mustHeal: (action: FaultAction) => boolean, isUrgent: boolean): Promise<void> {
    await Promise.all(this.#chosen(mustHeal).map((force) => force.heal(isUrgent)));
  }

  #chosen(isChosen: (action: FaultAction) => boolean): readonly FaultInForce[] {
    return [...this.#injected].flatMap(([action, forces]) => (isChosen(action) ? forces : []));
  }

  /**
   * Why a fault changed nothing, once its effect is measured. Null if it may have changed
   * something.
   */
  findFailure(action: FaultAction): string | null {
    const forces = this.#injected.get(action) ?? [];
    return forces.map(({ record }) => failureIn(record)).find((why) => why !== null) ?? null;
  }

  /** What the latest fault of an action has done; undefined if it has none. */
  describe(action: FaultAction): string | undefined {
    return this.#injected.get(action)?.at(-1)?.what;
  }

  /** As `FaultInForce.shortfall`, for the first of an action's faults that has a shortfall. */
  findShortfall(action: FaultAction): string | null {
    return this.#injected.get(action)?.find(({ shortfall }) => shortfall)?.shortfall ?? null;
  }

  /** The state of the cluster, from which the targets of steps are resolved. */
  async scene(): Promise<FaultScene> {
    const { cluster, nodeNames, roles, round } = this.#context;
    const snapshot = await ClusterSnapshot.of(cluster);
    const { nodes, otherServices } = cluster;
    const { oldLeader, oldFollowers } = this;
    return { nodes, nodeNames, otherServices, roles, snapshot, oldLeader, oldFollowers, round };
  }

  #makeFault(action: FaultAction): Fault {
    const { id, forMs, until, fault } = action;
    const { cluster, startNs, endNs, round } = this.#context;
    const nowNs = cluster.clock.nowNs();
    // Uses the end of the fault phase, because a round may take longer than planned.
    const leftMs = Math.max(1, (endNs - nowNs) / NS_PER_MS);
    const atMs = (nowNs - startNs) / NS_PER_MS;
    const earlier = this.#injected.get(action)?.length ?? 0;
    const name = `${id}${round === 1 ? '' : `.${round}`}${earlier === 0 ? '' : `-${earlier + 1}`}`;
    const span = forMs === undefined ? { forMs: leftMs, isOpenEnded: true } : { forMs };
    return { ...fault, id: name, atMs, ...span, ...(until && { until }) };
  }

  get #faultContext(): FaultContext {
    return { ...this.#context, oldLeader: this.oldLeader, oldFollowers: this.oldFollowers };
  }
}

/** The round in which the fault with this id was injected, from 1. */
export function readRound(id: string): number {
  return Number(/\.(\d+)(-\d+)?$/.exec(id)?.[1] ?? 1);
}

function failureIn(record: FaultRecord | null): string | null {
  // A scenario may ask for a change of members that cannot be committed.
  if (record === null || record.hadEffect === true || record.kind === 'membership') return null;
  const { kind, hadEffect, evidence, startNs, endNs } = record;
  const lastedNs = (endNs ?? 0) - (startNs ?? 0);
  // There is nothing to transfer if the node already leads.
  if (lastedNs === 0 && kind !== 'transfer') {
    return `'${kind}' ended as soon as it began. Add a 'wait' before it heals.`;
  }
  const isCertain = hadEffect === false && lastedNs >= CERTAIN_NS;
  const what = record.missedTakeover ? 'led to no new leader' : 'had no effect';
  return isCertain ? `'${kind}' ${what}: ${evidence}` : null;
}
