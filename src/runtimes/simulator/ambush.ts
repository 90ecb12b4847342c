import type { Scheduler } from '../../base/clock.ts';
import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';

/** When an ambush may hit a node, and how often it does, in percent. */
const PERCENT = {
  /** It has become the leader. */
  election: 15,
  vote: 70,
  truncation: 50,
  /** It handles one of the many messages of something rare, such as a part of a snapshot. */
  part: 10,
  snapshot: 80,
  rareMessage: 30,
  /** It has started after another fault. */
  start: 10,
  /** It has acknowledged or committed entries. */
  progress: 2,
} as const;

export type AmbushMoment = keyof typeof PERCENT;

/** After which calls to its disk a node may be hit, and how often, in percent. */
const DISK_PERCENT = {
  write: { starting: 10, running: 2 },
  /** It has cut a file short, or removed it. */
  truncate: { starting: 20, running: 30 },
  rename: { starting: 15, running: 30 },
  failedSync: { starting: 30, running: 30 },
} as const;

export type DiskMoment = keyof typeof DISK_PERCENT;

/** Disks have turns of their own, so that they take none from the other moments. */
const DISK = {
  downMs: { from: 5, to: 100 },
  pauseMs: { from: 1000, to: 4000 },
  allNodesPercent: 25,
};

/**
 * Progress is so frequent that it would leave no turn for other moments. So most turns ignore it.
 */
const PROGRESS_TURNS_PERCENT = 20;
/** How often a node is hit again while it starts, or soon after. */
const AGAIN_PERCENT = 25;

/** How long it may live on. Often its disk is still busy. */
const DELAYS_US = [1000, 8000, 30_000];
const DOWN_MS = { from: 20, to: 400 };
/**
 * A voter dies before it hears that its candidate has won, and is back while the election still
 * goes on. That candidate is slow to connect again, so a rival's request can arrive first.
 */
const VOTER = { delayUs: 300, downMs: { from: 20, to: 40 }, reconnectMs: { from: 200, to: 600 } };
/** Then the next node can be hit. Meanwhile, a new leader can do its work. */
const PAUSE_MS = { from: 300, to: 1500 };

/** What an ambush can do to the cluster. */
interface Machines {
  /** @returns false if the node is down, so that nothing was done */
  crash(node: NodeId, losesUnsynced: boolean): boolean;
  restart(node: NodeId): void;
  /** See `SimNetwork.reconnect`. */
  reconnect(from: NodeId, to: NodeId, afterMs: number): void;
}

/** Hits nodes while they do something rare, and restarts each soon after. */
export class Ambush {
  readonly #random: Random;
  readonly #scheduler: Scheduler;
  readonly #machines: Machines;
  /** The nodes that may be hit. */
  #targets: readonly NodeId[] = [];
  #hit = new Set<NodeId>();
  #isReady = true;
  #hitsProgress = false;
  #diskTurnNs = 0;
  /** The nodes that the ambush has taken down, and must start again. */
  readonly #down = new Set<NodeId>();

  constructor(random: Random, scheduler: Scheduler, machines: Machines) {
    this.#random = random;
    this.#scheduler = scheduler;
    this.#machines = machines;
  }

  begin(nodes: readonly NodeId[]): void {
    this.#targets = nodes;
    this.#hit = new Set();
    this.#hitsProgress = this.#random.chance(PROGRESS_TURNS_PERCENT);
  }

  /** @returns the nodes that were hit */
  end(): readonly NodeId[] {
    this.#targets = [];
    return [...this.#hit];
  }

  /** Another fault takes this node down or starts it. */
  leave(node: NodeId): void {
    this.#down.delete(node);
  }

  /** @param moment what a node does just now; null if it is nothing special */
  noticed(node: NodeId, moment: AmbushMoment | null): void {
    if (moment !== null && this.#takeTurn(node, moment)) this.#aim(node);
  }

  /** A node has just sent its vote. */
  noticedVote(node: NodeId, candidate: NodeId): void {
    if (!this.#takeTurn(node, 'vote')) return;
    this.#scheduler.after(1000 * this.#random.int(VOTER.delayUs), () => {
      if (!this.#strike(node, VOTER.downMs)) return;
      const { from, to } = VOTER.reconnectMs;
      this.#machines.reconnect(candidate, node, this.#random.between(from, to));
    });
  }

  /** A node is between two calls to its disk. One that starts may be hit at any time. */
  noticedDisk(node: NodeId, moment: DiskMoment, isStarting: boolean): void {
    const random = this.#random;
    const nowNs = this.#scheduler.nowNs();
    if (!this.#targets.includes(node) || (!isStarting && nowNs < this.#diskTurnNs)) return;
    if (!random.chance(DISK_PERCENT[moment][isStarting ? 'starting' : 'running'])) return;
    if (!isStarting) this.#diskTurnNs = nowNs + this.#drawNs(DISK.pauseMs);
    const hitsAll = !isStarting && random.chance(DISK.allNodesPercent);
    for (const target of hitsAll ? this.#targets : [node]) this.#takeDown(target, DISK.downMs);
  }

  #takeTurn(node: NodeId, moment: AmbushMoment): boolean {
    if (!this.#isReady || !this.#targets.includes(node)) return false;
    if (moment === 'progress' && !this.#hitsProgress) return false;
    this.#isReady = !this.#random.chance(PERCENT[moment]);
    return !this.#isReady;
  }

  #aim(node: NodeId): void {
    const delayUs = this.#random.int(this.#random.pick(DELAYS_US));
    this.#scheduler.after(1000 * delayUs, () => this.#strike(node, DOWN_MS));
  }

  /** @returns whether the node was hit */
  #strike(node: NodeId, downMs: typeof DOWN_MS): boolean {
    const isHit = this.#takeDown(node, downMs, (hasRestarted) => {
      if (hasRestarted && this.#random.chance(AGAIN_PERCENT)) this.#aim(node);
      else this.#scheduler.after(this.#drawNs(PAUSE_MS), () => this.#endTurn());
    });
    if (!isHit) this.#endTurn();
    return isHit;
  }

  #takeDown(node: NodeId, downMs: typeof DOWN_MS, then?: (hasRestarted: boolean) => void): boolean {
    // By now, the ambush may be over, or another fault may have taken the node down.
    if (!this.#targets.includes(node)) return false;
    if (!this.#machines.crash(node, this.#random.chance(50))) return false;
    this.#hit.add(node);
    this.#down.add(node);
    this.#scheduler.after(this.#drawNs(downMs), () => {
      const isOurs = this.#down.delete(node);
      if (isOurs) this.#machines.restart(node);
      then?.(isOurs);
    });
    return true;
  }

  #drawNs({ from, to }: typeof DOWN_MS): number {
    return NS_PER_MS * this.#random.between(from, to);
  }

  #endTurn(): void {
    this.#isReady = true;
    this.#hitsProgress = this.#random.chance(PROGRESS_TURNS_PERCENT);
  }
}
