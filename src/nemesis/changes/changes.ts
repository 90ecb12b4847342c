import type { Cluster, NodeId, Skew } from '../../contract/system.ts';
import { Ambushes } from './ambushes.ts';
import { DiskChanges } from './disk-changes.ts';
import { LinkChanges } from './link-changes.ts';
import { type Deadline, Operator } from './operator.ts';
import { Overlaps } from './overlaps.ts';
import { Roster } from './roster.ts';

const NO_DEADLINE: Deadline = { endNs: Number.POSITIVE_INFINITY, stop: { stopped: false } };

/**
 * Applies and undoes what faults do to a cluster. If two faults do the same thing to a node, it lasts until
 * both are over. Changes to the same node, to the same clock and to the links run in the order of the calls,
 * so the start of one fault cannot race with the end of another. Changes to different nodes do not wait for
 * each other.
 */
export class Changes {
  readonly operator: Operator;
  readonly roster: Roster;
  readonly links: LinkChanges;
  readonly disks: DiskChanges;
  readonly ambushes: Ambushes;
  readonly #cluster: Cluster;
  readonly #down = new Overlaps<NodeId, 'crash' | 'powerCut'>(String);
  readonly #paused = new Overlaps<NodeId, 'pause'>(String);
  /** The latest skew of a node counts. */
  readonly #skews = new Overlaps<NodeId, Skew>(String);
  /** The last change requested, by what it changes: `life 3`, `clock 3`. */
  readonly #queues = new Map<string, Promise<void>>();

  /** @param deadline how long an operator may give orders. Default: without end */
  constructor(cluster: Cluster, deadline: Deadline = NO_DEADLINE) {
    this.#cluster = cluster;
    this.operator = new Operator(cluster, deadline);
    this.roster = new Roster(cluster, this.operator);
    this.links = new LinkChanges(cluster);
    this.disks = new DiskChanges(cluster);
    this.ambushes = new Ambushes(cluster);
  }

  /** Takes nodes down. Nodes that are already down stay down. */
  async takeDown(
    fault: string,
    nodes: readonly NodeId[],
    how: 'crash' | 'powerCut',
  ): Promise<void> {
    const running = this.#down.begin(fault, nodes, how);
    await this.#each('life', nodes, async (node) => {
      if (running.includes(node)) await this.#cluster[how](node);
    });
  }

  async bringUp(fault: string): Promise<void> {
    const freed = this.#down.free(fault);
    await this.#each('life', freed, (node) => this.#cluster.restart(node));
  }

  /** Starts nodes that stopped by themselves, except those that a fault keeps down. */
  async startStopped(nodes: readonly NodeId[]): Promise<void> {
    await this.#each('life', nodes, async (node) => {
      if (!this.#down.isAffected(node)) await this.#cluster.restart(node);
    });
  }

  isDown(node: NodeId): boolean {
    return this.#down.isAffected(node);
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
    await this.#each('clock', nodes, (node) => this.#cluster.skew(node, skew));
  }

  /** Ends the skews of `fault`. Each clock returns to the skew of another fault in force, or to normal. */
  async unskew(fault: string): Promise<void> {
    await Promise.all(
      this.#skews.end(fault).map(({ item: node, effect, left }) => {
        const skew = left.at(-1) ?? undone(effect);
        return this.#inTurn(`clock ${node}`, () => this.#cluster.skew(node, skew));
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
function undone(skew: Skew): Skew {
  return skew.rate === undefined ? { offsetMs: 0 } : { rate: 1 };
}
