import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { SessionOptions } from '../../../../workloads/workload.ts';
import type { Clock } from '../../../base/clock.ts';
import { advise, describeNode, type NodeFacts } from '../../../base/diagnosis.ts';
import { HarnessError } from '../../../base/errors.ts';
import type { LifeEvents } from '../../../base/exits/life-events.ts';
import { clientHostOf } from '../../../base/network.ts';
import { OfferedRequests } from '../../../base/offered-requests.ts';
import { RealClock } from '../../../base/real-clock.ts';
import { hasClients } from '../../../base/roles.ts';
import { rememberSecrets } from '../../../base/secrets/known-secrets.ts';
import { poll } from '../../../base/waits.ts';
import type { ClientFactory, FaultPlace, NodeAddress } from '../../../contract/client-factory.ts';
import type { OutsideConnection } from '../../../contract/outside.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  ClientHost,
  ClientTraffic,
  Cluster,
  ClusterConfig,
  ClusterSession,
  Link,
  NodeId,
  Observation,
} from '../../../contract/system.ts';
import { Observer } from '../../../runtimes/remote/observer.ts';
import { RemoteOwnFaults } from '../../../runtimes/remote/own-faults.ts';
import { Kubectl } from './api/kubectl.ts';
import { readPodSecrets } from './api/pod-secrets.ts';
import { PodWatch } from './api/pod-watch.ts';
import { findStoreFiles, requireSafeFiles } from './files/find-files.ts';
import type { KubernetesStore } from './kubernetes-store.ts';
import { PodLinks } from './links.ts';
import { PodExits } from './pod-exits.ts';
import { PodNode } from './pod-node.ts';
import { POD_FAULTS, type PodFault, requirePermission } from './survey.ts';

/** Added to the store's timeouts: Kubernetes may have to pull an image, or to move a volume. */
const POD_START_MS = 120_000;
/** The longest time for which the kubelet delays the restart of a container. */
const MAX_BACK_OFF_MS = 300_000;
/** After this time, the user is told what the start is waiting for. */
const DELAY_MS = 5000;
const POLL_MS = 100;
const LOG_MS = 1000;

/** Pods that already run. Every fault ends by itself if this process dies. */
export class KubernetesCluster implements Cluster {
  readonly clock: Clock = new RealClock();
  readonly nodes: readonly NodeId[];
  readonly failure: Promise<Error>;
  readonly ownFaults: RemoteOwnFaults | undefined;
  readonly lives: LifeEvents;
  readonly #exits: PodExits;
  readonly #config: ClusterConfig;
  readonly #store: KubernetesStore;
  readonly #clients: ClientFactory;
  readonly #faults: readonly PodFault[];
  readonly #kubectl: Kubectl;
  readonly #pods = new Map<NodeId, PodNode>();
  readonly #links: PodLinks;
  readonly #watch: PodWatch;
  readonly #offered = new OfferedRequests();
  readonly #control = new Map<NodeId, NodeAddress>();
  readonly #observer: Observer;
  /** Aborted when the cluster has failed, or is stopping. */
  readonly #abort = new AbortController();
  /** The nodes that a fault has restarted, and that have not served since. */
  readonly #restarting = new Set<NodeId>();
  #fail: (error: Error) => void = () => {};
  /** Whether a wait for the kubelet's restarts has run out of time. */
  #hasGivenUp = false;
  #logTimer: NodeJS.Timeout | undefined;
  #starting: Promise<void> | null = null;
  #stopping: Promise<void> | null = null;

