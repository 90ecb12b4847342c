import type { NodeNames } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodePoints, Strike, Trap } from '../../contract/crash-points.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import { endpointNames } from '../targets/links.ts';
import { describeTornFiles } from './torn-files.ts';

/** After so many election timeouts, an ambush takes even the most common point. */
const PATIENCE_ELECTIONS = 4;
/** How long a node is held before it is killed. Meanwhile, it may answer from memory. */
const HOLD_MS = { from: 0, to: 400 };
/** Some points come several times in a row. */
const SKIPS = [0, 0, 1, 2];
/** How often a turn takes any point at once, so mostly a common one. A start may have dozens of rare ones. */
const COMMON_PERCENT = 20;
const TOGETHER_PERCENT = 20;
const RECOVERY_PERCENT = 30;
const POLL_MS = 20;

/** What one ambush is asked to do. */
export interface AmbushOrders extends Pick<Strike, 'how' | 'hold'> {
  readonly id: string;
  readonly nodes: readonly NodeId[];
  readonly names: NodeNames;
  /** Default: any, the rare ones first. */
  readonly point?: string | undefined;
  /** Whether its power cuts are torn. */
  readonly torn?: boolean | undefined;
}

/** What the ambushes of a run share. */
export interface AmbushGround {
  readonly cluster: Cluster;
  readonly random: Random;
  readonly electionTimeoutMs: number;
  readonly runStartNs: number;
  /** How often each point was struck. */
  readonly strikes: Map<string, number>;
  /** The points that a node has passed when it last started again. */
  readonly recoveryPoints: Map<NodeId, readonly string[]>;
  /** A node has only one trap. These are the nodes that have theirs. */
  readonly taken: Set<NodeId>;
  /** Whether another fault keeps the node down or paused. */
  isStopped(node: NodeId): boolean;
  kill(orders: AmbushOrders, nodes: readonly NodeId[]): Promise<readonly TornFile[]>;
  bringUp(fault: string): Promise<void>;
}

/**
 * Holds nodes at their crash points, kills them there, and starts them again, until it is ended.
 *
 * Each turn sets a trap for the points that nobody has seen yet. The known ones join it as `drawDelays`
 * says. So a point that comes once in a run is not crowded out by one that comes a hundred times a
 * second, and that one still gets its turn.
 */
export class PointAmbush {
  readonly strikes: Strike[] = [];
  /** Whether it has struck, and its nodes are back. */
  hasFinishedTurn = false;
  readonly #orders: AmbushOrders;
  readonly #ground: AmbushGround;
  readonly #random: Random;
  /** Those of its nodes whose trap is ours. */
  #nodes: readonly NodeId[] = [];
  #work: Promise<void> = Promise.resolve();
  #isEnded = false;

  constructor(orders: AmbushOrders, ground: AmbushGround) {
    this.#orders = orders;
    this.#ground = ground;
    this.#random = ground.random.fork(orders.id);
  }

  /** Resolves when the first trap is set. */
  async begin(): Promise<void> {
    const { taken } = this.#ground;
    this.#nodes = this.#orders.nodes.filter((node) => !taken.has(node));
    for (const node of this.#nodes) taken.add(node);
    const skips = this.#drawSkips();
    await this.#setTraps(this.#nodes, this.#chooseTrap(this.rankPoints(), skips));
    this.#work = this.#takeTurns(skips);
    // `end` throws its error.
    this.#work.catch(() => {});
  }

  /** Resolves when no trap is left, and all nodes that it has killed were started again. */
  async end(): Promise<void> {
    this.#isEnded = true;
    try {
      await this.#work;
      await this.#setTraps(this.#nodes, null);
    } finally {
      for (const node of this.#nodes) this.#ground.taken.delete(node);
    }
  }

  /** The points that its nodes have shown: first those that were struck least, and among them the rarest. */
  rankPoints(): readonly string[] {
    const countStrikes = (point: string) => this.#ground.strikes.get(point) ?? 0;
    return [...this.#countCalls()]
      .sort(([a, ofA], [b, ofB]) => countStrikes(a) - countStrikes(b) || ofA - ofB)
      .map(([point]) => point);
  }

  async #takeTurns(firstSkips: number): Promise<void> {
    const { cluster, electionTimeoutMs, isStopped } = this.#ground;
    for (let skips = firstSkips; !this.#isEnded; skips = this.#drawSkips()) {
      const node = await this.#waitForCatch(skips);
      if (node === undefined) return;
      if (isStopped(node)) {
        await this.#setTraps(this.#nodes, null);
        continue;
      }
      await this.#strikeAndRestart(node);
      this.hasFinishedTurn = true;
      // Clients must see what the strike has done, before the next one hides it.
      const restNs = cluster.clock.nowNs() + electionTimeoutMs * NS_PER_MS;
      await this.#pollUntil(() => cluster.clock.nowNs() >= restNs);
    }
  }

  /** Undefined if the ambush was ended first. */
  async #waitForCatch(skips: number): Promise<NodeId | undefined> {
    const { cluster, electionTimeoutMs, strikes } = this.#ground;
    const isCommonTurn = this.#random.chance(COMMON_PERCENT);
    const delays = isCommonTurn ? [] : drawDelays(this.#random, this.#countCalls(), strikes);
    const startNs = cluster.clock.nowNs();
    const patienceNs = PATIENCE_ELECTIONS * electionTimeoutMs * NS_PER_MS;
    const listSpared = () =>
      delays.flatMap(([point, delay]) =>
        startNs + delay * patienceNs > cluster.clock.nowNs() ? point : [],
      );
    const findCaught = () => this.#nodes.find((node) => this.#getPoints(node).held !== null);
    while (findCaught() === undefined && !this.#isEnded) {
      const spared = listSpared();
      await this.#setTraps(this.#nodes, this.#chooseTrap(spared, skips));
      await this.#pollUntil(
        () => findCaught() !== undefined || listSpared().length < spared.length,
      );
    }
    return findCaught();
  }

  async #strikeAndRestart(node: NodeId): Promise<void> {
    const { isStopped, recoveryPoints, bringUp } = this.#ground;
    const { id, point: wanted, hold } = this.#orders;
    const others = this.#nodes.filter((one) => one !== node);
    const isTogether = this.#random.chance(TOGETHER_PERCENT);
    const joining = isTogether ? others.filter((one) => !isStopped(one)) : [];
    await this.#setTraps(others, null);
    await this.#setTraps(joining, { points: [], isExcept: true, skips: 0, hold });
    await this.#strike([node, ...joining], false);

    const points = this.#getPoints(node);
    const known = recoveryPoints.get(node) ?? [];
    const again = this.rankPoints().find((one) => known.includes(one));
    if (wanted === undefined && again !== undefined && this.#random.chance(RECOVERY_PERCENT)) {
      await points.setTrap({ points: [again], isExcept: false, skips: 0, hold });
    }
    const before = new Map(points.calls);
    let isBack = false;
    const starting = bringUp(id).finally(() => {
      isBack = true;
    });
    starting.catch(() => {});
    await this.#pollUntil(() => isBack || points.held !== null);
    const isCaught = points.held !== null;
    if (isCaught) await this.#strike([node], true);
    else await points.setTrap(null);
    await Promise.all([starting, isCaught && bringUp(id)]);
    const passed = [...points.calls].filter(([one, calls]) => calls > (before.get(one) ?? 0));
    recoveryPoints.set(
      node,
      passed.map(([one]) => one),
    );
  }

