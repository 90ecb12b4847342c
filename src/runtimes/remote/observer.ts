import type { Clock } from '../../base/clock.ts';
import { LeaderTerms } from '../../base/leader-terms.ts';
import type { OfferedRequests } from '../../base/offered-requests.ts';
import { getPort, listReplicas, PROXY, type WithRoles } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { ClientFactory, NodeAddress, NodeReport } from '../../contract/client-factory.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  NodeId,
  NodeStatus,
  Observation,
} from '../../contract/system.ts';

/** A node is silent if its process exists, but is paused or has not opened its port. */
export type NodeState = 'down' | 'silent' | 'listening';

/** The time that a node last read from its clocks. */
export interface NodeClocks {
  /** How far its wall clock was ahead of the time that all nodes share. */
  readonly wallOffsetMs: number;
  /** The same for its monotonic clock. It changes only by the clock's rate. */
  readonly monotonicOffsetMs: number;
}

type Counters = Pick<NodeStatus, 'links' | 'clients'>;

/** What a runtime knows about its nodes without asking the store. */
export interface NodeProbe {
  getState(node: NodeId): NodeState;
  /** How often the node's process has started. */
  countStarts(node: NodeId): number;
  countTraffic(node: NodeId): Promise<Counters>;
  /** As `Observation.affectedDiskCalls`. */
  countAffectedCalls?(node: NodeId): number | undefined;
  /** Null if its clocks are not skewed, or if it has never asked for the time. */
  readClocks?(node: NodeId): Promise<NodeClocks | null>;
}

/** What is needed to observe the nodes of a cluster. */
export interface ObserverOptions {
  readonly clock: Clock;
  readonly definition: WithRoles & { readonly port: number };
  readonly probe: NodeProbe;
  readonly clients: ClientFactory;
  /** The nodes' addresses on routes that no fault touches. */
  readonly control: ReadonlyMap<NodeId, NodeAddress>;
  readonly offered: OfferedRequests;
  /** If so, a time that a node reports says nothing about its skew, and only the probe does. */
  readonly hasFastClocks?: boolean;
}

/** What a node answered. */
interface Answer {
  /** Whether its process runs and accepts connections. */
  readonly isServing: boolean;
  /** Null if unknown now, undefined if the client never reports it. */
  readonly leads: boolean | null | undefined;
  /** What else it said about itself. */
  readonly report?: NodeReport | undefined;
  /** How far its wall clock was off, if it reported its time. */
  readonly wallOffsetMs?: number | undefined;
}

/** What one node reported, before terms are computed from the reports of all nodes. */
interface RawObservation extends Answer {
  readonly node: NodeId;
  readonly atNs: number;
  readonly incarnation: number;
  /** Null if nobody asked. */
  readonly traffic: Counters | null;
  readonly clocks: NodeClocks | null;
}

/** Finds out what nodes do, as far as this is visible from outside, and gives them orders. */
export class Observer {
  readonly #options: ObserverOptions;
  readonly #terms: LeaderTerms;
  #hasObserved = false;

  constructor(options: ObserverOptions) {
    this.#options = options;
    this.#terms = new LeaderTerms(options.clients.setUpStore !== undefined);
  }

