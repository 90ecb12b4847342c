import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError } from '../../../base/errors.ts';
import { OTHER_SERVICES } from '../../../base/network.ts';
import { hashOf } from '../../../base/random.ts';
import type { ClientHost, Link, NodeId } from '../../../contract/system.ts';
import { controlProxyName, proxyName } from '../engine/names.ts';
import { FIRST_PROXY_PORT, LAST_PROXY_PORT, type Route } from '../layout.ts';
import type { Holders } from './holders.ts';
import {
  acceptRules,
  cutRules,
  delayRules,
  harnessRules,
  type LossyStream,
  lossRules,
  NO_DELAYS,
  NO_REDIRECTS,
  otherServicesRules,
  redirectRule,
} from './rules.ts';
import { countConnections } from './sockets.ts';
import {
  faultKey,
  findStreams,
  type LinkFault,
  listDirections,
  type ProxyStream,
  streamKey,
  type Toxics,
} from './toxics.ts';

const RELEASE_POLL_MS = 100;
/** For so many polls, a running receiver may leave a stream clogged after its hold has ended. */
const RELEASE_POLLS = 20;

/** What is needed to cut and heal the links of a cluster. */
export interface LinksOptions {
  readonly toxics: Toxics;
  /** Its address in the nodes' network. */
  readonly toxiproxyAddress: string;
  readonly holders: Holders;
  isPaused(node: NodeId): Promise<boolean>;
}

/**
 * All links between nodes, and from clients to nodes. A link between two nodes has one route
 * through Toxiproxy for each port on which the other node listens.
 */
export class Links {
  readonly #options: LinksOptions;
  #routes: readonly Route[] = [];
  /** Also counts closed routes, because their ports of Toxiproxy stay in the rules. */
  #openedRoutes = 0;
  readonly #openPorts = new Set<string>();
  /**
   * The faults in force, by stream and kind. They are also injected on routes that are opened
   * later.
   */
  readonly #inForce = new Map<string, readonly [ProxyStream, LinkFault]>();
  /** The share of packets that each stream loses. One that has lost some stays here, with 0. */
  readonly #dropPercents = new Map<string, number>();
  /** How often connections were delayed. */
  #delays = 0;
  /** Ends when no stream is overdue. */
  #releasing: Promise<void> = Promise.resolve();
  #turn: Promise<unknown> = Promise.resolve();

  constructor(options: LinksOptions) {
    this.#options = options;
  }

  /** Opens routes for which the nodes already have rules. */
  open(routes: readonly Route[]): Promise<void> {
    return this.#inTurn(() => this.#open(routes));
  }

  /** Opens the missing routes from all other nodes to these ports of a node. */
  async openPorts(to: NodeId, ports: Iterable<number>): Promise<void> {
    const findFresh = () => [...ports].filter((port) => !this.#openPorts.has(`${to}:${port}`));
    // A restarted node need not wait for faults that begin or end meanwhile.
    if (findFresh().length === 0) return;
    await this.#inTurn(async () => {
      const { holders } = this.#options;
      const fresh = findFresh();
      if (fresh.length === 0) return;
      const peers = holders.nodes.filter(({ node }) => node !== to);
      if (peers.length === 0) return;
      const routes = fresh
        .flatMap((port) => peers.map(({ node: from }) => ({ from, to, port })))
        .map((route, i) => this.#addProxyPort(route, i));
      await this.#open(routes);
      const accept = routes.flatMap((route) => acceptRules(route, holders.find(route.from)));
      await holders.setRules(to, accept.join('\n'));
      await this.#redirectPeersOf(to);
      for (const port of fresh) this.#openPorts.add(`${to}:${port}`);
    });
  }

