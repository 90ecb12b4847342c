import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { StandstillGate } from '../fault-in-force.ts';
import {
  findPatienceNs,
  type MajorityContext,
  type MajorityRecord,
  watchMajority,
} from '../majorities.ts';
import type { ClientOrders } from '../scenario/clients.ts';
import type { RoundContext } from '../scenario/round.ts';
import { between, listStreams } from '../targets/links.ts';
import { sleepUntil } from '../wait.ts';
import { HealthyMajority } from './healthy-majority.ts';

/** Enough for two of the longest elections. Faults that must unseat a leader last for three. */
const STANDSTILL = { elections: 4, minMs: 1000 };
/** One unanswered write is not enough: it may have been lost with a node, or only just begun. */
const MIN_WRITES = 2;

/** A healthy majority had accepted no writes for a while when a fault was healed. @internal */
export interface StandstillRecord {
  readonly nodes: readonly NodeId[];
  /** The time in which clients could write to that majority, on the run's clock. */
  readonly fromNs: number;
  readonly toNs: number;
  /** Whether the store shows who leads, and none of these nodes did. */
  readonly isLeaderless: boolean;
}

/** What `Standstills` needs from the run. */
export interface StandstillRun {
  /** Whether a lasting standstill is an outage. Otherwise it can only raise a doubt. */
  readonly mayBeOutage: boolean;
  /**
   * If `mayBeOutage` is false, faults stay in force until a leaderless majority has answered no
   * write for this long. With 0, they are not prolonged.
   */
  readonly doubtMs: number;
  recordStandstill(standstill: StandstillRecord): void;
  /** The election timeout by which faults are timed. */
  readonly failoverMs: number;
  /** Keeps the fault phase from ending until `watch` has finished. */
  allowOvertime(watch: () => Promise<void>): Promise<void>;
  /** Must stop the faults. */
  endFaults(): void;
  record(majority: MajorityRecord): void;
}

/** Returns a context whose faults are prolonged during a standstill. See `Standstills`. */
export function withStandstills(context: MajorityContext, run: StandstillRun): RoundContext {
  const standstills = new Standstills(context, run);
  return { ...context, ...standstills.hooks, standstills };
}

/**
 * Keeps all faults as they are if a healthy majority is accepting no writes when a fault is due to
 * heal. Healing would hide an outage that lasts until a certain node returns. Unless the store
 * stands still, this class neither waits nor observes a node, so other runs are unaffected.
 */
class Standstills implements StandstillGate {
  current: Promise<void> | null = null;
  prolongedNs = 0;
  readonly #context: MajorityContext;
  readonly #run: StandstillRun;
  readonly #health: HealthyMajority;
  #orders: ClientOrders = {};
  /** The healthy majority to which clients may write, and since when. */
  #majority: { readonly nodes: readonly NodeId[]; readonly sinceNs: number } | null = null;
  /** Set once a standstill has used up the full wait, because the next one would take as long. */
  #hasGivenUp = false;

  constructor(context: MajorityContext, run: StandstillRun) {
    this.#context = context;
    this.#run = run;
    this.#health = new HealthyMajority(context.cluster.nodes, context, context.changes);
  }

  /** Wrappers of the context's callbacks, through which this class tracks faults and clients. */
  get hooks(): Pick<RoundContext, 'onApply' | 'record' | 'steerClients'> {
    const { onApply, record, steerClients } = this.#context;
    return {
      onApply: (id, what) => {
        this.#health.noteInjection(id);
        onApply?.(id, what);
      },
      record: (fault) => {
        this.#health.note(fault);
        this.#update();
        record(fault);
      },
      steerClients: (orders) => {
        this.#orders = orders;
        this.#update();
        if (this.current === null) steerClients(orders);
      },
    };
  }

