import { dirname, join, resolve } from 'node:path';
import type { SessionOptions } from '../../../workloads/workload.ts';
import type { Clock } from '../../base/clock.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError } from '../../base/errors.ts';
import { clientHostOf } from '../../base/network.ts';
import { OfferedRequests } from '../../base/offered-requests.ts';
import { RealClock } from '../../base/real-clock.ts';
import { listReplicas } from '../../base/roles.ts';
import { maskKnownSecrets } from '../../base/secrets.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { ClientFactory } from '../../contract/client-factory.ts';
import type { CopiedPath } from '../../contract/copied-path.ts';
import type { NodePoints } from '../../contract/crash-points.ts';
import type { OutsideConnection } from '../../contract/outside.ts';
import type {
  Ability,
  AdminCommand,
  AdminCommandReply,
  ClientTraffic,
  Cluster,
  ClusterConfig,
  ClusterSession,
  DiskProblem,
  Link,
  NodeDisk,
  NodeId,
  Observation,
  Skew,
} from '../../contract/system.ts';
import type { UncutFiles } from '../../contract/uncut-files.ts';
import { RemoteOwnFaults } from '../remote/own-faults.ts';
import type { ComposeProject } from './compose-project.ts';
import { type ContainerState, Containers } from './engine/containers.ts';
import { nodeContainer, proxyName } from './engine/names.ts';
import { planCluster } from './layout.ts';
import { cleanRun } from './leftovers/clean.ts';
import type { Border } from './network/border.ts';
import { ToxiproxyWatch } from './network/toxiproxy-watch.ts';
import { type Exit, NodeProcesses } from './node-processes.ts';
import { Obstacles } from './project/obstacles.ts';
import { Restarts, SIGKILL_EXIT_CODE } from './restarts.ts';
import { saveNodes } from './save-nodes.ts';
import {
  type ClusterParts,
  findAddress,
  type RunningCluster,
  startCluster,
} from './start-cluster.ts';
import { VolumeFiles } from './volume-files.ts';

/**
 * The services of any compose project, started again in a separate project, with Toxiproxy between
 * the nodes. Call `stop` even if `start` fails. If the harness was killed, `clean` removes what it
 * left behind.
 */
export class ComposeCluster implements Cluster {
  readonly clock: Clock = new RealClock();
  readonly nodes: readonly NodeId[];
  readonly failure: Promise<Error>;
  ownFaults: RemoteOwnFaults | undefined;
  readonly #parts: ClusterParts;
  readonly #nodesFolder: string;
  readonly #clockProfiles: ClusterConfig['clockProfiles'];
  readonly #onDelay: (reason: string) => void;
  readonly #onMaskedLine: ClusterConfig['onMaskedLine'];
  readonly #toxiproxyWatch: ToxiproxyWatch;
  readonly #abort = new AbortController();
  /** Closes what this process has opened. */
  readonly #closers: (() => void)[] = [];
  /** The last start, crash or power cut of each node. */
  readonly #turns = new Map<NodeId, Promise<unknown>>();
  #fail: (error: Error) => void = () => {};
  #starting: Promise<RunningCluster> | null = null;
  #stopping: Promise<void> | null = null;
  #running: RunningCluster | null = null;
  #restarts: Restarts | null = null;
  #hasContainers = false;
  /** Null before the network exists, and once its connections were saved for good. */
  #border: Border | null = null;
  #outside: readonly OutsideConnection[] = [];
  readonly #mayDamage: boolean;
  #volumes: ReadonlyMap<NodeId, VolumeFiles> = new Map();

