import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { NodePoints, Trap } from '../../contract/crash-points.ts';
import type { Cluster } from '../../contract/system.ts';

/** After this many election timeouts, a trap accepts even the most common point. */
export const TRAP_ELECTIONS = 4;
/** How many calls a trap lets pass, because some points are called several times in a row. */
const SKIPS = [0, 0, 1, 2];
/**
 * The share of turns that trap all points immediately, which usually catches a common point.
 * Otherwise rare points would crowd it out, because startup alone may have dozens of them.
 */
const COMMON_PERCENT = 20;
const POLL_MS = 20;

/** Where one fault waits for a call to the disk. */
export interface TrapOrders extends Pick<Trap, 'hold'> {
  readonly id: string;
  readonly nodes: readonly NodeId[];
  /** Default: any, the rare ones first. */
  readonly point?: string | undefined;
  /** How many ms a node keeps running after the call. Default: the node is held before the call. */
  readonly after?: number | undefined;
}

/** What the traps of a run share. */
export interface TrapGround {
  readonly cluster: Cluster;
  readonly random: Random;
  readonly electionTimeoutMs: number;
  /** How often faults of this kind have used each point. */
  readonly catches: Map<string, number>;
  /** The nodes that already have a trap. A node can have only one. */
  readonly taken: Set<NodeId>;
}

/**
 * Catches a node at a crash point, and holds it there.
 *
 * Each turn first traps the points that have never been seen, and adds the known points after the
 * delays from `drawDelays`. So a point that is called once per run is not crowded out by a point
 * that is called a hundred times a second, and the common point still gets its turn.
 */
export class PointTrap {
  /** The requested nodes, except those that another fault has already trapped. */
  nodes: readonly NodeId[] = [];
  readonly random: Random;
  readonly #orders: TrapOrders;
  readonly #ground: TrapGround;
  readonly #isOver: () => boolean;
  #skips = 0;

  /** @param isOver ends all waiting */
  constructor(orders: TrapOrders, ground: TrapGround, isOver: () => boolean) {
    this.#orders = orders;
    this.#ground = ground;
    this.#isOver = isOver;
    this.random = ground.random.fork(orders.id);
  }

  async arm(): Promise<void> {
    const { taken } = this.#ground;
    this.nodes = this.#orders.nodes.filter((node) => !taken.has(node));
    for (const node of this.nodes) taken.add(node);
    this.drawSkips();
    await this.#spare(this.rankPoints());
  }

  /** Removes the trap, so that all calls continue. */
  async remove(): Promise<void> {
    await this.set(this.nodes, null).finally(() => {
      for (const node of this.nodes) this.#ground.taken.delete(node);
    });
  }

  /**
   * Chooses how many calls pass in the next turn. If the scenario names a point, its very next call
   * is trapped.
   */
  drawSkips(): void {
    this.#skips = this.#orders.point === undefined ? this.random.pick(SKIPS) : 0;
  }

  /** Returns the node that was caught, or undefined if time ran out first. */
  async waitForCatch(): Promise<NodeId | undefined> {
    const { cluster, electionTimeoutMs, catches } = this.#ground;
    const isCommonTurn = this.random.chance(COMMON_PERCENT);
    const delays = isCommonTurn ? [] : drawDelays(this.random, this.#countCalls(), catches);
    const startNs = cluster.clock.nowNs();
    const patienceNs = TRAP_ELECTIONS * electionTimeoutMs * NS_PER_MS;
    const listSpared = () =>
      delays.flatMap(([point, delay]) =>
        startNs + delay * patienceNs > cluster.clock.nowNs() ? point : [],
      );
    const findCaught = () => this.nodes.find((node) => this.getPoints(node).held !== null);
    while (findCaught() === undefined && !this.#isOver()) {
      const spared = listSpared();
      await this.#spare(spared);
      await this.pollUntil(() => findCaught() !== undefined || listSpared().length < spared.length);
    }
    return findCaught();
  }

  /** Returns the point at which a node is held. Later turns prefer other points. */
  countCatch(node: NodeId): string {
    const { catches } = this.#ground;
    const point = this.getPoints(node).held ?? '';
    catches.set(point, (catches.get(point) ?? 0) + 1);
    return point;
  }

  /** The points seen on the trap's nodes, least used first and, among those, rarest first. */
  rankPoints(): readonly string[] {
    const countCatches = (point: string) => this.#ground.catches.get(point) ?? 0;
    return [...this.#countCalls()]
      .sort(([a, ofA], [b, ofB]) => countCatches(a) - countCatches(b) || ofA - ofB)
      .map(([point]) => point);
  }

  async set(nodes: readonly NodeId[], trap: Trap | null): Promise<void> {
    await Promise.all(nodes.map((node) => this.getPoints(node).setTrap(trap)));
  }

  async pollUntil(isReached: () => boolean): Promise<void> {
    await poll(isReached, {
      time: this.#ground.cluster.clock,
      isOver: () => this.#isOver(),
      pauseMs: POLL_MS,
    });
  }

  getPoints(node: NodeId): NodePoints {
    return this.#ground.cluster.getCrashPoints?.(node) as NodePoints;
  }

  /** @param spared the known points that the trap does not catch yet */
  async #spare(spared: readonly string[]): Promise<void> {
    const { point, hold, after } = this.#orders;
    const isExcept = point === undefined;
    await this.set(this.nodes, {
      points: isExcept ? spared : [point],
      isExcept,
      skips: this.#skips,
      hold,
      isAfter: after !== undefined,
    });
  }

  #countCalls(): ReadonlyMap<string, number> {
    const calls = new Map<string, number>();
    for (const node of this.#orders.nodes) {
      for (const [point, count] of this.getPoints(node).calls) {
        calls.set(point, (calls.get(point) ?? 0) + count);
      }
    }
    return calls;
  }
}

/**
 * For each point, the delay before it is trapped, as a fraction (0 to 1) of the trap's patience. A
 * point that was used n times waits until the end in n of n + 1 turns, so that the points after it
 * are reached too. Otherwise the delay is proportional to the point's calls, so a rare point is
 * trapped for almost the whole turn, however many points are rarer.
 */
export function drawDelays(
  random: Random,
  calls: ReadonlyMap<string, number>,
  catches: ReadonlyMap<string, number>,
): readonly (readonly [point: string, delay: number])[] {
  const mostCalls = Math.max(...calls.values());
  return [...calls].map(([point, count]) => {
    const isSpared = random.int(1 + (catches.get(point) ?? 0)) > 0;
    return [point, isSpared ? 1 : count / mostCalls / 2];
  });
}