  async observe(hasTraffic: boolean, hasState: boolean): Promise<readonly Observation[]> {
    const { control, offered, probe } = this.#options;
    // What came before the run, such as the first write, says nothing about the keys that it uses.
    if (!this.#hasObserved) offered.clear();
    this.#hasObserved = true;
    const all = await Promise.all(
      [...control.keys()].map((node) => this.#observeNode(node, hasTraffic, hasState)),
    );
    const terms = this.#terms.update(new Map(all.map(({ node, leads }) => [node, leads ?? null])));
    return all.map((raw) => ({
      node: raw.node,
      atNs: raw.atNs,
      status: raw.isServing ? this.#status(raw, terms.get(raw.node)) : null,
      ...(raw.traffic?.links &&
        !raw.isServing &&
        probe.getState(raw.node) === 'silent' && {
          silent: { incarnation: raw.incarnation, links: raw.traffic.links },
        }),
      wallOffsetMs: raw.isServing ? (raw.wallOffsetMs ?? raw.clocks?.wallOffsetMs ?? null) : null,
      offeredByClients: offered.to(raw.node),
      affectedDiskCalls: probe.countAffectedCalls?.(raw.node),
    }));
  }

  /**
   * Asks a node whether it leads. A node that is cut off may accept connections (`isServing`) and
   * still not answer (`isAnswering`).
   */
  async ask(node: NodeId, hasState = false): Promise<Answer & { readonly isAnswering: boolean }> {
    const { probe, definition, clients, control } = this.#options;
    const state = probe.getState(node);
    if (state === 'down') return { isServing: false, isAnswering: false, leads: false };
    const address = control.get(node);
    const port = getPort(definition, node);
    // The kernel of a paused node would queue the questions, and the node would answer all of them
    // when it resumes.
    if (state === 'silent' || address === undefined) {
      return { isServing: false, isAnswering: false, leads: null };
    }
    if (!listReplicas(definition, [...control.keys()]).includes(node)) {
      return { isServing: true, isAnswering: true, leads: undefined, report: { role: PROXY } };
    }
    if (port === null) return { isServing: true, isAnswering: true, leads: undefined };
    const askedMs = Date.now();
    const [report, data] = await Promise.all([
      clients.status?.(address),
      hasState ? clients.state?.(address) : undefined,
    ]);
    if (report === undefined) {
      const leads = await clients.leads?.(address);
      return { isServing: true, isAnswering: leads !== null, leads, report: { ...data } };
    }
    if (report === null) return { isServing: true, isAnswering: false, leads: null };
    const leads = report.role === 'leader';
    if (this.#options.hasFastClocks) {
      const { clock, ...others } = report;
      return { isServing: true, isAnswering: true, leads, report: { ...others, ...data } };
    }
    // The node most likely read its clock halfway between question and answer.
    const wallOffsetMs = report.clock && report.clock.wallMs - (askedMs + Date.now()) / 2;
    const answer = { leads, report: { ...report, ...data }, wallOffsetMs };
    return { isServing: true, isAnswering: true, ...answer };
  }

  isListening(node: NodeId): boolean {
    return this.#options.probe.getState(node) === 'listening';
  }

  /** As `Cluster.order`. A paused node gets none, because it would execute it when it resumes. */
  async order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    const { clients, control } = this.#options;
    const find = (each: NodeId) => (this.isListening(each) ? control.get(each) : undefined);
    const address = find(node);
    if (address === undefined) return null;
    const reply = await clients.order?.(address, order);
    if (reply !== undefined) return reply;
    if (order.type !== 'transfer' || order.to === null || clients.lead === undefined) {
      return { ok: false, error: 'this store does not know this order' };
    }
    const successor = find(order.to);
    return successor === undefined ? null : await clients.lead(successor, address);
  }

  async #observeNode(
    node: NodeId,
    hasTraffic: boolean,
    hasState: boolean,
  ): Promise<RawObservation> {
    const { clock, probe } = this.#options;
    const incarnation = probe.countStarts(node);
    const beforeNs = clock.nowNs();
    const [answer, traffic, read] = await Promise.all([
      this.ask(node, hasState),
      hasTraffic ? probe.countTraffic(node) : null,
      probe.readClocks?.(node) ?? null,
    ]);
    const atNs = Math.round((beforeNs + clock.nowNs()) / 2);
    return { node, atNs, incarnation, traffic, clocks: read, ...answer };
  }

  #status(
    { node, atNs, incarnation, leads, traffic, clocks, report }: RawObservation,
    term: number | undefined,
  ): NodeStatus {
    const clock = clocks && {
      clock: {
        monotonicMs: atNs / NS_PER_MS + clocks.monotonicOffsetMs,
        wallMs: Date.now() + clocks.wallOffsetMs,
      },
    };
    const status = { node, incarnation, ...traffic, ...clock };
    if (leads === undefined) return { ...status, ...report };
    if (leads === null) return { ...status, role: 'unknown' };
    const shard = this.#terms.hasShards && ({ leadsShard: true } as const);
    const known = {
      ...(report?.term === undefined && ({ isTermCounted: true } as const)),
      ...report,
    };
    return leads
      ? { ...status, role: 'leader', term: term ?? 0, ...shard, ...known }
      : { ...status, role: 'follower', term: this.#terms.latest, ...known };
  }
}
