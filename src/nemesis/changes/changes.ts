import { Random } from '../../base/random.ts';
import { hasDisk, listReplicas, type WithRoles } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { CanDisturbDisks } from '../../contract/cluster/disks.ts';
import type { CanAmbushNodes } from '../../contract/cluster/processes.ts';
import type { OwnFaults } from '../../contract/own-faults.ts';
import type { Cluster, DiskProblem, NodeId, Skew } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import { NO_SERVICE } from '../scenario/clients.ts';
import { type DamageContext, Damages } from './damages.ts';
import { LinkChanges } from './link-changes.ts';
import { Maintenance, type MaintenanceRun } from './maintenance.ts';
import { MemberOperator } from './member-operator.ts';
import { Operator, type OrderDeadline } from './operator.ts';
import { Overlaps } from './overlaps.ts';
import { type AmbushGround, type AmbushOrders, PointAmbush } from './point-ambush.ts';
import type { TrapOrders } from './point-trap.ts';
import { PointTrap, TRAP_ELECTIONS } from './point-trap.ts';

/** The method of a cluster that kills a node. */
export type Kill = 'crash' | 'powerCut' | 'tornPowerCut';

const NO_DEADLINE: OrderDeadline = { endNs: Number.POSITIVE_INFINITY, stop: { stopped: false } };
/** For callers that only cut links or stop nodes. Those changes read none of these values. */
const NO_RUN = {
  seed: 0,
  runStartNs: 0,
  electionTimeoutMs: 0,
  values: [],
  measureService: () => NO_SERVICE,
};

/**
 * Applies and undoes what faults do to a cluster. If two faults do the same thing to a node, the
 * change lasts until both are over. Changes to the same node, to the same clock and to the links
 * run in the order of the calls, so the start of one fault cannot race with the end of another.
 * Changes to different nodes do not wait for each other.
 */
export class Changes {
  readonly operator: Operator;
  readonly roster: MemberOperator;
  readonly links: LinkChanges;
  readonly disks: DiskChanges;
  readonly ambushes: Ambushes;
  readonly damages: Damages;
  readonly maintenance: Maintenance;
  readonly #cluster: Cluster;
  readonly #system: WithRoles;
  readonly #deadline: OrderDeadline;
  readonly #ambushGround: AmbushGround;
  /** How often a disk has stalled at each point. */
  readonly #stalls = new Map<string, number>();
  readonly #down = new Overlaps<NodeId, Kill | 'shutDown'>(String);
  readonly #stops: { readonly nodes: readonly NodeId[]; readonly atNs: number }[] = [];
  /** For each node, the generator of the seeds for its torn power cuts. */
  readonly #tears: ReadonlyMap<NodeId, Random>;
  /** For each node, the number of its restarts that have not returned yet. */
  readonly #restarts = new Map<NodeId, number>();
  readonly #paused = new Overlaps<NodeId, 'pause'>(String);
  /** The latest skew of a node counts. */
  readonly #skews = new Overlaps<NodeId, Skew>(String);
  /** The last change in each queue, keyed by what the queue changes: `life 3`, `clock 3`. */
  readonly #queues = new Map<string, Promise<void>>();