  constructor(config: ClusterConfig, store: KubernetesStore, clients: ClientFactory) {
    this.nodes = config.nodes;
    this.#config = config;
    this.#store = store;
    this.#clients = clients;
    this.#faults = POD_FAULTS.filter((kind) => config.faults?.includes(kind));
    this.#kubectl = new Kubectl(store.kubernetes);
    this.failure = new Promise((resolve) => {
      this.#fail = (error) => {
        if (!this.#abort.signal.aborted) resolve(error);
        this.#abort.abort(error);
      };
    });
    const owner = this.#faults.length === 0 ? null : randomUUID();
    this.#exits = new PodExits({
      clock: this.clock,
      store,
      hasFaults: (config.faults ?? []).length > 0,
      fail: this.#fail,
    });
    this.lives = this.#exits.events;
    for (const node of this.nodes) this.#pods.set(node, this.#makeNode(node, owner));
    const hosts = Array.from({ length: config.clients }, (_, i) => clientHostOf(i));
    this.#links = new PodLinks(this.#pods, hosts);
    this.#watch = new PodWatch(this.#kubectl, () => this.#followPods());
    this.#observer = this.#makeObserver();
    this.ownFaults =
      clients.faults &&
      new RemoteOwnFaults(clients.faults, (node) => this.#findPlace(node), this.#exits.hindrances);
  }

  /** @throws UsageError if the namespace, the pods or the user's rights do not allow the run */
  async start(): Promise<void> {
    this.#starting = this.#start();
    await this.#starting;
  }

  /**
   * Lets the store take a write, and makes sure that no fault of the run can lose the files that it
   * writes. Call it before the first fault.
   *
   * @throws UsageError if one can
   */
  protected async checkFiles(write: () => Promise<void>): Promise<void> {
    const found = await findStoreFiles(this.#store, this.#faults, write, this.#abort.signal);
    requireSafeFiles(this.#faults, found, this.#store);
  }

  /** Ends all faults. The pods go on running, with the data of the run. */
  async stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    await this.#stopping;
  }

  session(i: number, options: SessionOptions): ClusterSession {
    const host = clientHostOf(i);
    const addresses = this.nodes.map((node) => this.#getAddress(host, node));
    return this.#clients.session(addresses, options, (node) => this.#offered.add(host, node));
  }

  /** The node falls silent now, and its pod is deleted when it is to restart. */
  async crash(node: NodeId): Promise<void> {
    this.#requireFault('crash');
    this.#getNode(node).crash();
    this.#links.disconnect(node);
    await this.#renewFaults();
  }

  async restart(node: NodeId): Promise<void> {
    const pod = this.#getNode(node);
    if (!pod.isCrashed) return;
    this.#restarting.add(node);
    await pod.replace();
    await this.#waitForStart(pod);
  }

  /** Deletes the pod as an update would, with its hooks. Its StatefulSet replaces it at once. */
  async shutDown(node: NodeId): Promise<'exited' | 'killed'> {
    this.#requireFault('restart');
    const pod = this.#getNode(node);
    const { uid, graceMs } = pod;
    const beganMs = performance.now();
    this.#exits.hindrances.begin(node, 'down');
    await pod.delete();
    await this.#waitUntil(() => pod.uid !== uid || pod.state === 'down', graceMs);
    const end = performance.now() - beganMs < graceMs ? 'exited' : 'killed';
    await this.#waitUntil(() => pod.uid !== uid, graceMs);
    this.#exits.hindrances.end(node, 'down');
    this.#restarting.add(node);
    await this.#waitForStart(pod);
    return end;
  }

  /** A store may exit while it cannot reach its peers. Kubernetes then starts it again. */
  async #waitForStart(pod: PodNode): Promise<void> {
    const isOver = () => pod.state === 'listening' || pod.hasExited;
    await this.#waitUntil(isOver, this.#store.timeouts.restartMs);
  }

  async pause(node: NodeId): Promise<void> {
    this.#requireFault('pause');
    this.#exits.hindrances.begin(node, 'paused');
    await this.#getNode(node).setPaused(true);
  }

  async resume(node: NodeId): Promise<void> {
    await this.#getNode(node).setPaused(false);
    this.#exits.hindrances.end(node, 'paused');
  }

  async block(links: readonly Link[]): Promise<void> {
    this.#requireFault('partition');
    this.#links.set(links, 'cut');
    this.#exits.hindrances.cut(links, 'block');
    await this.#renewFaults();
  }

  /** Each connection resumes at its own time, when TCP sends its data again. */
  async unblock(links: readonly Link[]): Promise<void> {
    this.#links.set(links, 'heal');
    await this.#renewFaults();
    this.#exits.hindrances.join(links, 'block');
  }

  async heal(): Promise<void> {
    this.#links.healAll();
    await Promise.all(this.nodes.map((node) => this.resume(node)));
    this.#exits.hindrances.joinAll();
    await Promise.all(this.nodes.map((node) => this.restart(node)));
    await this.ownFaults?.healAll();
  }

  async waitForRestarts(stop: { readonly stopped: boolean }): Promise<void> {
    const { startMs } = this.#store.timeouts;
    const findLate = () =>
      [...this.#restarting]
        .map((node) => this.#getNode(node))
        .find((pod) => pod.state !== 'listening');
    if (!(await this.#waitUntil(() => stop.stopped || findLate() === undefined, startMs))) {
      const when = `${(POD_START_MS + startMs) / 1000} s after all faults had healed`;
      const error = await findLate()?.makeRestartError(when);
      if (error !== undefined) this.#fail(error);
    }
    // The kubelet decides when these start, so one that stays down is no finding about the store.
    const isWhole = () => ![...this.#pods.values()].some((pod) => pod.isRestarting);
    if (this.#hasGivenUp) return;
    const limitMs = MAX_BACK_OFF_MS + startMs - POD_START_MS;
    this.#hasGivenUp = !(await this.#waitUntil(() => stop.stopped || isWhole(), limitMs));
  }

  inspect(): Promise<readonly NodeFacts[]> {
    return Promise.all([...this.#pods.values()].map((pod) => pod.inspect()));
  }

  order(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null> {
    return this.#observer.order(node, order);
  }

  async observe(hasTraffic = false, hasState = false): Promise<readonly Observation[]> {
    const seen = await this.#observer.observe(hasTraffic, hasState);
    for (const [node, { state }] of this.#pods) {
      if (state !== 'listening') continue;
      this.#restarting.delete(node);
      this.#exits.noteServing(node);
    }
    return seen;
  }

  /** The pods are the user's, so only the client's connections are known. */
  async listOutsideConnections(): Promise<readonly OutsideConnection[]> {
    return this.#clients.listOutsideConnections?.() ?? [];
  }

  async measureClients(): Promise<ClientTraffic | null> {
    const otherAddresses = this.#clients.listOtherAddresses?.();
    if (otherAddresses === undefined) return null;
    const counts = this.nodes.flatMap((node) => Object.values(this.#links.countRequests(node)));
    const requests = counts.reduce((sum, count) => sum + count, 0);
    return { requests, otherAddresses, linkSharing: this.#clients.linkSharing };
  }

  async #start(): Promise<void> {
    const { signal } = this.#abort;
    await requirePermission(this.#kubectl, this.#store, this.#faults);
    rememberSecrets(await readPodSecrets(this.#kubectl, this.#store.nodes));
    signal.throwIfAborted();
    await this.#links.listen();
    for (const node of this.nodes) this.#control.set(node, this.#getAddress('control', node));
    this.#watch.run().catch(this.#fail);
    this.#logTimer = setInterval(() => {
      for (const pod of this.#pods.values()) pod.followLog();
    }, LOG_MS);
    await this.#waitForNodes('isServing');
    const served = this.nodes.filter((node) => hasClients(this.#store, node));
    const addresses = served.map((node) => this.#getAddress('control', node));
    await this.#clients.setUpStore?.(addresses, signal, { inspect: () => this.inspect() });
    await this.#waitForNodes('isAnswering');
    this.#exits.isJudging = true;
  }

  async #stop(): Promise<void> {
    if (this.#exits.isJudging) await this.#exits.close();
    this.#abort.abort(new HarnessError('the cluster was stopped while it was starting'));
    await this.#starting?.catch(() => {});
    clearInterval(this.#logTimer);
    this.#watch.stop();
    this.#links.close();
    await Promise.all([...this.#pods.values()].map((pod) => pod.close()));
    await this.#clients.close();
  }

  /** @throws HarnessError with the end of the node's log, if one does not answer in time */
  async #waitForNodes(need: 'isServing' | 'isAnswering'): Promise<void> {
    const { signal } = this.#abort;
    const beganMs = performance.now();
    let reported = '';
    for (; ; await this.clock.sleep(POLL_MS)) {
      signal.throwIfAborted();
      const answers = await Promise.all(this.nodes.map((node) => this.#observer.ask(node)));
      const late = this.nodes.find((_, i) => !answers[i]?.[need]);
      if (late === undefined) return;
      const pod = this.#getNode(late);
      const error = this.#clients.leadsError;
      const problem = describeNode({ ...pod.facts, error });
      const waitedMs = performance.now() - beganMs;
      if (waitedMs > this.#store.timeouts.startMs + (pod.isStarting ? POD_START_MS : 0)) {
        const facts = { ...(await pod.inspect()), error };
        const what = `after ${Math.floor(waitedMs / 1000)} s, ${describeNode(facts)}`;
        throw new HarnessError(`${what}.${advise(facts, 'start')} ${pod.log.describe()}`);
      }
      if (waitedMs < DELAY_MS || problem === reported) continue;
      this.#config.onDelay?.(`waiting, because ${problem}`);
      reported = problem;
    }
  }

  /** @returns false if the time ran out first */
  async #waitUntil(isOver: () => boolean, timeoutMs: number): Promise<boolean> {
    const polling = { time: this.clock, limitMs: POD_START_MS + timeoutMs, pauseMs: POLL_MS };
    return await poll(() => isOver() || this.#abort.signal.aborted, polling);
  }

  #followPods(): void {
    const describe = () => JSON.stringify(this.nodes.map((node) => this.#links.listPeers(node)));
    const before = describe();
    for (const pod of this.#pods.values()) pod.update(this.#watch.get(pod.name));
    if (describe() !== before) void this.#renewFaults();
  }

  async #renewFaults(): Promise<void> {
    await Promise.all([...this.#pods.values()].map(({ agent }) => agent?.renew()));
  }

  /** Only the faults of the configuration were checked against the pods. */
  #requireFault(kind: PodFault): void {
    if (this.#faults.includes(kind)) return;
    throw new HarnessError(`this cluster was started without the fault '${kind}'`);
  }

  #makeNode(node: NodeId, owner: string | null): PodNode {
    return new PodNode({
      kubectl: this.#kubectl,
      store: this.#store,
      node,
      owner,
      logFile: join(this.#config.nodesFolder, `${node}.log`),
      onMaskedLine: this.#config.onMaskedLine,
      onChange: (change) => this.#exits.note(node, this.#getNode(node), change),
      listPeers: () => this.#links.listPeers(node),
      fail: this.#fail,
    });
  }

  #makeObserver(): Observer {
    return new Observer({
      clock: this.clock,
      definition: this.#store,
      clients: this.#clients,
      control: this.#control,
      offered: this.#offered,
      probe: {
        getState: (node) => this.#getNode(node).state,
        countStarts: (node) => this.#getNode(node).starts,
        countTraffic: async (node) => {
          const traffic = await this.#getNode(node).agent?.countTraffic();
          return {
            ...(traffic && { links: traffic.links }),
            clients: this.#links.countRequests(node),
          };
        },
      },
    });
  }

  #findPlace(node: NodeId): FaultPlace | null {
    const { name, state, containerName } = this.#getNode(node);
    if (state !== 'listening') return null;
    const exec = this.#kubectl.command('exec', name, `--container=${containerName}`, '--');
    return { control: this.#getAddress('control', node), exec };
  }

  #getAddress(from: ClientHost | 'control', node: NodeId): NodeAddress {
    const { name } = this.#getNode(node);
    return { name, host: '127.0.0.1', port: this.#links.getPort(from, node) };
  }

  #getNode(node: NodeId): PodNode {
    const found = this.#pods.get(node);
    if (found === undefined) throw new HarnessError(`there is no node ${node}`);
    return found;
  }
}
