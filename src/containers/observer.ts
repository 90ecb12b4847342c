import type { Clock } from '../base/clock.ts';
import { LeaderTerms } from '../base/leader-terms.ts';
import type { OfferedRequests } from '../base/offered-requests.ts';
import { getPort, listReplicas, PROXY } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import type { ClientFactory, NodeAddress, NodeReport } from '../contract/client-factory.ts';
import type { NodeId, NodeStatus, Observation } from '../contract/system.ts';
import type { Clocks, NodeClocks } from './clocks.ts';
import type { ComposeProject } from './compose-project.ts';
import type { Holders } from './network/holders.ts';
import type { PortWatch } from './network/port-watch.ts';
import type { Traffic } from './network/rules.ts';
import type { NodeProcesses } from './node-processes.ts';

export interface ObserverOptions {
  readonly clock: Clock;
  readonly definition: Pick<ComposeProject, 'port' | 'roles'>;
  readonly processes: NodeProcesses;
  readonly holders: Holders;
  readonly portWatch: PortWatch;
  readonly clients: ClientFactory;
  /** The nodes' addresses on routes that no fault touches. */
  readonly control: ReadonlyMap<NodeId, NodeAddress>;
  readonly offered: OfferedRequests;
  /** Null if no clock will be skewed. */
  readonly clocks: Clocks | null;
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
  readonly traffic: Traffic | null;
  /** Null if no clock will be skewed, or if it has never asked for the time. */
  readonly clocks: NodeClocks | null;
}

/** Finds out what nodes do, as far as this is visible from outside. */
export class Observer {
  readonly #options: ObserverOptions;
  readonly #terms = new LeaderTerms();

  constructor(options: ObserverOptions) {
    this.#options = options;
  }

  async observe(hasTraffic: boolean, hasState: boolean): Promise<readonly Observation[]> {
    const { holders, offered } = this.#options;
    const all = await Promise.all(
      holders.nodes.map(({ node }) => this.#observeNode(node, hasTraffic, hasState)),
    );
    const terms = this.#terms.update(new Map(all.map(({ node, leads }) => [node, leads ?? null])));
    return all.map((raw) => ({
      node: raw.node,
      atNs: raw.atNs,
      status: raw.isServing ? this.#status(raw, terms.get(raw.node)) : null,
      wallOffsetMs: raw.isServing ? (raw.wallOffsetMs ?? raw.clocks?.wallOffsetMs ?? null) : null,
      offeredByClients: offered.to(raw.node),
    }));
  }

  /**
   * Asks a node whether it leads. A node that is cut off may accept connections (`isServing`) and
   * still not answer (`isAnswering`).
   */
  async ask(node: NodeId, hasState = false): Promise<Answer & { readonly isAnswering: boolean }> {
    const { processes, portWatch, definition, clients, control } = this.#options;
    const state = processes.state(node);
    if (state === 'down') return { isServing: false, isAnswering: false, leads: false };
    const address = control.get(node);
    const port = getPort(definition, node);
    const isOpen = port === null || portWatch.getPorts(node).open.has(port);
    // The kernel of a paused node would queue the questions, and the node would answer all of them
    // when it resumes.
    if (state === 'paused' || address === undefined || !isOpen) {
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
    // The node most likely read its clock halfway between question and answer.
    const wallOffsetMs = report.clock && report.clock.wallMs - (askedMs + Date.now()) / 2;
    const answer = { leads, report: { ...report, ...data }, wallOffsetMs };
    return { isServing: true, isAnswering: true, ...answer };
  }

  async #observeNode(
    node: NodeId,
    hasTraffic: boolean,
    hasState: boolean,
  ): Promise<RawObservation> {
    const { clock, processes, holders, clocks } = this.#options;
    const incarnation = processes.starts(node);
    const beforeNs = clock.nowNs();
    const [answer, traffic, read] = await Promise.all([
      this.ask(node, hasState),
      hasTraffic ? holders.traffic(node) : null,
      clocks?.read(node) ?? null,
    ]);
    const atNs = Math.round((beforeNs + clock.nowNs()) / 2);
    return { node, atNs, incarnation, traffic, clocks: read, ...answer };
  }

  #status(
    { node, atNs, incarnation, leads, traffic, clocks, report }: RawObservation,
    term: number | undefined,
  ): NodeStatus {
    const counters = traffic && { links: traffic.links, clients: traffic.clients };
    const clock = clocks && {
      clock: {
        monotonicMs: atNs / NS_PER_MS + clocks.monotonicOffsetMs,
        wallMs: Date.now() + clocks.wallOffsetMs,
      },
    };
    const status = { node, incarnation, ...counters, ...clock };
    if (leads === undefined) return { ...status, ...report };
    if (leads === null) return { ...status, role: 'unknown' };
    return leads
      ? { ...status, role: 'leader', term: term ?? 0, ...report }
      : { ...status, role: 'follower', term: this.#terms.latest, ...report };
  }
}
