import type { Scheduler } from '../base/clock.ts';
import type { NodeId } from '../base/network.ts';
import type { Random } from '../base/random.ts';
import { NS_PER_MS } from '../base/time.ts';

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

export type Moment = keyof typeof PERCENT;

/** Progress is so frequent that it would leave no turn for other moments. So most turns ignore it. */
const PROGRESS_TURNS_PERCENT = 20;
/** How often a node is hit again while it starts, or soon after. */
const AGAIN_PERCENT = 25;

/** How long it may live on. Often its disk is still busy. */
const DELAYS_US = [1000, 8000, 30_000];
const DOWN_MS = { from: 20, to: 400 };
/**
 * A voter dies before it hears that its candidate has won, and is back while the election still goes
 * on. That candidate is slow to connect again, so a rival's request can arrive first.
 */
const VOTER = { delayUs: 300, downMs: { from: 20, to: 40 }, reconnectMs: { from: 200, to: 600 } };
/** Then the next node can be hit. Meanwhile, a new leader can do its work. */
const PAUSE_MS = { from: 300, to: 1500 };

interface Machines {
  /**
   * @param mayBeStarting false if another fault may be waiting for the end of the node's start
   * @returns false if the node is down or must go on starting, so that nothing was done
   */
  crash(node: NodeId, losesUnsynced: boolean, mayBeStarting: boolean): boolean;
  restart(node: NodeId): void;
  /** See `SimNetwork.reconnect`. */
  reconnect(from: NodeId, to: NodeId, afterMs: number): void;
}

/** Hits nodes while they do something rare, one after the other, and restarts each soon after. */
export class Ambush {
  readonly #random: Random;
  readonly #scheduler: Scheduler;
  readonly #machines: Machines;
  /** The nodes that may be hit. */
  #targets: readonly NodeId[] = [];
  #hit = new Set<NodeId>();
  #isReady = true;
  #hitsProgress = false;
  /** The node that the ambush has taken down. Nobody else waits for its start. */
  #down: NodeId | null = null;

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
    if (this.#down === node) this.#down = null;
  }

  /** @param moment what a node does just now; null if it is nothing special */
  noticed(node: NodeId, moment: Moment | null): void {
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

  #takeTurn(node: NodeId, moment: Moment): boolean {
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
    // By now, the ambush may be over, or another fault may have taken the node down.
    const isOver = !this.#targets.includes(node);
    if (isOver || !this.#machines.crash(node, this.#random.chance(50), this.#down === node)) {
      this.#endTurn();
      return false;
    }
    this.#hit.add(node);
    this.#down = node;
    const downNs = NS_PER_MS * this.#random.between(downMs.from, downMs.to);
    this.#scheduler.after(downNs, () => this.#restart(node));
    return true;
  }

  #restart(node: NodeId): void {
    if (this.#down === node) this.#machines.restart(node);
    if (this.#down === node && this.#random.chance(AGAIN_PERCENT)) return this.#aim(node);
    const pauseMs = this.#random.between(PAUSE_MS.from, PAUSE_MS.to);
    this.#scheduler.after(NS_PER_MS * pauseMs, () => this.#endTurn());
  }

  #endTurn(): void {
    this.#down = null;
    this.#isReady = true;
    this.#hitsProgress = this.#random.chance(PROGRESS_TURNS_PERCENT);
  }
}