  /** Undoes `openPorts`. */
  closePorts(to: NodeId, ports: readonly number[]): Promise<void> {
    return this.#inTurn(async () => {
      const closed = this.#routes.filter(
        (route) => typeof route.from === 'number' && route.to === to && ports.includes(route.port),
      );
      this.#routes = this.#routes.filter((route) => !closed.includes(route));
      for (const port of ports) this.#openPorts.delete(`${to}:${port}`);
      await this.#redirectPeersOf(to);
      await Promise.all(closed.map(({ name }) => this.#options.toxics.remove(name)));
    });
  }

  /**
   * Opens the route from this machine to a port of a node, unless it exists.
   *
   * @returns where it begins in the run's network, as `address:port`
   */
  openFromMachine(from: ClientHost | 'control', to: NodeId, port: number): Promise<string> {
    return this.#inTurn(async () => {
      const { holders, toxiproxyAddress } = this.#options;
      let route = this.#routes.find(
        (known) => known.from === from && known.to === to && known.port === port,
      );
      if (route === undefined) {
        route = this.#addProxyPort({ from, to, port }, 0);
        await holders.setRules(to, harnessRules(route));
        await this.#open([route]);
      }
      return `${toxiproxyAddress}:${route.proxyPort}`;
    });
  }

  /**
   * Injects a fault on all routes of these links. UDP and other protocols can only be blocked, not
   * slowed.
   */
  inject(links: readonly Link[], fault: LinkFault): Promise<void> {
    return this.#inTurn(async () => {
      const streams = findStreams(links);
      for (const stream of streams)
        this.#inForce.set(faultKey(stream, fault.kind), [stream, fault]);
      await this.#options.toxics.inject(findRouteStreams(streams, this.#routes), fault);
      await this.#setCutRules();
    });
  }

  /**
   * @param jitterMs each connection carries data again after a part of this time. Default: at once
   */
  heal(links: readonly Link[], kind: LinkFault['kind'], jitterMs = 0): Promise<void> {
    return this.#inTurn(async () => {
      const streams = findStreams(links);
      for (const stream of streams) this.#inForce.delete(faultKey(stream, kind));
      if (jitterMs > 0) await this.#delayConnections(streams, jitterMs);
      // The rules go first. They would drop the packets with which Toxiproxy closes the connections
      // of healed links.
      await this.#setCutRules();
      await this.#options.toxics.heal(findRouteStreams(streams, this.#routes), kind);
      this.#releaseLater();
    });
  }

  /** As `Cluster.resetConnections`. */
  closeConnections(links: readonly Link[]): Promise<number> {
    return this.#inTurn(async () => {
      const streams = findRouteStreams(findStreams(links), this.#routes);
      const routes = this.#routes.filter(({ name }) => streams.some(({ proxy }) => proxy === name));
      const ports = routes.map(({ proxyPort }) => proxyPort);
      const count = await countConnections(this.#options.holders.sidecar, ports);
      // A hold in the other direction would keep one end from learning that the connection closed.
      await this.#options.toxics.close(routes.flatMap(({ name }) => listDirections(name)));
      return count;
    });
  }

  /** As `Cluster.listBacklogs`. */
  listBacklogs(links: readonly Link[]): Promise<readonly Link[]> {
    return this.#inTurn(async () => {
      const hasBacklog = await this.#options.toxics.findBacklogs();
      return links.filter((link) =>
        findRouteStreams(findStreams([link]), this.#routes).some(hasBacklog),
      );
    });
  }

  /** Toxiproxy sees no packets, so the receivers' firewalls drop them. 0 ends the loss. */
  dropPackets(links: readonly Link[], percent: number): Promise<void> {
    return this.#inTurn(async () => {
      for (const stream of findStreams(links)) this.#dropPercents.set(streamKey(stream), percent);
      await this.#setCutRules();
    });
  }

  /** Paused nodes must resume first: this waits until all held data is on its way. */
  async healAll(): Promise<void> {
    await this.#inTurn(async () => {
      this.#inForce.clear();
      this.#dropPercents.clear();
      const { holders, toxics } = this.#options;
      await Promise.all(holders.nodes.map(({ node }) => holders.setRules(node, NO_DELAYS)));
      await this.#setCutRules();
      await toxics.healAll();
      this.#releaseLater();
    });
    await this.#releasing;
  }

  #releaseLater(): void {
    this.#releasing = this.#releasing.then(() => this.#releaseOverdue());
    // `healAll` reports a failure.
    this.#releasing.catch(() => {});
  }

  /**
   * Delivers held data as soon as its receiver reads again. A paused node cannot tell the
   * difference. A running one may wait for another connection of the same route, so those are
   * closed in the end.
   */
  async #releaseOverdue(): Promise<void> {
    const { toxics } = this.#options;
    const isWaiting = () => toxics.overdue.length > 0 || toxics.isLagging;
    if (!isWaiting()) return;
    do {
      const unread = await this.#keepUnpaused(toxics.overdue);
      for (let poll = 0; poll < RELEASE_POLLS && isWaiting(); poll++) {
        await sleep(RELEASE_POLL_MS);
        await this.#inTurn(() => toxics.release());
      }
      await this.#inTurn(async () => {
        const stillUnread = toxics.overdue.filter((stream) => unread.includes(stream));
        await toxics.reset(await this.#keepUnpaused(stillUnread));
      });
    } while (toxics.overdue.length > 0);
  }

  /** The streams whose receiver is not paused. */
  async #keepUnpaused(streams: readonly ProxyStream[]): Promise<readonly ProxyStream[]> {
    const questions = streams.map(async ({ proxy, stream }) => {
      const route = this.#routes.find(({ name }) => name === proxy);
      const receiver = stream === 'upstream' ? route?.to : route?.from;
      return typeof receiver === 'number' && (await this.#options.isPaused(receiver));
    });
    const isPaused = await Promise.all(questions);
    return streams.filter((_, i) => !isPaused[i]);
  }

  async #open(routes: readonly Route[]): Promise<void> {
    const { toxics, holders } = this.#options;
    const proxies = routes.map(({ name, to, proxyPort: port }) => ({
      name,
      port,
      upstream: `${holders.find(to).address}:${port}`,
    }));
    await toxics.populate({ proxies });
    this.#routes = [...this.#routes, ...routes];
    this.#openedRoutes += routes.length;
    for (const [stream, fault] of this.#inForce.values()) {
      await toxics.inject(findRouteStreams([stream], routes), fault);
    }
    if (this.#inForce.size + this.#dropPercents.size > 0) await this.#setCutRules();
  }

  /** Lets the other nodes use the routes that exist now. */
  async #redirectPeersOf(changed: NodeId): Promise<void> {
    const { holders, toxiproxyAddress } = this.#options;
    const peers = holders.nodes.filter(({ node }) => node !== changed);
    const redirects = peers.map(({ node }) => {
      const own = this.#routes.filter(({ from }) => from === node);
      const rules = own.map((route) =>
        redirectRule(route, holders.find(route.to), toxiproxyAddress),
      );
      return holders.setRules(node, [NO_REDIRECTS, ...rules].join('\n'));
    });
    await Promise.all(redirects);
  }

  /** Lets each connection on these streams carry data only after a time of its own. */
  async #delayConnections(streams: readonly ProxyStream[], jitterMs: number): Promise<void> {
    const { holders } = this.#options;
    this.#delays += 1;
    const healed = new Set(findRouteStreams(streams, this.#routes).map(streamKey));
    const delays = holders.nodes.map(async ({ node }) => {
      // Data arrives at the node that accepted the connection, or at the one that opened it.
      const arriving = this.#routes.filter(
        ({ name: proxy, from, to }) =>
          (to === node && healed.has(streamKey({ proxy, stream: 'upstream' }))) ||
          (from === node && healed.has(streamKey({ proxy, stream: 'downstream' }))),
      );
      if (arriving.length === 0) return;
      const ports = arriving.map(({ proxyPort }) => proxyPort);
      await holders.setRules(node, delayRules(ports, jitterMs, hashOf(this.#delays, node)));
    });
    await Promise.all(delays);
  }

  #addProxyPort<R extends Pick<Route, 'from' | 'to' | 'port'>>(
    route: R,
    offset: number,
  ): R & Route {
    const proxyPort = FIRST_PROXY_PORT + this.#openedRoutes + offset;
    if (proxyPort > LAST_PROXY_PORT) {
      throw new HarnessError(`the nodes listen on too many ports; the last one is ${route.port}`);
    }
    const { from, to, port } = route;
    const link = from === 'control' ? controlProxyName(to) : proxyName(from, to);
    return { ...route, name: `${link}:${port}`, proxyPort };
  }

  async #setCutRules(): Promise<void> {
    const { holders, toxiproxyAddress } = this.#options;
    const canRewrite = await holders.canRewrite();
    const listFaults = (from: NodeId, to: NodeId, stream: ProxyStream['stream']) =>
      (['block', 'hold', 'slow'] as const).filter((kind) =>
        this.#inForce.has(faultKey({ proxy: proxyName(from, to), stream }, kind)),
      );
    const isCut = (from: NodeId, to: NodeId, stream: ProxyStream['stream']): boolean =>
      listFaults(from, to, stream).includes('block');
    const isStopped = (from: NodeId, to: NodeId) =>
      listFaults(from, to, 'upstream').some((kind) => kind !== 'slow');
    const setRules = holders.nodes.map(({ node }) => {
      const peers = holders.nodes.filter((peer) => peer.node !== node);
      const cuts = peers.map((peer) => ({
        peer,
        losesRequests: isCut(peer.node, node, 'upstream'),
        requestPorts: this.#listProxyPorts(peer.node, node),
        losesReplies: isCut(node, peer.node, 'downstream'),
        replyPorts: this.#listProxyPorts(node, peer.node),
        losesDatagrams: isStopped(peer.node, node),
        isUnheard: isCut(node, peer.node, 'upstream'),
        onRequests: listFaults(node, peer.node, 'upstream'),
        onReplies: listFaults(peer.node, node, 'downstream'),
      }));
      const others = otherServicesRules(
        [toxiproxyAddress, ...peers.map(({ address }) => address)],
        {
          isSendingCut: isStopped(node, OTHER_SERVICES),
          isReceivingCut: isStopped(OTHER_SERVICES, node),
        },
        canRewrite,
      );
      const losses = lossRules(this.#listLossyStreams(node));
      return holders.setRules(node, [cutRules(cuts), others, losses].join('\n'));
    });
    await Promise.all(setRules);
  }

  #listLossyStreams(receiver: NodeId): readonly LossyStream[] {
    return this.#options.holders.nodes.flatMap((peer) => {
      const both = [
        { carries: 'requests', from: peer.node, to: receiver, stream: 'upstream' },
        { carries: 'replies', from: receiver, to: peer.node, stream: 'downstream' },
      ] as const;
      return both.flatMap(({ carries, from, to, stream }) => {
        const link = { proxy: proxyName(from, to), stream };
        const dropPercent = this.#dropPercents.get(streamKey(link));
        if (dropPercent === undefined) return [];
        const isHeld = this.#inForce.has(faultKey(link, 'hold'));
        return [{ peer, carries, ports: this.#listProxyPorts(from, to), dropPercent, isHeld }];
      });
    });
  }

  #listProxyPorts(from: NodeId, to: NodeId): readonly number[] {
    return this.#routes
      .filter((route) => route.from === from && route.to === to)
      .map(({ proxyPort }) => proxyPort);
  }

  /**
   * Makes one change at a time. Otherwise a route that is opened while its link is cut could escape
   * the fault.
   */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => {});
    return done;
  }
}

/** Translates streams of links into the streams of all their routes. */
function findRouteStreams(
  streams: readonly ProxyStream[],
  routes: readonly Route[],
): readonly ProxyStream[] {
  return streams.flatMap(({ proxy, stream }) =>
    routes
      .filter(({ from, to }) => from !== 'control' && proxyName(from, to) === proxy)
      .map(({ name }) => ({ proxy: name, stream })),
  );
}