  /** @param nodes the first one is held at a point */
  async #strike(nodes: readonly [NodeId, ...NodeId[]], isInRecovery: boolean): Promise<void> {
    const { cluster, runStartNs, strikes, kill } = this.#ground;
    const { how, hold, torn, names } = this.#orders;
    const nowNs = () => cluster.clock.nowNs() - runStartNs;
    const point = this.#getPoints(nodes[0]).held ?? '';
    strikes.set(point, (strikes.get(point) ?? 0) + 1);
    await cluster.clock.sleep(this.#random.between(HOLD_MS.from, HOLD_MS.to));
    const startNs = nowNs();
    const tornFiles = await kill(this.#orders, nodes);
    const inForceNs = nowNs();
    await this.#setTraps(nodes, null);
    const times = { startNs, inForceNs, healingNs: nowNs() };
    const strike = {
      nodes,
      point,
      how,
      hold,
      ...(torn && { tornFiles }),
      ...(isInRecovery && { isInRecovery }),
      ...times,
    };
    this.strikes.push({ what: describeStrike(strike, names), ...strike });
  }

  /** @param spared the known points that it does not catch yet */
  #chooseTrap(spared: readonly string[], skips: number): Trap {
    const { point, hold } = this.#orders;
    const isExcept = point === undefined;
    return { points: isExcept ? spared : [point], isExcept, skips, hold };
  }

  /** A scenario that names a point means its next call. */
  #drawSkips(): number {
    return this.#orders.point === undefined ? this.#random.pick(SKIPS) : 0;
  }

  #countCalls(): ReadonlyMap<string, number> {
    const calls = new Map<string, number>();
    for (const node of this.#orders.nodes) {
      for (const [point, count] of this.#getPoints(node).calls) {
        calls.set(point, (calls.get(point) ?? 0) + count);
      }
    }
    return calls;
  }

  async #setTraps(nodes: readonly NodeId[], trap: Trap | null): Promise<void> {
    await Promise.all(nodes.map((node) => this.#getPoints(node).setTrap(trap)));
  }

  async #pollUntil(isReached: () => boolean): Promise<void> {
    while (!isReached() && !this.#isEnded) await this.#ground.cluster.clock.sleep(POLL_MS);
  }

  #getPoints(node: NodeId): NodePoints {
    return this.#ground.cluster.getCrashPoints?.(node) as NodePoints;
  }
}

/**
 * The part of an ambush's patience after which each point is trapped, from 0 to 1. A point that was
 * struck n times waits until the end in n of n + 1 turns, so those that follow it are reached too. Otherwise
 * it waits in proportion to its calls. So a rare point is trapped for the whole turn, however many are rarer.
 */
export function drawDelays(
  random: Random,
  calls: ReadonlyMap<string, number>,
  strikes: ReadonlyMap<string, number>,
): readonly (readonly [point: string, delay: number])[] {
  const mostCalls = Math.max(...calls.values());
  return [...calls].map(([point, count]) => {
    const isSpared = random.int(1 + (strikes.get(point) ?? 0)) > 0;
    return [point, isSpared ? 1 : count / mostCalls / 2];
  });
}

/** `cut the power to n2 at sync:wal/#.log, and to n1 and n3 with it`. */
function describeStrike(strike: Omit<Strike, 'what'>, names: NodeNames): string {
  const { nodes, point, how, tornFiles, isInRecovery } = strike;
  const [verb, again] = how === 'crash' ? ['crashed', ''] : ['cut the power to', 'to '];
  const others =
    nodes.length > 1 ? `, and ${again}${endpointNames(nodes.slice(1), names)} with it` : '';
  const when = isInRecovery ? ' while it recovered' : '';
  const kept = tornFiles ? ` (${describeTornFiles(tornFiles, names)})` : '';
  return `${verb} ${endpointNames(nodes.slice(0, 1), names)} at ${point}${when}${others}${kept}`;
}
