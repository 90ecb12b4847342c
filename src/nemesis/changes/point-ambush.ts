import type { NodeNames } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Strike } from '../../contract/crash-points.ts';
import type { NodeId } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import { endpointNames } from '../targets/links.ts';
import type { TrapGround, TrapOrders } from './point-trap.ts';
import { PointTrap } from './point-trap.ts';
import { describeTornFiles } from './torn-files.ts';

/** How long a node is held before it is killed. Meanwhile, it may answer from memory. */
const HOLD_MS = { from: 0, to: 400 };
const TOGETHER_PERCENT = 20;
const RECOVERY_PERCENT = 30;

/** What one ambush is asked to do. */
export interface AmbushOrders extends TrapOrders, Pick<Strike, 'how'> {
  readonly names: NodeNames;
  /** Whether its power cuts are torn. */
  readonly torn?: boolean | undefined;
}

/** What the ambushes of a run share. */
export interface AmbushGround extends TrapGround {
  readonly runStartNs: number;
  /** For each node, the crash points that it passed during its last restart. */
  readonly recoveryPoints: Map<NodeId, readonly string[]>;
  /** Whether another fault keeps the node down or paused. */
  isStopped(node: NodeId): boolean;
  kill(orders: AmbushOrders, nodes: readonly NodeId[]): Promise<readonly TornFile[]>;
  bringUp(fault: string): Promise<void>;
}

/**
 * Holds nodes at their crash points, kills them there, and starts them again, until it is ended.
 */
export class PointAmbush {
  readonly strikes: Strike[] = [];
  /** Whether the ambush has struck and the killed nodes are back. */
  hasFinishedTurn = false;
  readonly #orders: AmbushOrders;
  readonly #ground: AmbushGround;
  readonly #trap: PointTrap;
  #work: Promise<void> = Promise.resolve();
  #isEnded = false;

  constructor(orders: AmbushOrders, ground: AmbushGround) {
    this.#orders = orders;
    this.#ground = ground;
    this.#trap = new PointTrap(orders, ground, () => this.#isEnded);
  }

  /** Resolves when the first trap is set. */
  async begin(): Promise<void> {
    await this.#trap.arm();
    this.#work = this.#takeTurns();
    // `end` rethrows any error.
    this.#work.catch(() => {});
  }

  /** Resolves when no trap is left, and all nodes that it has killed were started again. */
  async end(): Promise<void> {
    this.#isEnded = true;
    await this.#work.finally(() => this.#trap.remove());
  }

  /** As in `PointTrap`. */
  rankPoints(): readonly string[] {
    return this.#trap.rankPoints();
  }

  async #takeTurns(): Promise<void> {
    const { cluster, electionTimeoutMs, isStopped } = this.#ground;
    for (; !this.#isEnded; this.#trap.drawSkips()) {
      const node = await this.#trap.waitForCatch();
      if (node === undefined) return;
      if (isStopped(node)) {
        await this.#trap.set(this.#trap.nodes, null);
        continue;
      }
      await this.#strikeAndRestart(node);
      this.hasFinishedTurn = true;
      // Clients must see what the strike has done, before the next one hides it.
      const restNs = cluster.clock.nowNs() + electionTimeoutMs * NS_PER_MS;
      await this.#trap.pollUntil(() => cluster.clock.nowNs() >= restNs);
    }
  }

  async #strikeAndRestart(node: NodeId): Promise<void> {
    const { isStopped, recoveryPoints, bringUp } = this.#ground;
    const { id, point: wanted, hold } = this.#orders;
    const others = this.#trap.nodes.filter((other) => other !== node);
    const isTogether = this.#trap.random.chance(TOGETHER_PERCENT);
    const joining = isTogether ? others.filter((other) => !isStopped(other)) : [];
    await this.#trap.set(others, null);
    await this.#trap.set(joining, { points: [], isExcept: true, skips: 0, hold });
    await this.#strike([node, ...joining], false);

    const points = this.#trap.getPoints(node);
    const known = recoveryPoints.get(node) ?? [];
    const again = this.rankPoints().find((point) => known.includes(point));
    if (wanted === undefined && again !== undefined && this.#trap.random.chance(RECOVERY_PERCENT)) {
      await points.setTrap({ points: [again], isExcept: false, skips: 0, hold });
    }
    const before = new Map(points.calls);
    let isBack = false;
    const starting = bringUp(id).finally(() => {
      isBack = true;
    });
    starting.catch(() => {});
    await this.#trap.pollUntil(() => isBack || points.held !== null);
    const isCaught = points.held !== null;
    if (isCaught) await this.#strike([node], true);
    else await points.setTrap(null);
    await Promise.all([starting, isCaught && bringUp(id)]);
    const passed = [...points.calls].filter(([point, calls]) => calls > (before.get(point) ?? 0));
    recoveryPoints.set(
      node,
      passed.map(([point]) => point),
    );
  }

  /** @param nodes the first one is held at a point */
  async #strike(nodes: readonly [NodeId, ...NodeId[]], isInRecovery: boolean): Promise<void> {
    const { cluster, runStartNs, kill } = this.#ground;
    const { how, hold, torn, names } = this.#orders;
    const nowNs = () => cluster.clock.nowNs() - runStartNs;
    const point = this.#trap.countCatch(nodes[0]);
    const after = isInRecovery ? undefined : this.#orders.after;
    if (after) {
      await this.#trap.set(nodes, null);
      await cluster.clock.sleep(after);
      // Stall the disk again, because a kill takes far longer than `after`.
      await this.#trap.set(nodes, { points: [], isExcept: true, skips: 0, hold: 'disk' });
    } else if (after === undefined) {
      await cluster.clock.sleep(this.#trap.random.between(HOLD_MS.from, HOLD_MS.to));
    }
    const startNs = nowNs();
    const tornFiles = await kill(this.#orders, nodes);
    const inForceNs = nowNs();
    await this.#trap.set(nodes, null);
    const times = { startNs, inForceNs, healingNs: nowNs() };
    const strike = {
      nodes,
      point,
      how,
      hold,
      ...(after !== undefined && { after }),
      ...(torn && { tornFiles }),
      ...(isInRecovery && { isInRecovery }),
      ...times,
    };
    this.strikes.push({ what: describeStrike(strike, names), ...strike });
  }
}

/** `cut the power to n2 at sync:wal/#.log, and to n1 and n3 with it`. */
function describeStrike(strike: Omit<Strike, 'what'>, names: NodeNames): string {
  const { nodes, point, how, after, tornFiles, isInRecovery } = strike;
  const moment = after === undefined ? 'at' : `${after === 0 ? 'just' : `${after} ms`} after`;
  const [verb, again] = how === 'crash' ? ['crashed', ''] : ['cut the power to', 'to '];
  const others =
    nodes.length > 1 ? `, and ${again}${endpointNames(nodes.slice(1), names)} with it` : '';
  const when = isInRecovery ? ' while it recovered' : '';
  const kept = tornFiles ? ` (${describeTornFiles(tornFiles, names)})` : '';
  return `${verb} ${endpointNames(nodes.slice(0, 1), names)} ${moment} ${point}${when}${others}${kept}`;
}