  /** @param config next to its `nodesFolder`, the file `docker/compose.json` is created */
  constructor(config: ClusterConfig, definition: ComposeProject, clients: ClientFactory) {
    const layout = planCluster(definition, config, clients.joinCluster !== undefined);
    const containers = new Containers(layout);
    this.nodes = config.nodes;
    this.#nodesFolder = resolve(config.nodesFolder);
    this.#clockProfiles = config.clockProfiles;
    this.#mayDamage = config.faults?.includes('damage') === true;
    this.#onDelay = config.onDelay ?? (() => {});
    this.#onMaskedLine = config.onMaskedLine;
    this.#parts = {
      definition,
      settings: config.settings,
      layout,
      containers,
      clients,
      clock: this.clock,
      processes: new NodeProcesses(layout, containers, (exit) => void this.#onExit(exit)),
      offered: new OfferedRequests(),
      obstacles: new Obstacles(config.areFaultsDrawn),
      workFolder: join(dirname(this.#nodesFolder), 'docker'),
    };
    this.#toxiproxyWatch = new ToxiproxyWatch(
      async () => this.#running?.toxics.version(),
      () => containers.toxiproxyState(),
    );
    const broken = new Promise<Error>((resolve) => {
      this.#fail = resolve;
    });
    this.failure = Promise.race([broken, this.#toxiproxyWatch.failure]);
  }

  get otherServices(): readonly string[] | undefined {
    const names = this.#running?.description.services.map(({ name }) => name);
    const { definition, processes } = this.#parts;
    return names?.filter((name) => !definition.nodes.includes(name) && processes.running.has(name));
  }

  get obstacles(): ReadonlyMap<Ability, string> {
    return this.#parts.obstacles.found;
  }

  async start(): Promise<void> {
    let createdNs = this.clock.nowNs();
    this.#starting = startCluster(this.#parts, {
      signal: this.#abort.signal,
      onCreating: () => {
        this.#hasContainers = true;
      },
      onOpened: (close) => {
        // Images are ready by now.
        createdNs = this.clock.nowNs();
        this.#closers.push(close);
      },
      onBorder: (border) => {
        this.#border = border;
      },
      onDelay: this.#onDelay,
      onFailure: (error) => {
        if (this.#running === null) this.#abort.abort(error);
        else if (this.#stopping === null) this.#fail(error);
      },
    });
    const running = await this.#starting;
    this.#abort.signal.throwIfAborted();
    this.#running = running;
    this.#restarts = this.#makeRestarts(running, (this.clock.nowNs() - createdNs) / NS_PER_MS);
    this.ownFaults = this.#makeOwnFaults(running);
    this.#toxiproxyWatch.start();
    if (!this.#mayDamage) return;
    const { layout, definition } = this.#parts;
    this.#volumes = await VolumeFiles.find(layout, listReplicas(definition, this.nodes));
  }

  /** Also saves the nodes' logs and data to `nodesFolder`. */
  async stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    try {
      await this.#stopping;
    } catch (error) {
      // Let the next call try again.
      this.#stopping = null;
      throw error;
    }
  }

  session(i: number, options: SessionOptions): ClusterSession {
    const { layout, clients, offered } = this.#parts;
    const running = this.#requireRunning();
    const host = clientHostOf(i);
    const addresses = this.nodes.map((node) =>
      findAddress(layout, running, node, proxyName(host, node)),
    );
    const access = running.gateway?.getAccess(host);
    return clients.session(addresses, options, (node) => offered.add(host, node), access);
  }

  async crash(node: NodeId): Promise<void> {
    this.#requireRunning();
    await this.#inTurn(node, () => this.#parts.processes.crash(node));
  }

  async shutDown(node: NodeId): Promise<'exited' | 'killed'> {
    this.#requireRunning();
    const { processes } = this.#parts;
    await processes.crash(node, 'stop');
    return processes.lastExitCode(node) === SIGKILL_EXIT_CODE ? 'killed' : 'exited';
  }

  async restart(node: NodeId): Promise<void> {
    await this.#stopAfterFailedSync(node);
    await this.#restarts?.restart(node, false);
  }

  async pause(node: NodeId): Promise<void> {
    const listener = this.#requireRunning().listeners.get(node);
    const { processes } = this.#parts;
    if (listener === undefined || processes.state(node) !== 'running') await processes.pause(node);
    else await listener.restDuring(() => processes.pause(node));
  }

  async resume(node: NodeId): Promise<void> {
    this.#requireRunning();
    await this.#parts.processes.resume(node);
  }

  /** @throws HarnessError unless the cluster was started with `ClusterConfig.powerCuts` */
  async powerCut(node: NodeId): Promise<void> {
    const { disks } = this.#requireRunning();
    if (disks === null) throw new HarnessError('this cluster was started without power cuts');
    const { processes } = this.#parts;
    await this.#inTurn(node, async () => {
      // All processes of the node are gone first, so none can see its disk fail.
      await processes.crash(node);
      await disks.cutPower(node);
    });
  }

  /** @throws HarnessError unless the cluster was started with `ClusterConfig.crashPoints` */
  async setDiskProblem(node: NodeId, problem: DiskProblem): Promise<void> {
    const listener = this.#requireRunning().listeners.get(node);
    if (!listener) throw new HarnessError('this cluster was started without crash points');
    await listener.setProblem(problem);
  }

  getCrashPoints(node: NodeId): NodePoints | undefined {
    return this.#running?.listeners.get(node);
  }

  getDisk(node: NodeId): NodeDisk | undefined {
    const volumes = this.#volumes.get(node);
    const change = (action: () => Promise<void>) => {
      this.#restarts?.damaged.set(node, null);
      return this.#inTurn(node, action);
    };
    return (
      volumes && {
        readFiles: () => this.#inTurn(node, () => volumes.readFiles()),
        writeFile: (path, bytes) => change(() => volumes.writeFile(path, bytes)),
        wipe: () => change(() => volumes.wipe()),
      }
    );
  }

  describeExit(node: NodeId): string | null {
    return this.#restarts?.damaged.get(node) ?? null;
  }

  async skew(node: NodeId, skew: Skew): Promise<void> {
    const { clocks } = this.#requireRunning();
    if (clocks === null) throw new HarnessError('this cluster was started without clock skew');
    await clocks.skew(node, skew);
  }

  /**
   * Checks that the nodes' clocks can be skewed as planned. All nodes must already serve clients.
   *
   * @throws UsageError that names the first node whose clock cannot be skewed, if the user wants that
   */
  async checkClocks(): Promise<void> {
    const { clocks } = this.#requireRunning();
    const { obstacles, layout } = this.#parts;
    await obstacles.attempt(['skew-wall', 'skew-rate'], () =>
      clocks?.check(layout.services, this.#clockProfiles),
    );
  }

  async block(links: readonly Link[]): Promise<void> {
    await this.#requireRunning().links.inject(links, { kind: 'block' });
  }

  async unblock(links: readonly Link[], jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.heal(links, 'block', jitterMs);
  }

  async slow(links: readonly Link[], latencyMs: number, jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.inject(links, { kind: 'slow', latencyMs, jitterMs });
  }

  async unslow(links: readonly Link[]): Promise<void> {
    await this.#requireRunning().links.heal(links, 'slow');
  }

  async hold(links: readonly Link[]): Promise<void> {
    await this.#requireRunning().links.inject(links, { kind: 'hold' });
  }

  async release(links: readonly Link[], jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.heal(links, 'hold', jitterMs);
  }

  async heal(): Promise<void> {
    const { links, clocks, listeners } = this.#requireRunning();
    const inState = (state: ContainerState): readonly NodeId[] =>
      this.nodes.filter((node) => this.#parts.processes.state(node) === state);
    // Nodes resume first: Toxiproxy hangs when it releases a lot of data to a paused node.
    await Promise.all(inState('paused').map((node) => this.resume(node)));
    await Promise.all([
      links.healAll(),
      ...[...listeners.values()].map((listener) => listener.setProblem({})),
      ...(clocks === null || this.obstacles.has('skew-wall')
        ? []
        : this.nodes.map((node) => clocks.skew(node, { offsetMs: 0, rate: 1 }))),
    ]);
    await Promise.all(this.nodes.map((node) => this.#stopAfterFailedSync(node)));
    await Promise.all(inState('down').map((node) => this.#restarts?.restart(node, true)));
    await this.ownFaults?.healAll();
  }

  async waitForRestarts(stop: { readonly stopped: boolean }): Promise<void> {
    await this.#restarts?.waitForAll(stop);
  }

  async order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    return await this.#requireRunning().observer.order(node, order);
  }

  async observe(hasTraffic = false, hasState = false): Promise<readonly Observation[]> {
    const seen = await this.#requireRunning().observer.observe(hasTraffic, hasState);
    for (const { node, status } of seen) if (status !== null) this.#restarts?.noteServing(node);
    return seen;
  }

  async inspect(): Promise<readonly NodeFacts[]> {
    return this.nodes.map(this.#requireRunning().inspect);
  }

  listCopies(): readonly CopiedPath[] {
    return this.#running?.copies ?? [];
  }

  async listUncutFiles(): Promise<readonly UncutFiles[]> {
    return (await this.#running?.disks?.checkCoverage(this.#parts.layout)) ?? [];
  }

  mask(text: string): string {
    return maskKnownSecrets(text);
  }

  async listOutsideConnections(): Promise<readonly OutsideConnection[]> {
    const ofServices = (await this.#border?.listConnections()) ?? this.#outside;
    return [...ofServices, ...(this.#parts.clients.listOutsideConnections?.() ?? [])];
  }

  async measureClients(): Promise<ClientTraffic | null> {
    const { clients, layout } = this.#parts;
    const otherAddresses = clients.listOtherAddresses?.();
    if (otherAddresses === undefined) return null;
    const { holders, gateway } = this.#requireRunning();
    const traffic = await Promise.all(this.nodes.map((node) => holders.traffic(node)));
    const counts = traffic.flatMap((one) =>
      layout.clientHosts.map((host) => one.clients[host] ?? 0),
    );
    const requests = counts.reduce((sum, count) => sum + count, gateway?.otherRequests ?? 0);
    return { requests, otherAddresses, linkSharing: clients.linkSharing };
  }

  #makeOwnFaults({ control, observer }: RunningCluster): RemoteOwnFaults | undefined {
    const { clients, layout } = this.#parts;
    const findPlace = (node: NodeId) => {
      const address = control.get(node);
      if (address === undefined || !observer.isListening(node)) return null;
      return { control: address, exec: ['docker', 'exec', nodeContainer(layout, node)] };
    };
    return clients.faults && new RemoteOwnFaults(clients.faults, findPlace);
  }

  /** A correct store may refuse all writes after a failed sync, until its operator restarts it. */
  async #stopAfterFailedSync(node: NodeId): Promise<void> {
    if (this.#requireRunning().listeners.get(node)?.hasFailedSync) await this.crash(node);
  }

  #makeRestarts(running: RunningCluster, firstStartMs: number): Restarts {
    const { definition, layout, processes, containers } = this.#parts;
    const { restarting, portWatch, observer, links } = running;
    return new Restarts({
      clock: this.clock,
      services: layout.services,
      restarting,
      firstStartMs,
      restartMs: definition.timeouts?.restartMs,
      processes: {
        start: (node) => this.#inTurn(node, () => processes.start(node)),
        state: (node) => processes.state(node),
      },
      ask: async (node) => {
        await portWatch.update(node);
        return await observer.ask(node);
      },
      hasExcuse: () => links.hasFaults || this.ownFaults?.isAnyLasting === true,
      hasListener: layout.hasCrashPoints,
      inspect: running.inspect,
      readLog: (node) => containers.readLog(node),
      fail: (error) => this.#fail(error),
    });
  }

  /**
   * Keeps the starts, crashes and power cuts of a node apart. Otherwise it could start on a disk that is
   * being shut down.
   */
  #inTurn<T>(node: NodeId, action: () => Promise<T>): Promise<T> {
    const done = (this.#turns.get(node) ?? Promise.resolve()).then(action, action);
    this.#turns.set(node, done);
    return done;
  }

  async #stop(): Promise<void> {
    const { layout, clients, containers } = this.#parts;
    this.#abort.abort(new HarnessError('the cluster was stopped while it was starting'));
    this.#toxiproxyWatch.stop();
    await this.#starting?.catch(() => null);
    for (const close of this.#closers.splice(0)) close();
    await clients.close();
    if (!this.#hasContainers) return;
    try {
      await saveNodes(layout, this.#nodesFolder, containers.mask, this.#onMaskedLine);
    } finally {
      this.#outside = (await this.#border?.listConnections()) ?? this.#outside;
      this.#border = null;
      await cleanRun(layout.runId);
    }
  }

  /** Reports a node that exited unexpectedly. During the start, `start` does this. */
  async #onExit(exit: Exit): Promise<void> {
    if (this.#running === null || this.#stopping !== null) return;
    const isTraced = this.#parts.layout.trace?.exitCodes.includes(exit.exitCode);
    if (isTraced && !this.#restarts?.damaged.has(exit.node)) return;
    const listener = this.#running.listeners.get(exit.node);
    // A correct store may stop when its disk fails or hangs.
    const isExcused = () => listener?.hasFailedSync || listener?.problem.isStalled;
    if (isExcused()) return;
    // The news of a failed sync may still be on its way.
    await listener?.update().catch(() => {});
    if (isExcused()) return;
    await this.#restarts?.onExit(exit);
  }

  /** @throws HarnessError if the cluster has not started, is stopping, or has lost its Toxiproxy */
  #requireRunning(): RunningCluster {
    this.#toxiproxyWatch.assertRunning();
    if (this.#stopping !== null) throw new HarnessError('the cluster is stopping');
    if (this.#running === null) throw new HarnessError('the cluster has not started yet');
    return this.#running;
  }
}