  prolong(): Promise<void> | null {
    if (this.current !== null) return this.current;
    const nodes = this.#findStuckMajority();
    if (nodes === null) return null;
    const { cluster, steerClients } = this.#context;
    const startNs = cluster.clock.nowNs();
    this.current = this.#watch(nodes).finally(() => {
      this.current = null;
      this.prolongedNs += cluster.clock.nowNs() - startNs;
      steerClients(this.#orders);
    });
    return this.current;
  }

  async postpone(dueNs: number, earlierNs: number): Promise<void> {
    const { cluster, endNs, stop } = this.#context;
    const findDueNs = () => Math.min(endNs, dueNs + this.prolongedNs - earlierNs);
    while (!stop.stopped && (this.current !== null || cluster.clock.nowNs() < findDueNs()))
      await (this.current ?? sleepUntil(cluster.clock, findDueNs(), stop));
  }

  #update(): void {
    const nodes = this.#health.find();
    // Clients that a scenario keeps from the majority cannot tell whether it serves.
    const { rate, readers = 0, nodes: asked = nodes } = this.#orders;
    const mayWrite =
      rate !== 0 &&
      readers < 100 &&
      listNodesWithClients(this.#context, nodes ?? []).every((node) => asked?.includes(node));
    if (nodes === null || !mayWrite) this.#majority = null;
    else if (!isSame(nodes, this.#majority?.nodes))
      this.#majority = { nodes, sinceNs: this.#context.cluster.clock.nowNs() };
  }

  #findStuckMajority(): readonly NodeId[] | null {
    const { cluster, stop, measureService } = this.#context;
    this.#update();
    if (this.#majority === null || this.#hasGivenUp || stop.stopped) return null;
    const { nodes, sinceNs } = this.#majority;
    const lengthMs = Math.max(STANDSTILL.minMs, STANDSTILL.elections * this.#run.failoverMs);
    const startNs = cluster.clock.nowNs() - lengthMs * NS_PER_MS;
    if (startNs < sinceNs) return null;
    const { answered, unanswered, pending = 0 } = measureService(startNs);
    return answered === 0 && unanswered + pending >= MIN_WRITES ? nodes : null;
  }

  async #watch(nodes: readonly NodeId[]): Promise<void> {
    const { cluster, stop, catchUps } = this.#context;
    const sinceNs = this.#majority?.sinceNs ?? Infinity;
    const before = await ClusterSnapshot.of(cluster);
    if (!this.#isSettled(nodes, before)) return;
    if (!this.#run.mayBeOutage)
      return await this.#run.allowOvertime(() => this.#raiseDoubt(nodes, sinceNs, before));
    await this.#run.allowOvertime(async () => {
      const result = await watchMajority(nodes, 1, this.#context);
      catchUps?.end();
      if (stop.stopped) return;
      const isInDoubt = result.hasServed === false && !(await this.#hasLasted(nodes, before));
      const hasServed = isInDoubt ? null : result.hasServed;
      this.#run.record({ ...result, hasServed });
      this.#hasGivenUp = hasServed !== true;
      // Later faults are timed for a fast clock, but the wait has switched to normal speed.
      const { fastClock, speed = 1 } = cluster;
      const isSlowed = fastClock && result.lastedNs >= findPatienceNs(this.#context) / speed;
      if (hasServed === false || isSlowed) this.#run.endFaults();
    });
  }

  /** Records a standstill that lasts longer than a failover should, for the verdict to assess. */
  async #raiseDoubt(
    nodes: readonly NodeId[],
    sinceNs: number,
    before: ClusterSnapshot,
  ): Promise<void> {
    const { cluster, stop, measureService, runStartNs } = this.#context;
    const { clock } = cluster;
    const startNs = clock.nowNs();
    const hasServed = (fromNs = startNs) => measureService(fromNs).answered > 0;
    const isLeaderless = ({ knowsRoles, leaders }: ClusterSnapshot) =>
      knowsRoles && !leaders.some(({ node }) => nodes.includes(node));
    const { doubtMs } = this.#run;
    const isOld = (fromNs = clock.nowNs() - doubtMs * NS_PER_MS) =>
      fromNs >= sinceNs && !hasServed(fromNs);
    if (isLeaderless(before))
      await poll(() => stop.stopped || hasServed() || isOld(), { time: clock, limitMs: doubtMs });
    if (hasServed() || !(await this.#hasLasted(nodes, before))) return;
    const now = await ClusterSnapshot.of(cluster);
    this.#run.recordStandstill({
      nodes,
      fromNs: sinceNs - runStartNs,
      toNs: clock.nowNs() - runStartNs,
      isLeaderless: isLeaderless(now),
    });
  }

  /** Whether each node has finished its start, and no earlier fault still delays their messages. */
  #isSettled(nodes: readonly NodeId[], snapshot: ClusterSnapshot): boolean {
    const { cluster, changes, runStartNs, measureService } = this.#context;
    const hasStarted = (node: NodeId) => {
      const status = snapshot.status(node);
      if (status === null || status.role === 'unknown') return false;
      const restartNs = this.#health.getRestartNs(node);
      if (status.role !== undefined || restartNs === undefined) return true;
      // If a node reports no role, its status shows only that its port is open.
      return measureService(runStartNs + restartNs).servers.includes(node);
    };
    const streams = listStreams(between(nodes.map((node) => [node])));
    return (
      !cluster.hasFailingStarts &&
      !snapshot.hasShards &&
      nodes.every(hasStarted) &&
      changes.links.listHeld(streams).length === 0 &&
      changes.links.quietFromNs(streams) <= cluster.clock.nowNs()
    );
  }

  /**
   * Whether the same majority is still healthy, without restarts. A fault may already have been
   * healing, or a node may have exited meanwhile.
   */
  async #hasLasted(nodes: readonly NodeId[], before: ClusterSnapshot): Promise<boolean> {
    const after = await ClusterSnapshot.of(this.#context.cluster);
    return (
      isSame(nodes, this.#health.find()) &&
      nodes.every((node) => after.status(node)?.incarnation === before.status(node)?.incarnation)
    );
  }
}

function isSame(nodes: readonly NodeId[], others: readonly NodeId[] | null | undefined): boolean {
  return nodes.join() === others?.join();
}
