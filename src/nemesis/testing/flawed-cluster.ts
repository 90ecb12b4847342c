import { NS_PER_MS } from '../../base/time.ts';
import type { Replacement, ReplacementOrders } from '../../contract/replacement.ts';
import type {
  AdminCommand,
  DiskProblem,
  Link,
  Loss,
  NodeId,
  NodeStatus,
  Skew,
} from '../../contract/system.ts';
import { TraceMemory } from '../../invariants/write-trace.ts';
import type { Status } from '../../store/server/protocol.ts';
import { SimCluster } from '../../systems/raft-kv/sim/sim-cluster.ts';
import { listStreams, streamName } from '../targets/links.ts';

/** Ways in which the cluster does not do what it was told. */
export interface Flaws {
  /** Blocked links still let everything pass. */
  readonly leaky?: boolean;
  /** Skews change no clock. */
  readonly ignoresSkew?: boolean;
  /** A restart takes this much longer. */
  readonly slowToStartMs?: number;
  /** Nodes that went down stay down. */
  readonly dead?: boolean;
  /** How long a replaced node needs to join. Default: 1 s */
  readonly joinMs?: number;
  /** Paused nodes still answer. */
  readonly awake?: boolean;
  /** When client host `c1` writes to every node. Default: never. */
  readonly clientMs?: readonly [from: number, until: number];
  /** Orders get no answer, are refused, or are accepted but never carried out. */
  readonly orders?: 'unanswered' | 'refused' | 'forgotten';
  /** Every ambush reports that it hit these nodes. */
  readonly ambushed?: readonly NodeId[];
  /** The first call of this method rejects. */
  readonly failing?: 'block' | 'crash';
  /** What nodes report instead of their status. */
  readonly reports?: (status: Status, atMs: number) => NodeStatus;
}

/** For `Flaws.reports`: nodes count no messages. */
export function withoutTraffic(status: Status): NodeStatus {
  const none = { requestsOffered: 0, requestsReceived: 0, repliesOffered: 0, repliesReceived: 0 };
  const peers = Object.keys(status.links);
  return { ...status, links: Object.fromEntries(peers.map((peer) => [peer, none])) };
}

export const ELECTION_TIMEOUT_MS = 100;
const CLIENT_PAUSE_MS = 20;

/** The simulated cluster with flaws. It notes everything that is done to it. */
export class FlawedCluster extends SimCluster {
  /** Every call that changes something, in order: `crash 3`, `block 1>2 requests`. */
  readonly calls: string[] = [];
  /** The streams that should be blocked now, such as `n1>n2 requests`. */
  readonly blocked: Set<string> = new Set();
  readonly #flaws: Flaws;
  #failing: Flaws['failing'];
  /** When the test began, on the cluster's clock. */
  startNs = 0;

  constructor(nodes: number, flaws: Flaws = {}) {
    super({
      seed: 1,
      nodes: Array.from({ length: nodes }, (_, i) => i + 1),
      clients: 1,
      settings: { electionTimeoutMs: ELECTION_TIMEOUT_MS, heartbeatMs: 30, reads: 'log' },
      clockProfiles: {},
      powerCuts: true,
      nodesFolder: new TraceMemory(),
      runId: 'test',
    });
    this.#flaws = flaws;
    this.#failing = flaws.failing;
  }

  /** How long the test has taken. */
  get nowMs(): number {
    return (this.clock.nowNs() - this.startNs) / NS_PER_MS;
  }

  /** Starts all nodes and lets `leader` lead them. The time of the test begins then. */
  async startWith(leader: NodeId): Promise<this> {
    await this.start();
    await this.elect(leader);
    this.startNs = this.clock.nowNs();
    void this.#write();
    return this;
  }

  /** Hands leadership to a node and waits until all others follow it. */
  async elect(id: NodeId): Promise<void> {
    for (;;) {
      const statuses = (await super.observe()).flatMap(({ status }) => status ?? []);
      if (statuses.every(({ leader }) => leader === id)) return;
      const now = statuses.find(({ role }) => role === 'leader')?.node;
      if (now !== undefined && now !== id)
        await this.orderAnyway(now, { type: 'transfer', to: id });
      await this.clock.sleep(20);
    }
  }

  /** Gives an order that is carried out, whatever the flaws are. */
  orderAnyway(id: NodeId, order: AdminCommand): ReturnType<SimCluster['order']> {
    return super.order(id, order);
  }

  /** Only n5 needs more than its grace period. */
  async shutDown(id: NodeId): Promise<'exited' | 'killed'> {
    this.calls.push(`shut down ${id}`);
    await super.crash(id);
    return id === 5 ? 'killed' : 'exited';
  }

  async setRelease(id: NodeId, release: string): Promise<void> {
    this.#call(`give ${id} ${release}`);
  }

