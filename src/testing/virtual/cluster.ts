import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Timer } from '../../base/clock.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError } from '../../base/errors.ts';
import type { Hindrances } from '../../base/exits/hindrances.ts';
import type { LifeEvents } from '../../base/exits/life-events.ts';
import { clientHostOf } from '../../base/network.ts';
import type { ClientFactory, NodeAddress } from '../../contract/client-factory.ts';
import type { NodePoints } from '../../contract/crash-points.ts';
import type { FastClock } from '../../contract/fast-clock.ts';
import type { Replacement, ReplacementOrders } from '../../contract/replacement.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  ClientTraffic,
  Clock,
  ClusterSession,
  DiskProblem,
  Link,
  Loss,
  NodeDisk,
  NodeId,
  Observation,
  SessionOptions,
  Skew,
} from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import { nodeContainer } from '../../runtimes/containers/engine/names.ts';
import { planCluster } from '../../runtimes/containers/layout.ts';
import { NodeProcesses } from '../../runtimes/containers/node-processes.ts';
import { replaceNode } from '../../runtimes/containers/recreation/replace-node.ts';
import { Restarts } from '../../runtimes/containers/restarts.ts';
import { type NodeProbe, Observer } from '../../runtimes/remote/observer.ts';
import { RemoteOwnFaults } from '../../runtimes/remote/own-faults.ts';
import type { SystemDefinition } from '../../user-stores/compose/definition.ts';
import type { EngineCluster } from '../../user-stores/compose/engine.ts';
import { VirtualContainers } from './containers.ts';
import type { StopKind } from './flaws.ts';
import type { ReplicaSet } from './replica-set.ts';
import { driverHosts, type RouteOptions, Routes } from './routes.ts';

const HEARTBEAT_MS = 100;
/** About what Docker needs to create a cluster, and to remove it. */
const START_MS = 8000;
const STOP_MS = 4000;

/**
 * The virtual store as a cluster in containers. The product's own classes keep track of its
 * processes, judge their exits, restart, replace and observe them. `../cluster-contract.ts` holds
 * it to what `ComposeCluster` does.
 */
export class VirtualCluster implements EngineCluster {
  readonly clock: Clock;
  readonly nodes: readonly NodeId[];
  readonly speed: number;
  readonly fastClock: FastClock | undefined;
  readonly failure: Promise<Error>;
  readonly lives: LifeEvents;
  readonly ownFaults: RemoteOwnFaults | undefined;
  readonly set: ReplicaSet;
  readonly routes: Routes;
  readonly #definition: SystemDefinition;
  readonly #clients: ClientFactory;
  readonly #hasDriver: boolean;
  readonly #containers: VirtualContainers;
  readonly #processes: NodeProcesses;
  readonly #observer: Observer;
  readonly #control = new Map<NodeId, NodeAddress>();
  #fail: (error: Error) => void = () => {};
  #restarts: Restarts | undefined;
  #heartbeats: Timer | undefined;
  #stopping: Promise<void> | undefined;

