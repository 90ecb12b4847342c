import type { Scheduler } from '../base/clock.ts';
import type { NodeId } from '../base/network.ts';
import type { Random } from '../base/random.ts';
import { NS_PER_MS } from '../base/time.ts';

/** How long it may live on. Often its disk is still busy. */
const DELAYS_US = [1000, 8000, 30_000];
const DOWN_MS = { from: 20, to: 400 };
/** Then the next node can be hit. Meanwhile, a new leader can do its work. */
const PAUSE_MS = { from: 300, to: 1500 };

interface Machines {
  /** @returns false if the node is down or still starting, so that nothing was done */
  crash(node: NodeId, losesUnsynced: boolean): boolean;
  restart(node: NodeId): void;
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
  /** The node that must be restarted. */
  #down: NodeId | null = null;

  constructor(random: Random, scheduler: Scheduler, machines: Machines) {
    this.#random = random;
    this.#scheduler = scheduler;
    this.#machines = machines;
  }

  begin(nodes: readonly NodeId[]): void {
    this.#targets = nodes;
    this.#hit = new Set();
  }

  /** @returns the nodes that were hit */
  end(): readonly NodeId[] {
    this.#targets = [];
    return [...this.#hit];
  }

  /** Another fault takes this node down, and will restart it. */
  leave(node: NodeId): void {
    if (this.#down === node) this.#down = null;
  }

  /**
   * A node does something rare just now.
   *
   * @param percent how often it is hit. What is not so rare is mostly left alone, to wait for
   * something rarer
   */
  noticed(node: NodeId, percent: number): void {
    if (percent === 0 || !this.#isReady || !this.#targets.includes(node)) return;
    if (!this.#random.chance(percent)) return;
    this.#isReady = false;
    const delayUs = this.#random.int(this.#random.pick(DELAYS_US));
    this.#scheduler.after(1000 * delayUs, () => this.#strike(node));
  }

  #strike(node: NodeId): void {
    // By now, the ambush may be over, or another fault may have taken the node down.
    const isOver = !this.#targets.includes(node);
    if (isOver || !this.#machines.crash(node, this.#random.chance(50))) {
      this.#isReady = true;
      return;
    }
    this.#hit.add(node);
    this.#down = node;
    const downMs = this.#random.between(DOWN_MS.from, DOWN_MS.to);
    const pauseMs = this.#random.between(PAUSE_MS.from, PAUSE_MS.to);
    this.#scheduler.after(NS_PER_MS * downMs, () => {
      if (this.#down === node) this.#machines.restart(node);
    });
    this.#scheduler.after(NS_PER_MS * (downMs + pauseMs), () => {
      this.#isReady = true;
    });
  }
}
