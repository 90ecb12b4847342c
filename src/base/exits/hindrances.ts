import type { Clock } from '../clock.ts';
import { isNode, type Link, type NodeId, OTHER_SERVICES } from '../network.ts';
import { NS_PER_MS } from '../time.ts';
import type { ExitFacts } from './judge-exit.ts';

/** After a fault, a node needs time to find a leader, or to finish an exit that it has begun. */
const AFTERMATH_ELECTIONS = 2;
const MIN_AFTERMATH_MS = 2000;

/** What can be wrong with one node. */
type NodeProblem =
  /** A fault keeps it down. */
  | 'down'
  /** It has not answered since it last stopped. */
  | 'away'
  | 'paused'
  | 'stalled disk'
  /** Its links or its disk are too slow for an election. */
  | `delay ${string}`
  /** It leaves the cluster, or has not yet joined it again. */
  | 'replaced'
  /** A lasting fault of the user's client, which may do anything. */
  | `own ${string}`;

/** A time in which a node had a problem, or a link carried nothing. */
interface Hindrance {
  readonly problem: NodeProblem | 'cut';
  /** The node, or both ends of the link. */
  readonly nodes: readonly NodeId[];
  readonly startNs: number;
  endNs: number;
}

/** When a process ran, on the cluster's clock. */
interface Lifetime {
  readonly startNs: number;
  readonly exitNs: number;
  /** When its runtime reported the exit. */
  readonly heardNs: number;
}

/** Which of its peers a node needs. */
export interface Quorum {
  readonly voters: readonly NodeId[];
  /** Whether any majority of them is enough. Undefined if the store does not say. */
  readonly servesWithMajority: boolean | undefined;
}

/** What had kept a node from working when it exited. */
export interface Hindered
  extends Pick<ExitFacts, 'isKeptFromDisk' | 'isKeptFromPeers' | 'mayNeedEachPeer'> {
  /** Whether the faults behind that have ended by now. */
  isOver(): boolean;
}

/** Remembers when faults kept each node from its disk or its peers. */
export class Hindrances {
  readonly #clock: Pick<Clock, 'nowNs'>;
  readonly #nodes: readonly NodeId[];
  readonly #aftermathNs: number;
  readonly #all: Hindrance[] = [];
  readonly #inForce = new Map<string, Hindrance>();

  constructor(clock: Pick<Clock, 'nowNs'>, nodes: readonly NodeId[], electionTimeoutMs = 0) {
    this.#aftermathNs =
      Math.max(MIN_AFTERMATH_MS, AFTERMATH_ELECTIONS * electionTimeoutMs) * NS_PER_MS;
    this.#clock = clock;
    this.#nodes = nodes;
  }

  begin(node: NodeId, problem: NodeProblem): void {
    this.#begin(`${node} ${problem}`, problem, [node]);
  }

  end(node: NodeId, problem: NodeProblem): void {
    this.#end(`${node} ${problem}`);
  }

  /** @param how tells apart the faults that may be on one link at a time */
  cut(links: readonly Link[], how: string): void {
    for (const [key, ends] of listStreams(links, how)) this.#begin(key, 'cut', ends);
  }

  /** @param jitterMs how much later the last connection may carry data again */
  join(links: readonly Link[], how: string, jitterMs = 0): void {
    for (const [key] of listStreams(links, how)) this.#end(key, jitterMs);
  }

  joinAll(): void {
    for (const [key, { problem }] of this.#inForce) if (problem === 'cut') this.#end(key);
  }

  /** When the last fault stopped hindering any node. Infinite while one does. */
  get calmSinceNs(): number {
    const faults = this.#all.filter(({ problem }) => problem !== 'away');
    return faults.reduce((latestNs, { endNs }) => Math.max(latestNs, endNs), -Infinity);
  }

  /**
   * What hindered a process at its exit, or just before.
   *
   * @param quorum missing while it starts, because then it may need each peer
   */
  find(node: NodeId, { startNs, exitNs, heardNs }: Lifetime, quorum?: Quorum): Hindered {
    const { voters = [], servesWithMajority } = quorum ?? {};
    const sinceNs = Math.max(startNs, exitNs - this.#aftermathNs);
    const recent = this.#all.filter(
      (hindrance) => hindrance.startNs <= heardNs && hindrance.endNs > sinceNs,
    );
    const stalls = recent.filter(
      (hindrance) => hindrance.problem === 'stalled disk' && hindrance.nodes[0] === node,
    );
    const cuts = recent.filter((hindrance) => this.#listLost(node, hindrance).length > 0);
    const lost = cuts.flatMap((cut) => this.#listLost(node, cut));
    const hasMajority =
      servesWithMajority !== false &&
      !lost.includes(OTHER_SERVICES) &&
      voters.filter((voter) => !lost.includes(voter)).length > voters.length / 2;
    // Nodes that have exited must not wait for each other, and only a node that runs is healed by a
    // client, or joins.
    const endsByItself = ({ problem }: Hindrance) => !/^(away|own|replaced)/.test(problem);
    const awaited = stalls.length > 0 ? stalls : cuts.filter(endsByItself);
    return {
      isKeptFromDisk: stalls.length > 0,
      isKeptFromPeers: lost.length > 0 && !hasMajority,
      mayNeedEachPeer: lost.length > 0 && hasMajority && servesWithMajority === undefined,
      isOver: () => awaited.every(({ endNs }) => endNs <= this.#clock.nowNs()),
    };
  }

  /**
   * Whom a node cannot reach because of one hindrance. A peer whose disk stalls may answer nobody.
   */
  #listLost(node: NodeId, { problem, nodes }: Hindrance): readonly NodeId[] {
    const isOther = (other: NodeId) => other !== node;
    if (problem === 'cut') return nodes.includes(node) ? nodes.filter(isOther) : [];
    if (!nodes.includes(node)) return nodes;
    if (problem === 'down' || problem === 'away' || problem === 'stalled disk') return [];
    return [OTHER_SERVICES, ...this.#nodes.filter(isOther)];
  }

  #begin(key: string, problem: Hindrance['problem'], nodes: readonly NodeId[]): void {
    if (this.#inForce.has(key)) return;
    const hindrance = { problem, nodes, startNs: this.#clock.nowNs(), endNs: Infinity };
    this.#inForce.set(key, hindrance);
    this.#all.push(hindrance);
  }

  #end(key: string, delayMs = 0): void {
    const hindrance = this.#inForce.get(key);
    if (hindrance !== undefined) hindrance.endNs = this.#clock.nowNs() + delayMs * NS_PER_MS;
    this.#inForce.delete(key);
  }
}

/** Requests and replies can be cut and healed apart. Clients are no peers. */
function* listStreams(links: readonly Link[], how: string): Generator<[string, NodeId[]]> {
  for (const { from, to, carries } of links) {
    if (!isNode(from) || !isNode(to)) continue;
    for (const part of carries === 'both' ? ['requests', 'replies'] : [carries])
      yield [`${from}>${to} ${part} ${how}`, [from, to]];
  }
}