  /** @param deadline how long an operator may give orders. Default: no limit */
  constructor(
    cluster: Cluster,
    deadline: OrderDeadline = NO_DEADLINE,
    system: WithRoles = {},
    run: Omit<DamageContext, 'stop'> & MaintenanceRun = NO_RUN,
  ) {
    this.#cluster = cluster;
    this.#system = system;
    this.#deadline = deadline;
    this.operator = new Operator(cluster, deadline);
    this.roster = new MemberOperator({ nodes: listReplicas(system, cluster.nodes) }, this.operator);
    this.links = new LinkChanges(cluster);
    this.disks = new DiskChanges(cluster);
    this.ambushes = new Ambushes(cluster);
    this.damages = new Damages(cluster, { ...run, stop: deadline.stop });
    this.maintenance = new Maintenance({
      ...run,
      ...deadline,
      cluster,
      isBusy: (node) =>
        this.isDown(node) || this.#paused.isAffected(node) || this.isRestarting(node),
      whileDown: (...args) => this.#whileDown(...args),
    });
    this.#tears = new Map(
      cluster.nodes.map((node) => [node, new Random(run.seed).fork(`tears of ${node}`)]),
    );
    this.#ambushGround = {
      cluster,
      random: new Random(run.seed).fork('crash points'),
      electionTimeoutMs: run.electionTimeoutMs,
      runStartNs: run.runStartNs,
      catches: new Map(),
      recoveryPoints: new Map(),
      taken: new Set(),
      isStopped: (node) => this.#down.isAffected(node) || this.#paused.isAffected(node),
      kill: ({ id, how, torn }, nodes) =>
        this.#killAtOnce(id, nodes, how === 'crash' ? how : this.choosePowerCut(torn)),
      bringUp: (fault) => this.bringUp(fault),
    };
  }

  get ownFaults(): OwnFaults | undefined {
    return this.#cluster.ownFaults;
  }

  get mayExceedDelays(): boolean {
    return this.#cluster.mayExceedDelays === true;
  }

  get hasCrashPoints(): boolean {
    return this.#cluster.nodes.every((node) => this.#cluster.getCrashPoints?.(node));
  }

  /** The simulator has only one kind of power cut, which tears files by itself. */
  choosePowerCut(isTorn = false): Kill {
    return isTorn && this.#cluster.tornPowerCut ? 'tornPowerCut' : 'powerCut';
  }

  /** Requires a cluster with crash points. */
  makePointAmbush(orders: AmbushOrders): PointAmbush {
    return new PointAmbush(orders, this.#ambushGround);
  }

  /**
   * Creates a trap for a stalled disk. The trap gives up one election timeout after it starts to
   * accept every point, but not before `patienceMs`.
   */
  makePointTrap(orders: TrapOrders, patienceMs: number): PointTrap {
    const { clock } = this.#cluster;
    const { stop, endNs } = this.#deadline;
    const ground = { ...this.#ambushGround, catches: this.#stalls };
    const limitNs =
      Math.max(patienceMs, (TRAP_ELECTIONS + 1) * ground.electionTimeoutMs) * NS_PER_MS;
    const untilNs = Math.min(endNs, clock.nowNs() + limitNs);
    return new PointTrap(orders, ground, () => stop.stopped || clock.nowNs() >= untilNs);
  }

  /** Unlike `takeDown`, it does not wait for a restart, which may be held at a crash point. */
  async #killAtOnce(
    fault: string,
    nodes: readonly NodeId[],
    how: Kill,
  ): Promise<readonly TornFile[]> {
    const running = this.#beginDown(fault, nodes, how);
    return (await Promise.all(running.map((node) => this.#kill(node, how)))).flatMap(
      (torn) => torn ?? [],
    );
  }

  #kill(node: NodeId, how: Kill) {
    if (!hasDisk(this.#system, node)) return this.#cluster.crash(node);
    if (how !== 'tornPowerCut') return this.#cluster[how]?.(node);
    return this.#cluster.tornPowerCut?.(node, this.#tears.get(node)?.int(2 ** 31) ?? 0);
  }

  /**
   * Takes nodes down. Nodes that are already down stay down, and those without a disk just crash.
   */
  async takeDown(
    fault: string,
    nodes: readonly NodeId[],
    how: Kill,
    onTorn?: (files: readonly TornFile[]) => void,
  ): Promise<void> {
    const running = this.#beginDown(fault, nodes, how);
    // A restart that is held at a crash point cannot finish before the kill, so do not wait for it.
    for (const node of running) {
      if (this.isRestarting(node) && this.#cluster.getCrashPoints?.(node)?.held)
        this.#queues.delete(`life ${node}`);
    }
    await this.#each('life', nodes, async (node) => {
      const files = running.includes(node) && (await this.#kill(node, how));
      if (files) onTorn?.(files);
    });
  }

  async bringUp(fault: string): Promise<void> {
    const freed = this.#down.free(fault);
    const count = (node: NodeId, change: number) =>
      this.#restarts.set(node, (this.#restarts.get(node) ?? 0) + change);
    for (const node of freed) count(node, 1);
    await this.#each('life', freed, (node) =>
      this.#cluster.restart(node).finally(() => count(node, -1)),
    );
  }

  /** Shuts a node down and starts it again. Null if another fault has stopped or paused it. */
  async restartInOrder(fault: string, node: NodeId): Promise<'exited' | 'killed' | null> {
    if (this.#down.isAffected(node) || this.#paused.isAffected(node)) return null;
    this.#beginDown(fault, [node], 'shutDown');
    let end: 'exited' | 'killed' | undefined;
    await this.#each('life', [node], async () => {
      end = await this.#cluster.shutDown?.(node);
    });
    await this.bringUp(fault);
    return end ?? null;
  }

  /** Stops a node, and keeps all faults from starting it until `work` is done. */
  async #whileDown<T>(
    fault: string,
    node: NodeId,
    how: 'crash' | 'shutDown',
    work: () => Promise<T>,
  ): Promise<T> {
    this.#beginDown(fault, [node], how);
    await this.#each('life', [node], async () => {
      await this.#cluster[how]?.(node);
    });
    const result = await work();
    await this.bringUp(fault);
    return result;
  }

  /** Whether the node answers, and there is still time for faults. */
  async mayGoOnAfter(node: NodeId): Promise<boolean> {
    const { stop, endNs } = this.#deadline;
    if (stop.stopped || this.#cluster.clock.nowNs() >= endNs) return false;
    return (await ClusterSnapshot.of(this.#cluster)).status(node) !== null;
  }

  /** Starts nodes that stopped by themselves, except those that a fault keeps down. */
  async startStopped(nodes: readonly NodeId[]): Promise<void> {
    await this.#each('life', nodes, async (node) => {
      if (!this.#down.isAffected(node)) await this.#cluster.restart(node);
    });
  }

  #beginDown(fault: string, nodes: readonly NodeId[], how: Kill | 'shutDown'): readonly NodeId[] {
    this.#stops.push({ nodes, atNs: this.#cluster.clock.nowNs() });
    return this.#down.begin(fault, nodes, how);
  }

  /**
   * Returns a function that gives the first time from now on at which a fault stopped a node:
   * `Infinity` if no fault has, and `-Infinity` if the node is already down.
   */
  watchStops(): (node: NodeId) => number {
    const down = this.#cluster.nodes.filter((node) => this.isDown(node));
    const known = this.#stops.length;
    return (node) => {
      if (down.includes(node)) return -Infinity;
      return this.#stops.slice(known).find(({ nodes }) => nodes.includes(node))?.atNs ?? Infinity;
    };
  }

  isDown(node: NodeId): boolean {
    return this.#down.isAffected(node);
  }

  /** A restart can take minutes, for example if a pod has to be replaced. */
  isRestarting(node: NodeId): boolean {
    return (this.#restarts.get(node) ?? 0) > 0;
  }

  async pause(fault: string, nodes: readonly NodeId[]): Promise<void> {
    const running = this.#paused.begin(fault, nodes, 'pause');
    await this.#each('life', nodes, async (node) => {
      if (running.includes(node)) await this.#cluster.pause(node);
    });
  }

  async resume(fault: string): Promise<void> {
    const freed = this.#paused.free(fault);
    await this.#each('life', freed, (node) => this.#cluster.resume(node));
  }

  async skew(fault: string, nodes: readonly NodeId[], skew: Skew): Promise<void> {
    this.#skews.begin(fault, nodes, skew);
    await this.#each('clock', nodes, async (node) => await this.#cluster.skew?.(node, skew));
  }

  /**
   * Ends the skews of `fault`. Each clock returns to the skew of another fault in force, or to
   * normal.
   */
  async unskew(fault: string): Promise<void> {
    await Promise.all(
      this.#skews.end(fault).map(({ item: node, effect, left }) => {
        const skew = left.at(-1) ?? undoSkew(effect);
        return this.#inTurn(`clock ${node}`, async () => await this.#cluster.skew?.(node, skew));
      }),
    );
  }

  async #each(
    what: 'life' | 'clock',
    nodes: readonly NodeId[],
    order: (node: NodeId) => Promise<void>,
  ): Promise<void> {
    await Promise.all(nodes.map((node) => this.#inTurn(`${what} ${node}`, () => order(node))));
  }

  #inTurn(queue: string, order: () => Promise<void>): Promise<void> {
    const done = (this.#queues.get(queue) ?? Promise.resolve()).then(order);
    // `done` rejects for the caller. The queue itself must go on after a failure.
    this.#queues.set(
      queue,
      done.catch(() => undefined),
    );
    return done;
  }
}

