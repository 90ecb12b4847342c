import { dirname, join, resolve } from 'node:path';
import type { SessionOptions } from '../../../workloads/workload.ts';
import type { Clock } from '../../base/clock.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError, type ShortageError } from '../../base/errors.ts';
import type { Hindrances } from '../../base/exits/hindrances.ts';
import { SIGKILL_EXIT_CODE } from '../../base/exits/judge-exit.ts';
import type { LifeEvents } from '../../base/exits/life-events.ts';
import { clientHostOf } from '../../base/network.ts';
import { OfferedRequests } from '../../base/offered-requests.ts';
import { RealClock } from '../../base/real-clock.ts';
import { listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { ClientFactory } from '../../contract/client-factory.ts';
import type { CopiedPath } from '../../contract/copied-path.ts';
import type { NodePoints } from '../../contract/crash-points.ts';
import type { FastClock } from '../../contract/fast-clock.ts';
import type { OutsideConnection } from '../../contract/outside.ts';
import type { Replacement, ReplacementOrders } from '../../contract/replacement.ts';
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
  Loss,
  NodeDisk,
  NodeId,
  Observation,
  Skew,
} from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import type { UncutFiles } from '../../contract/uncut-files.ts';
import { LIST_SOCKETS, parseSockets } from '../remote/listening-ports.ts';
import { RemoteOwnFaults } from '../remote/own-faults.ts';
import type { ComposeProject } from './compose-project.ts';
import { DiskFaults } from './disks-faults.ts';
import { Containers } from './engine/containers.ts';
import { nodeContainer, proxyName } from './engine/names.ts';
import { planCluster } from './layout.ts';
import { cleanRun } from './leftovers/clean.ts';
import type { Border } from './network/border.ts';
import { type Holders, runIn } from './network/holders.ts';
import { ToxiproxyWatch } from './network/toxiproxy-watch.ts';
import { NodeProcesses } from './node-processes.ts';
import { Obstacles } from './project/obstacles.ts';
import { Recreation } from './recreation/recreation.ts';
import { Restarts } from './restarts.ts';
import { killServices, retimeTrace, saveNodes } from './save-nodes.ts';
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
  /**
   * Toxiproxy delays 1,024 reads of a connection at once. The delay of further data begins when
   * there is room.
   */
  readonly mayExceedDelays = true;
  ownFaults: RemoteOwnFaults | undefined;
  readonly #parts: ClusterParts;
  readonly #nodesFolder: string;
  readonly #clockProfiles: ClusterConfig['clockProfiles'];
  readonly #onDelay: (reason: string) => void;
  readonly #isKnownExit: ClusterConfig['isKnownExit'];
  readonly #onMaskedLine: ClusterConfig['onMaskedLine'];
  readonly #toxiproxyWatch: ToxiproxyWatch;
  readonly #abort = new AbortController();
  /** Closes what this process has opened. */
  readonly #closers: (() => void)[] = [];
  #fail: (error: Error) => void = () => {};
  #starting: Promise<RunningCluster> | null = null;
  #stopping: Promise<void> | null = null;
  #running: RunningCluster | null = null;
  #restarts: Restarts | null = null;
  #diskFaults: DiskFaults | null = null;
  #recreation: Recreation | null = null;
  #hasContainers = false;
  #shortage: ShortageError | null = null;
  /** Null before the network exists, and once its connections were saved for good. */
  #border: Border | null = null;
  #holders: Holders | null = null;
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
    this.#isKnownExit = config.isKnownExit;
    this.#parts = {
      definition,
      settings: config.settings,
      upgrade: config.upgrade,
      mayReplace: config.faults?.includes('replace-node') === true,
      layout,
      containers,
      clients,
      clock: this.clock,
      processes: new NodeProcesses(layout, containers, this.clock, definition.electionTimeoutMs),
      offered: new OfferedRequests(),
      mayPause: config.faults?.includes('pause') ?? false,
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

  get speed(): number {
    return this.#parts.layout.speed;
  }

  get loadPerCore(): number | undefined {
    return this.#running?.load.perCore;
  }

  get kernel(): string | undefined {
    return this.#running?.kernel;
  }

  get fastClock(): FastClock | undefined {
    return (this.speed > 1 && this.#running?.clocks) || undefined;
  }

  get delays(): Hindrances {
    return this.#parts.processes.hindrances;
  }

  get lives(): LifeEvents {
    return this.#parts.processes.events;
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
      onNetwork: (holders, border) => {
        this.#holders = holders;
        this.#border = border;
      },
      onDelay: this.#onDelay,
      onShortage: (error) => this.#onShortage(error),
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
    const { disks, listeners } = running;
    this.#diskFaults = disks && new DiskFaults(disks, listeners, this.#parts.processes);
    const logs = { nodesFolder: this.#nodesFolder, onMaskedLine: this.#onMaskedLine };
    this.#recreation = new Recreation(this.#parts, running, logs);
    const { layout, definition, obstacles, mayReplace } = this.#parts;
    const findVolumes = async (fault: string) => {
      const replicas = listReplicas(definition, this.nodes);
      this.#volumes = await VolumeFiles.find(layout, running.project.helper, replicas, fault);
    };
    if (this.#mayDamage) await findVolumes('damage');
    if (mayReplace) await obstacles.attempt(['replace'], () => findVolumes('replace-node'));
  }

  /**
   * Does a first write.
   *
   * @throws UsageError if the run has an upgrade, and that would lose the write
   */
  async checkFiles(write: () => Promise<void>): Promise<void> {
    await (this.#parts.upgrade ? this.#recreation?.checkFiles(write) : write());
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
    await this.#parts.processes.stop(node, 'crash');
  }

  async shutDown(node: NodeId): Promise<'exited' | 'killed'> {
    this.#requireRunning();
    const { processes } = this.#parts;
    await processes.stop(node, 'shutdown');
    return processes.lastExitCode(node) === SIGKILL_EXIT_CODE ? 'killed' : 'exited';
  }

  async restart(node: NodeId): Promise<void> {
    await this.#stopAfterFailedSync(node);
    await this.#restarts?.restart(node);
  }

  async retryStart(node: NodeId, stop: { readonly stopped: boolean }): Promise<boolean> {
    const hasStarted = await this.#restarts?.retry(node, stop);
    // Otherwise a start that we have prevented would count against the store.
    if (this.#shortage !== null) throw this.#shortage;
    return hasStarted === true;
  }

  async setRelease(node: NodeId, release: string): Promise<void> {
    this.#requireRunning();
    await this.#recreation?.recreate(node, { release });
  }

  /** @throws HarnessError unless `ClusterConfig.faults` had `replace-node` */
  async replaceNode(node: NodeId, orders: ReplacementOrders): Promise<Replacement> {
    this.#requireRunning();
    const disk = this.#volumes.get(node);
    if (disk && this.#recreation) return await this.#recreation.replace(node, disk, orders);
    throw new HarnessError('this cluster was started without replacements');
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
    await this.#requireDiskFaults().cutPower(node);
  }

  /** @throws HarnessError as `powerCut` does */
  async tornPowerCut(node: NodeId, seed: number): Promise<readonly TornFile[]> {
    return await this.#requireDiskFaults().cutPower(node, seed);
  }

  #requireDiskFaults(): DiskFaults {
    this.#requireRunning();
    if (!this.#diskFaults) throw new HarnessError('this cluster was started without power cuts');
    return this.#diskFaults;
  }

  /** @throws HarnessError unless the cluster was started with `ClusterConfig.crashPoints` */
  async setDiskProblem(node: NodeId, problem: DiskProblem): Promise<void> {
    const listener = this.#requireRunning().listeners.get(node);
    if (!listener) throw new HarnessError('this cluster was started without crash points');
    const { hindrances } = this.#parts.processes;
    if (problem.isStalled) hindrances.begin(node, 'stalled disk');
    await listener.setProblem(problem);
    if (!listener.problem.isStalled) hindrances.end(node, 'stalled disk');
  }

  getCrashPoints(node: NodeId): NodePoints | undefined {
    return this.#running?.listeners.get(node);
  }

  getDisk(node: NodeId): NodeDisk | undefined {
    const volumes = this.#volumes.get(node);
    const { processes } = this.#parts;
    const change = (action: () => Promise<void>) => {
      Object.assign(processes.get(node), { isDamaged: true, lastExit: null });
      return processes.inTurn(node, action);
    };
    return (
      volumes && {
        readFiles: () => processes.inTurn(node, () => volumes.readFiles()),
        writeFile: (path, bytes) => change(() => volumes.writeFile(path, bytes)),
        wipe: () => change(() => volumes.wipe()),
      }
    );
  }

  describeExit(node: NodeId): string | null {
    const { isDamaged, lastExit } = this.#parts.processes.get(node);
    if (!isDamaged || lastExit === null) return null;
    return [`it exited with code ${lastExit.code}`, lastExit.lastWords].filter(Boolean).join(': ');
  }

  async skew(node: NodeId, skew: Skew): Promise<void> {
    const { clocks } = this.#requireRunning();
    if (clocks === null) throw new HarnessError('this cluster was started without clock skew');
    await clocks.skew(node, skew);
  }

  /**
   * Checks that the nodes' clocks can be skewed as planned, and that all services follow a fast
   * clock. All nodes must already serve clients.
   *
   * @throws UsageError that names the first service that does not follow, or the first node whose
   *   clock cannot be skewed, if the user wants that
   */
  async checkClocks(): Promise<void> {
    const { clocks, hosts, fastOthers } = this.#requireRunning();
    const { obstacles, layout, processes } = this.#parts;
    if (this.speed > 1) {
      const others = fastOthers
        .filter((name) => processes.running.has(name))
        .map(async (name) => {
          const holder = hosts.find(({ service }) => service === name)?.container;
          const ports = holder === undefined ? '' : await runIn(holder, LIST_SOCKETS);
          return { name, isListening: parseSockets(ports).open.size > 0 };
        });
      // This shows all that a skew needs, too.
      return await clocks?.checkSpeed(layout.services, await Promise.all(others));
    }
    await obstacles.attempt(['skew-wall', 'skew-rate'], () =>
      clocks?.check(layout.services, this.#clockProfiles),
    );
  }

  async block(links: readonly Link[]): Promise<void> {
    this.#parts.processes.hindrances.cut(links, 'block');
    await this.#requireRunning().links.inject(links, { kind: 'block' });
  }

  async unblock(links: readonly Link[], jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.heal(links, 'block', jitterMs);
    this.#parts.processes.hindrances.join(links, 'block', jitterMs);
  }

  async slow(links: readonly Link[], latencyMs: number, jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.inject(links, { kind: 'slow', latencyMs, jitterMs });
  }

  async unslow(links: readonly Link[]): Promise<void> {
    await this.#requireRunning().links.heal(links, 'slow');
  }

  /**
   * A few lost packets in a row stall a connection for seconds, so a node may take this for a cut.
   */
  async disturb(links: readonly Link[], loss: Loss | null): Promise<void> {
    this.#parts.processes.hindrances[loss === null ? 'join' : 'cut'](links, 'lossy');
    await this.#requireRunning().links.dropPackets(links, loss?.dropPercent ?? 0);
  }

  /** A node may give up when it loses its connections, as after a short cut. */
  async resetConnections(links: readonly Link[]): Promise<number> {
    const { hindrances } = this.#parts.processes;
    hindrances.cut(links, 'reset');
    const count = await this.#requireRunning().links.closeConnections(links);
    hindrances.join(links, 'reset');
    return count;
  }

  async hold(links: readonly Link[]): Promise<void> {
    this.#parts.processes.hindrances.cut(links, 'hold');
    await this.#requireRunning().links.inject(links, { kind: 'hold' });
  }

  async listBacklogs(links: readonly Link[]): Promise<readonly Link[]> {
    return await this.#requireRunning().links.listBacklogs(links);
  }

  async release(links: readonly Link[], jitterMs = 0): Promise<void> {
    await this.#requireRunning().links.heal(links, 'hold', jitterMs);
    this.#parts.processes.hindrances.join(links, 'hold', jitterMs);
  }

  async heal(): Promise<void> {
    const { links, clocks, listeners } = this.#requireRunning();
    // Nodes resume first, because held data waits for a paused node.
    await Promise.all(this.nodes.map((node) => this.resume(node)));
    await Promise.all([
      links.healAll(),
      ...[...listeners.keys()].map((node) => this.setDiskProblem(node, {})),
      ...(clocks === null || this.obstacles.has('skew-wall')
        ? []
        : this.nodes.map((node) => clocks.skew(node, { offsetMs: 0, rate: 1 }))),
    ]);
    this.#parts.processes.hindrances.joinAll();
    await Promise.all(this.nodes.map((node) => this.#stopAfterFailedSync(node)));
    await this.#restarts?.restartAll();
    await this.ownFaults?.healAll();
  }

  get hasFailingStarts(): boolean | undefined {
    return this.#restarts?.hasFailingStarts;
  }

  async waitForRestarts(stop: { readonly stopped: boolean }): Promise<void> {
    await this.#restarts?.waitForAll(stop);
    if (this.speed === 1 || stop.stopped) return;
    const { clocks, observer } = this.#requireRunning();
    const { layout, processes } = this.#parts;
    for (const [node, name] of layout.services) {
      const stoppedMs = processes.get(node).lastEnd?.logMs ?? 0;
      await clocks?.checkRejoined(node, name, stoppedMs, () => observer.isListening(node));
    }
  }

  async order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    for (const id of this.nodes) {
      const record = this.#parts.processes.get(id);
      record.isRemoved = isRemovedBy(order, id) ?? record.isRemoved ?? false;
    }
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
    // Killed nodes cannot be searched.
    if (this.#shortage !== null) return [];
    return (await this.#running?.disks?.checkCoverage(this.#parts.layout)) ?? [];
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
    const counts = traffic.flatMap((counters) =>
      layout.clientHosts.map((host) => counters.clients[host] ?? 0),
    );
    const requests = counts.reduce((sum, count) => sum + count, gateway?.otherRequests ?? 0);
    return { requests, otherAddresses, linkSharing: clients.linkSharing };
  }

  #makeOwnFaults({ control, observer }: RunningCluster): RemoteOwnFaults | undefined {
    const { clients, layout, processes } = this.#parts;
    const findPlace = (node: NodeId) => {
      const address = control.get(node);
      if (address === undefined || !observer.isListening(node)) return null;
      return { control: address, exec: ['docker', 'exec', nodeContainer(layout, node)] };
    };
    return clients.faults && new RemoteOwnFaults(clients.faults, findPlace, processes.hindrances);
  }

  /** A correct store may refuse all writes after a failed sync, until its operator restarts it. */
  async #stopAfterFailedSync(node: NodeId): Promise<void> {
    if (this.#requireRunning().listeners.get(node)?.hasFailedSync) await this.crash(node);
  }

  #makeRestarts(running: RunningCluster, firstStartMs: number): Restarts {
    const { definition, layout, processes, containers } = this.#parts;
    const { restarting, portWatch, observer, listeners } = running;
    return new Restarts({
      clock: this.clock,
      services: layout.services,
      restarting,
      firstStartMs,
      restartMs: definition.timeouts?.restartMs,
      allowedExits: definition.allowedExits,
      isKnownExit: this.#isKnownExit,
      tracedCodes: layout.trace?.exitCodes,
      quorum: {
        voters: listReplicas(definition, this.nodes),
        servesWithMajority: definition.servesWithMajority,
      },
      processes,
      containers,
      ask: async (node) => {
        await portWatch.update(node);
        return await observer.ask(node);
      },
      hasFailedSync: async (node) => {
        const listener = listeners.get(node);
        // The news may still be on its way.
        await listener?.update().catch(() => {});
        return listener?.hasFailedSync === true;
      },
      hasListener: layout.hasCrashPoints,
      inspect: running.inspect,
      fail: (error) => this.#fail(error),
    });
  }

  /**
   * Kills the services at once, because a run takes seconds to end, and they would go on writing.
   */
  #onShortage(error: ShortageError): void {
    this.#shortage = error;
    this.#parts.processes.abandon();
    this.#fail(error);
    if (this.#running === null) this.#abort.abort(error);
    // `stop` tries again, and reports an engine that fails.
    killServices(this.#parts.layout).catch(() => {});
  }

  async #stop(): Promise<void> {
    const { layout, clients } = this.#parts;
    this.#abort.abort(new HarnessError('the cluster was stopped while it was starting'));
    this.#toxiproxyWatch.stop();
    await this.#starting?.catch(() => null);
    await this.#parts.processes.close();
    for (const close of this.#closers.splice(0)) close();
    if (!this.#hasContainers) return await clients.close();
    try {
      await clients.close();
      const isShort = this.#shortage !== null;
      await saveNodes(layout, this.#nodesFolder, this.#onMaskedLine, isShort);
      const clocks = this.#running?.clocks;
      if (!clocks || this.speed === 1) return;
      for (const node of this.nodes) {
        await retimeTrace(join(this.#nodesFolder, `${node}.jsonl`), (ms) => clocks.toTrueMs(ms));
      }
    } finally {
      this.#outside = (await this.#border?.listConnections()) ?? this.#outside;
      this.#border = null;
      this.#holders?.close();
      await cleanRun(layout.runId);
    }
  }

  /**
   * @throws HarnessError if the cluster has not started, is stopping, or has lost its Toxiproxy or
   *   its reserves
   */
  #requireRunning(): RunningCluster {
    if (this.#shortage !== null) throw this.#shortage;
    this.#toxiproxyWatch.assertRunning();
    if (this.#stopping !== null) throw new HarnessError('the cluster is stopping');
    if (this.#running === null) throw new HarnessError('the cluster has not started yet');
    return this.#running;
  }
}

/** Whether a node is no member after an order. Undefined if the order does not change that. */
function isRemovedBy(order: AdminCommand, node: NodeId): boolean | undefined {
  if (order.type === 'setVoters') return !order.voters.includes(node);
  if (order.type === 'replace' && order.by === node) return false;
  if (order.type === 'transfer' || order.node !== node) return undefined;
  return order.type === 'remove' || order.type === 'replace';
}