  async replaceNode(id: NodeId, orders: ReplacementOrders): Promise<Replacement> {
    await orders.whileDown(async () => this.#call(`wipe ${id}`));
    const joinedMs = this.nowMs + (this.#flaws.joinMs ?? 1000);
    while (this.nowMs < joinedMs) {
      if (orders.isOutOfTime())
        return { outcome: 'unfinished', step: 'promoteNode', reason: 'threw' };
      await this.clock.sleep(100);
    }
    this.#call(`joined ${id}`);
    return { outcome: 'replaced' };
  }

  override async crash(id: NodeId): Promise<void> {
    this.#call(`crash ${id}`, 'crash');
    await super.crash(id);
  }

  override async powerCut(id: NodeId): Promise<void> {
    this.#call(`powerCut ${id}`);
    await super.powerCut(id);
  }

  override async restart(id: NodeId): Promise<void> {
    this.#call(`restart ${id}`);
    const { slowToStartMs, dead } = this.#flaws;
    if (slowToStartMs !== undefined) await this.clock.sleep(slowToStartMs);
    if (!dead) await super.restart(id);
  }

  override async pause(id: NodeId): Promise<void> {
    this.#call(`pause ${id}`);
    if (!this.#flaws.awake) await super.pause(id);
  }

  override async resume(id: NodeId): Promise<void> {
    this.#call(`resume ${id}`);
    await super.resume(id);
  }

  override async block(links: readonly Link[]): Promise<void> {
    this.#call(`block ${namesOf(links)}`, 'block');
    for (const stream of listStreams(links)) this.blocked.add(streamName(stream));
    if (!this.#flaws.leaky) await super.block(links);
  }

  override async unblock(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.#call(`unblock ${namesOf(links)}${within(jitterMs)}`);
    for (const stream of listStreams(links)) this.blocked.delete(streamName(stream));
    await super.unblock(links, jitterMs);
  }

  override async slow(links: readonly Link[], latencyMs: number, jitterMs = 0): Promise<void> {
    this.#call(`slow ${namesOf(links)} by ${latencyMs}+${jitterMs}`);
    await super.slow(links, latencyMs, jitterMs);
  }

  override async unslow(links: readonly Link[]): Promise<void> {
    this.#call(`unslow ${namesOf(links)}`);
    await super.unslow(links);
  }

  override async hold(links: readonly Link[]): Promise<void> {
    this.#call(`hold ${namesOf(links)}`);
    await super.hold(links);
  }

  override async release(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.#call(`release ${namesOf(links)}${within(jitterMs)}`);
    await super.release(links, jitterMs);
  }

  override async disturb(links: readonly Link[], loss: Loss | null): Promise<void> {
    this.#call(`disturb ${namesOf(links)} ${JSON.stringify(loss)}`);
    await super.disturb(links, loss);
  }

  override async setDiskProblem(id: NodeId, problem: DiskProblem): Promise<void> {
    this.#call(`disk ${id} ${JSON.stringify(problem)}`);
    await super.setDiskProblem(id, problem);
  }

  override async ambush(nodes: readonly NodeId[]): Promise<void> {
    this.#call(`ambush ${nodes.join()}`);
    await super.ambush(nodes);
  }

  override async endAmbush(): Promise<readonly NodeId[]> {
    this.#call('end ambush');
    const hit = await super.endAmbush();
    return this.#flaws.ambushed ?? hit;
  }

  override async skew(id: NodeId, skew: Skew): Promise<void> {
    this.#call(`skew ${id} ${JSON.stringify(skew)}`);
    if (!this.#flaws.ignoresSkew) await super.skew(id, skew);
  }

  override async order(id: NodeId, order: AdminCommand): ReturnType<SimCluster['order']> {
    this.#call(`order ${id} ${JSON.stringify(order)}`);
    const { orders } = this.#flaws;
    if (orders === 'unanswered') return null;
    if (orders === 'refused') return { ok: false, error: 'not_caught_up' } as never;
    if (orders === 'forgotten') return { ok: true } as never;
    return super.order(id, order);
  }

  override async observe(hasTraffic?: boolean): ReturnType<SimCluster['observe']> {
    const observed = await super.observe(hasTraffic);
    const { reports } = this.#flaws;
    if (reports === undefined) return observed;
    return observed.map((each) => ({
      ...each,
      status: each.status && (reports(each.status, this.nowMs) as Status),
    }));
  }

  #call(call: string, method?: Flaws['failing']): void {
    this.calls.push(call);
    if (method === undefined || this.#failing !== method) return;
    this.#failing = undefined;
    throw new Error(`${method} failed`);
  }

  async #write(): Promise<void> {
    const [fromMs, untilMs] = this.#flaws.clientMs ?? [0, 0];
    const client = this.client(0);
    const command = { op: 'put', key: 'x', value: 1 } as const;
    if (fromMs > 0) await this.clock.sleep(fromMs);
    while (this.nowMs < untilMs) {
      for (const node of this.nodes) void client.request(node, { command }, 100);
      await this.clock.sleep(CLIENT_PAUSE_MS);
    }
  }
}

function within(jitterMs: number): string {
  return jitterMs === 0 ? '' : ` within ${jitterMs} ms`;
}

function namesOf(links: readonly Link[]): string {
  return listStreams(links).map(streamName).join(', ');
}