  constructor(
    set: ReplicaSet,
    definition: SystemDefinition,
    clients: ClientFactory,
    options: RouteOptions & { readonly hasDriver: boolean },
  ) {
    const { config, machine } = set;
    const layout = planCluster(definition, config);
    const clock = machine.makeClock();
    this.clock = clock;
    this.nodes = config.nodes;
    this.speed = layout.speed;
    this.fastClock = this.speed > 1 ? set.clock : undefined;
    this.set = set;
    this.routes = new Routes(set, options);
    this.#definition = definition;
    this.#clients = clients;
    this.#hasDriver = options.hasDriver;
    this.#containers = new VirtualContainers(
      set,
      options.flaws ?? {},
      (node, kind, exitCode = 0) => {
        const timeMs = machine.readDate().getTime();
        this.#processes.handle({ kind, exitCode, timeMs, container: nodeContainer(layout, node) });
      },
    );
    this.#processes = new NodeProcesses(
      layout,
      this.#containers,
      clock,
      definition.electionTimeoutMs,
    );
    this.lives = this.#processes.events;
    const sources = { probe: this.#makeProbe(layout.hasClocks), offered: this.routes.offered };
    this.#observer = new Observer({
      clock,
      definition,
      clients,
      control: this.#control,
      ...sources,
    });
    const findPlace = (node: NodeId) =>
      set.get(node).isAnswering ? { control: this.#getAddress(node), exec: [] } : null;
    this.ownFaults =
      clients.faults && new RemoteOwnFaults(clients.faults, findPlace, this.#processes.hindrances);
    this.failure = new Promise((resolve) => {
      this.#fail = resolve;
    });
  }

  get delays(): Hindrances {
    return this.#processes.hindrances;
  }

  async start(): Promise<void> {
    const { set, routes, clock } = this;
    await routes.open();
    for (const replica of set.replicas) {
      replica.release = String(set.config.settings.release ?? replica.release);
      this.#control.set(replica.node, this.#getAddress(replica.node));
    }
    this.#saveProject();
    await clock.sleep(START_MS);
    this.#heartbeats = set.machine.beat(HEARTBEAT_MS, () => set.beat());
    await Promise.all(this.nodes.map((node) => this.#processes.start(node)));
    while (set.replicas.some(({ state }) => state === 'starting')) await clock.sleep(HEARTBEAT_MS);
    const dead = set.replicas.find(({ state }) => state === 'down');
    if (dead !== undefined) throw new HarnessError(`${dead.name} exited while it was starting`);
    await this.#clients.setUpStore?.(routes.listAddresses('control'), new AbortController().signal);
    this.#restarts = this.#makeRestarts();
  }

  /** All its data are on volumes, and all its clocks can be changed. */
  checkFiles(write: () => Promise<void>): Promise<void> {
    return write();
  }

  async checkClocks(): Promise<void> {}

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  session(i: number, options: SessionOptions): ClusterSession {
    const host = clientHostOf(i);
    const { routes } = this;
    const onRequest = (node: NodeId) => routes.offered.add(host, node);
    const session = this.#clients.session(routes.listAddresses(host), options, onRequest);
    if (!this.#hasDriver) return session;
    return {
      ...session,
      invoke: (invocation) => driverHosts.run(host, () => session.invoke(invocation)),
    };
  }

  crash(node: NodeId): Promise<void> {
    return this.#end(node, 'crash');
  }

  async shutDown(node: NodeId): Promise<'exited'> {
    await this.#end(node, 'shutdown');
    return 'exited';
  }

  powerCut(node: NodeId): Promise<void> {
    return this.#end(node, 'power-cut');
  }

  async tornPowerCut(node: NodeId, seed: number): Promise<readonly TornFile[]> {
    await this.#end(node, 'torn power-cut');
    return [{ node, path: 'log-0', unsyncedPages: 2, keptPages: seed % 2 }];
  }

  async restart(node: NodeId): Promise<void> {
    await this.#restarts?.restart(node);
  }

  async retryStart(node: NodeId, stop: { readonly stopped: boolean }): Promise<boolean> {
    return (await this.#restarts?.retry(node, stop)) === true;
  }

  async setRelease(node: NodeId, release: string): Promise<void> {
    this.#require(this.set.config.upgrade, 'an upgrade');
    await this.crash(node);
    this.set.get(node).release = release;
  }

  async replaceNode(node: NodeId, orders: ReplacementOrders): Promise<Replacement> {
    this.#require(this.set.config.faults?.includes('replace-node'), 'replacements');
    return await replaceNode({
      ...orders,
      node,
      clock: this.clock,
      hindrances: this.#processes.hindrances,
      listPeers: () =>
        this.nodes.filter((other) => other !== node && this.#observer.isListening(other)),
      ask: async (step, peer) =>
        (await this.#clients.askToReplace?.(
          step,
          this.#getAddress(peer),
          this.#getAddress(node),
        )) ?? { isDone: false, reason: 'is missing', isDefinite: true },
      renew: async () => this.#wipe(node),
    });
  }

  pause(node: NodeId): Promise<void> {
    return this.#processes.pause(node);
  }

  resume(node: NodeId): Promise<void> {
    return this.#processes.resume(node);
  }

  async setDiskProblem(node: NodeId, problem: DiskProblem): Promise<void> {
    this.#require(this.set.config.crashPoints, 'crash points');
    this.#processes.hindrances[problem.isStalled ? 'begin' : 'end'](node, 'stalled disk');
    this.set.get(node).disk.setProblem(problem);
  }

  getCrashPoints(node: NodeId): NodePoints | undefined {
    return this.set.config.crashPoints ? this.set.get(node).disk : undefined;
  }

  getDisk(node: NodeId): NodeDisk {
    const replica = this.set.get(node);
    const damage = async (action: () => unknown) => {
      Object.assign(this.#processes.get(node), { isDamaged: true, lastExit: null });
      action();
    };
    return {
      readFiles: async () =>
        new Map(
          replica.applied === null
            ? []
            : [['log-0', Buffer.from(JSON.stringify([...replica.data]))]],
        ),
      writeFile: () => damage(() => Object.assign(replica, { isCorrupted: true })),
      wipe: () => damage(() => this.#wipe(node)),
    };
  }

  describeExit(node: NodeId): string | null {
    const { isDamaged, lastExit } = this.#processes.get(node);
    return isDamaged && lastExit
      ? `it exited with code ${lastExit.code}: ${lastExit.lastWords}`
      : null;
  }

  async skew(node: NodeId, skew: Skew): Promise<void> {
    this.set.get(node).skew(skew);
  }

  async block(links: readonly Link[]): Promise<void> {
    this.#processes.hindrances.cut(links, 'block');
    this.set.links.change(links, { isBlocked: true });
  }

  async unblock(links: readonly Link[]): Promise<void> {
    this.set.links.change(links, { isBlocked: false });
    this.#processes.hindrances.join(links, 'block', 0);
  }

  async hold(links: readonly Link[]): Promise<void> {
    this.#processes.hindrances.cut(links, 'hold');
    this.set.links.change(links, { isHeld: true });
  }

  async release(links: readonly Link[]): Promise<void> {
    this.set.links.change(links, { isHeld: false });
    this.#processes.hindrances.join(links, 'hold', 0);
  }

  async slow(links: readonly Link[], latencyMs: number): Promise<void> {
    this.set.links.change(links, { latencyMs });
  }

  unslow(links: readonly Link[]): Promise<void> {
    return this.slow(links, 0);
  }

  async disturb(links: readonly Link[], loss: Loss | null): Promise<void> {
    this.#processes.hindrances[loss === null ? 'join' : 'cut'](links, 'lossy');
    this.set.links.change(links, { dropPercent: loss?.dropPercent ?? 0 });
  }

  async resetConnections(links: readonly Link[]): Promise<number> {
    this.#processes.hindrances.cut(links, 'reset');
    this.#processes.hindrances.join(links, 'reset');
    return this.set.links.reset(links);
  }

  async heal(): Promise<void> {
    await Promise.all(this.nodes.map((node) => this.resume(node)));
    this.set.links.healAll();
    this.#processes.hindrances.joinAll();
    for (const node of this.nodes) {
      await this.skew(node, { offsetMs: 0, rate: 1 });
      if (this.set.config.crashPoints) await this.setDiskProblem(node, {});
    }
    await this.#restarts?.restartAll();
    await this.ownFaults?.healAll();
  }

  get hasFailingStarts(): boolean | undefined {
    return this.#restarts?.hasFailingStarts;
  }

  async waitForRestarts(stop: { readonly stopped: boolean }): Promise<void> {
    await this.#restarts?.waitForAll(stop);
  }

  order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    return this.#observer.order(node, order);
  }

  async observe(hasTraffic = false, hasState = false): Promise<readonly Observation[]> {
    const seen = await this.#observer.observe(hasTraffic, hasState);
    for (const { node, status } of seen) if (status !== null) this.#restarts?.noteServing(node);
    return seen;
  }

  async inspect(): Promise<readonly NodeFacts[]> {
    return this.nodes.map((node) => this.#inspect(node));
  }

  async measureClients(): Promise<ClientTraffic> {
    const counts = this.nodes.flatMap((node) =>
      Object.values(this.set.links.countTraffic(node).clients),
    );
    return { requests: counts.reduce((sum, count) => sum + count, 0), otherAddresses: [] };
  }

  #require(preparation: unknown, what: string): void {
    if (!preparation) throw new HarnessError(`this cluster was started without ${what}`);
  }

  #getAddress(node: NodeId): NodeAddress {
    return this.routes.listAddresses('control')[node - 1] as NodeAddress;
  }

  async #end(node: NodeId, how: StopKind): Promise<void> {
    const isPowerCut = how !== 'crash' && how !== 'shutdown';
    if (isPowerCut) this.#require(this.set.config.powerCuts, 'power cuts');
    this.#containers.stopKinds.set(node, how);
    await this.#processes.stop(node, isPowerCut ? 'power cut' : how);
  }

  #wipe(node: NodeId): void {
    Object.assign(this.set.get(node), { data: new Map(), applied: null, isCorrupted: false });
  }

  #inspect(node: NodeId): NodeFacts {
    const { name, state } = this.set.get(node);
    const { port } = this.#definition;
    if (state === 'down') return { name, port, exitCode: this.#processes.lastExitCode(node) };
    return { name, port, ports: { open: state === 'serving' ? [port] : [], local: [] } };
  }

  #makeProbe(hasClocks: boolean): NodeProbe {
    const { set } = this;
    return {
      getState: (node) => {
        const { state, isAnswering } = set.get(node);
        return state === 'down' ? state : isAnswering ? 'listening' : 'silent';
      },
      countStarts: (node) => this.#processes.starts(node),
      countTraffic: async (node) => set.links.countTraffic(node),
      countAffectedCalls: (node) => this.getCrashPoints(node) && set.get(node).disk.affectedCalls,
      readClocks: async (node) => (hasClocks ? set.get(node).readClocks() : null),
    };
  }

  #makeRestarts(): Restarts {
    const { timeouts, allowedExits, servesWithMajority } = this.#definition;
    return new Restarts({
      clock: this.clock,
      services: new Map(this.set.replicas.map(({ node, name }) => [node, name])),
      restarting: new Set(),
      firstStartMs: START_MS,
      restartMs: timeouts.restartMs,
      allowedExits,
      isKnownExit: this.set.config.isKnownExit,
      quorum: { voters: this.nodes, servesWithMajority },
      processes: this.#processes,
      containers: this.#containers,
      hasListener: this.set.config.crashPoints,
      ask: (node) => this.#observer.ask(node),
      hasFailedSync: async (node) => this.set.get(node).disk.hasFailedSync,
      inspect: (node) => this.#inspect(node),
      fail: this.#fail,
    });
  }

  /** `share` reads the images of a run from this file. */
  #saveProject(): void {
    const { config, replicas } = this.set;
    const services = replicas.map(({ name, release }) => [name, { image: `virtual:${release}` }]);
    const folder = join(config.nodesFolder, '../docker');
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      join(folder, 'compose.json'),
      JSON.stringify({ services: Object.fromEntries(services) }),
    );
  }

  async #stop(): Promise<void> {
    await this.#processes.close();
    await this.#clients.close();
    this.#heartbeats?.cancel();
    this.routes.close();
    this.#containers.saveLogs();
    await this.clock.sleep(STOP_MS);
  }
}
