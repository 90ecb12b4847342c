import { NS_PER_MS } from '../../base/time.ts';
import { beginWait, poll } from '../../base/waits.ts';
import { NODE_CHANGE_PATIENCE_MS, type Replacement } from '../../contract/replacement.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import type { ReleaseChange } from '../../contract/upgrade.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { StopSignal } from '../wait.ts';
import type { OrderDeadline } from './operator.ts';

const POLL_MS = 100;

/** What replacements and upgrades need to know about their run. */
export interface MaintenanceRun {
  readonly runStartNs: number;
  /** The releases of the run's upgrade, if it has one. */
  readonly releases?: readonly string[] | undefined;
  /**
   * Whether a node serves clients again, as far as a run can tell. Default: its status is enough
   */
  readonly isServing?: ((node: NodeId, sinceNs: number) => Promise<boolean>) | undefined;
  /**
   * Set when no final reads will follow. Until then, an unfinished replacement continues. Default:
   * the faults' stop signal
   */
  readonly abort?: StopSignal | undefined;
}

/** What `Maintenance` needs in order to share the nodes with other faults. */
interface MaintenanceGround extends MaintenanceRun, OrderDeadline {
  readonly cluster: Cluster;
  /** Whether another fault keeps the node down or paused, or is starting it. */
  isBusy(node: NodeId): boolean;
  whileDown<T>(
    fault: string,
    node: NodeId,
    how: 'crash' | 'shutDown',
    work: () => Promise<T>,
  ): Promise<T>;
}

/**
 * Replaces and upgrades nodes like a careful operator: one at a time, and stopping if a node does
 * not come back. So at most one copy of the data is ever missing. Other faults do not wait for
 * maintenance.
 */
export class Maintenance {
  readonly #ground: MaintenanceGround;
  /** For each node, the index of its release in `releases`. */
  readonly #stages: Map<NodeId, number>;
  #turn: Promise<unknown> = Promise.resolve();
  /** The most recently upgraded node and the time of its upgrade, until the node serves again. */
  #awaited: { readonly node: NodeId; readonly sinceNs: number } | null = null;
  #isStuck = false;
  /** When the last replacement ended. Infinity during a replacement. */
  #replacedNs = -Infinity;

  constructor(ground: MaintenanceGround) {
    this.#ground = ground;
    this.#stages = new Map(ground.cluster.nodes.map((node) => [node, 0]));
  }

  /** The moves that the upgrade still needs, in their order. */
  listMoves(): readonly NodeId[] {
    const { releases = [], cluster } = this.#ground;
    return releases.flatMap((_, stage) =>
      cluster.nodes.filter((node) => this.#getStage(node) < stage),
    );
  }

  /** Whether the cluster may have lacked a member since `timeNs`, on the cluster's clock. */
  hasReplacedSince(timeNs: number): boolean {
    return this.#replacedNs > timeNs;
  }

  /**
   * @returns the reason as a phrase if the replacement did not begin, or null if the run was
   * aborted meanwhile
   */
  replace(fault: string, node: NodeId): Promise<Replacement | string | null> {
    const { cluster, endNs, stop, abort = stop, whileDown } = this.#ground;
    return this.#inTurn(async () => {
      if (cluster.clock.nowNs() >= endNs) return 'the fault phase was over';
      // Replacing the last old node may switch the cluster to a format that this node cannot join.
      if (new Set(this.#stages.values()).size > 1) return 'the nodes had different releases';
      this.#replacedNs = Infinity;
      using wait = this.#beginWait('the replacement', abort);
      const result = await cluster.replaceNode?.(node, {
        isOutOfTime: wait.isOver,
        onFailure: wait.note,
        whileDown: (work) => whileDown(fault, node, 'crash', work),
      });
      this.#replacedNs = cluster.clock.nowNs();
      this.#isStuck = result?.outcome === 'unfinished';
      return result === undefined || (this.#isStuck && abort.stopped) ? null : result;
    });
  }

  /**
   * Moves a node to its next release. If the node was not moved, returns the reason as a phrase.
   */
  upgrade(fault: string, node: NodeId): Promise<ReleaseChange | string> {
    const { cluster, releases = [], runStartNs, isBusy, whileDown } = this.#ground;
    return this.#inTurn(async () => {
      const stage = this.#getStage(node);
      const release = releases[stage + 1];
      if (release === undefined) return 'it already had the last release';
      if (stage > Math.min(...this.#stages.values())) return 'it was ahead of other nodes';
      const isFree = await this.#waitUntil('another fault to end', () => !isBusy(node));
      if (!isFree) return 'another fault had stopped it';
      return await whileDown(fault, node, 'shutDown', async () => {
        await cluster.setRelease?.(node, release);
        this.#stages.set(node, stage + 1);
        this.#awaited = { node, sinceNs: cluster.clock.nowNs() };
        return { node, release, atNs: cluster.clock.nowNs() - runStartNs };
      });
    });
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T | string> {
    const done = this.#turn.then(async () => {
      this.#isStuck ||= !(await this.#waitUntil('the upgraded node', () => this.#hasComeBack()));
      this.#awaited = null;
      if (this.#ground.stop.stopped) return 'the run ended first';
      return this.#isStuck ? 'the node before it had not come back' : await change();
    });
    this.#turn = done;
    return done;
  }

  async #hasComeBack(): Promise<boolean> {
    if (this.#awaited === null) return true;
    const { node, sinceNs } = this.#awaited;
    const status = (await ClusterSnapshot.of(this.#ground.cluster)).status(node);
    if (status === null || status.role === 'unknown') return false;
    return (await this.#ground.isServing?.(node, sinceNs)) ?? true;
  }

  async #waitUntil(goal: string, holds: () => boolean | Promise<boolean>): Promise<boolean> {
    using wait = this.#beginWait(goal, this.#ground.stop);
    return await poll(holds, {
      time: this.#ground.cluster.clock,
      isOver: wait.isOver,
      pauseMs: POLL_MS,
    });
  }

  /**
   * Other faults may block progress, so the timeout counts only from the end of the fault phase.
   */
  #beginWait(goal: string, stop: StopSignal) {
    const { cluster, endNs } = this.#ground;
    const untilNs = Math.max(cluster.clock.nowNs(), endNs) + NODE_CHANGE_PATIENCE_MS * NS_PER_MS;
    return {
      ...beginWait(goal, cluster.clock, (untilNs - cluster.clock.nowNs()) / NS_PER_MS),
      isOver: () => stop.stopped || cluster.clock.nowNs() >= untilNs,
    };
  }

  #getStage(node: NodeId): number {
    return this.#stages.get(node) ?? 0;
  }
}