/** The skew that undoes this one. */
function undoSkew(skew: Skew): Skew {
  return skew.rate === undefined ? { offsetMs: 0 } : { rate: 1 };
}

/** What faults do to disks. Several faults can affect the same disk in different ways. */
class DiskChanges {
  readonly #cluster: CanDisturbDisks;
  readonly #problems = new Overlaps<NodeId, DiskProblem>(String);

  constructor(cluster: CanDisturbDisks) {
    this.#cluster = cluster;
  }

  async apply(fault: string, nodes: readonly NodeId[], problem: DiskProblem): Promise<void> {
    this.#problems.begin(fault, nodes, problem);
    await this.#update(nodes);
  }

  async end(fault: string): Promise<void> {
    await this.#update(this.#problems.end(fault).map(({ item }) => item));
  }

  async #update(nodes: readonly NodeId[]): Promise<void> {
    await Promise.all(
      nodes.map((node) =>
        this.#cluster.setDiskProblem?.(node, Object.assign({}, ...this.#problems.effectsOn(node))),
      ),
    );
  }
}

/**
 * The ambushes of several faults. A cluster supports only one at a time, so their union is set
 * again whenever a fault begins or ends.
 */
class Ambushes {
  readonly #cluster: CanAmbushNodes;
  /** The nodes that each fault is aimed at, and those that were hit. */
  readonly #byFault = new Map<
    string,
    { readonly nodes: readonly NodeId[]; readonly hit: Set<NodeId> }
  >();

  constructor(cluster: CanAmbushNodes) {
    this.#cluster = cluster;
  }

  async begin(fault: string, nodes: readonly NodeId[]): Promise<void> {
    await this.#interrupt();
    this.#byFault.set(fault, { nodes, hit: new Set() });
    await this.#arm();
  }

  /** Returns the nodes that were killed. */
  async end(fault: string): Promise<readonly NodeId[]> {
    await this.#interrupt();
    const hit = this.#byFault.get(fault)?.hit ?? [];
    this.#byFault.delete(fault);
    await this.#arm();
    return [...hit];
  }

  async #interrupt(): Promise<void> {
    if (this.#byFault.size === 0) return;
    for (const node of (await this.#cluster.endAmbush?.()) ?? []) {
      for (const { nodes, hit } of this.#byFault.values()) if (nodes.includes(node)) hit.add(node);
    }
  }

  async #arm(): Promise<void> {
    const nodes = new Set([...this.#byFault.values()].flatMap((each) => each.nodes));
    if (nodes.size > 0) await this.#cluster.ambush?.([...nodes]);
  }
}
