import { Socket } from 'node:net';
import { advise, describeNode, type NodeFacts } from '../../../base/diagnosis.ts';
import { HarnessError } from '../../../base/errors.ts';
import { blameFailedRestart } from '../../../base/exits/exit-errors.ts';
import { getPort } from '../../../base/roles.ts';
import type { ClusterConfig, NodeId } from '../../../contract/system.ts';
import type { NodeState } from '../../../runtimes/remote/observer.ts';
import { Agent } from './agent/agent.ts';
import type { Peer } from './agent/rules.ts';
import { type Kubectl, KubectlError } from './api/kubectl.ts';
import {
  type ContainerStatus,
  findStoreContainer,
  findStoreStatus,
  type KubernetesEvents,
  listAddresses,
  listVariables,
  type Pod,
  type PodContainerState,
} from './api/resources.ts';
import { PortForward } from './clients/port-forward.ts';
import type { KubernetesStore } from './kubernetes-store.ts';
import { PodLog } from './pod-log.ts';

/** Taken before `doctor` wraps it. It would report our own connections to pods as the client's. */
const { connect } = Socket.prototype;

function connectUnwatched(host: string, port: number): Socket {
  return Reflect.apply(connect, new Socket(), [{ host, port }]).setNoDelay();
}

/** The store's container has started or ended. Whoever deletes its pod causes a `shutdown`. */
export interface PodChange {
  readonly event: 'start' | 'crash' | 'shutdown' | 'exit';
  readonly termination?: PodContainerState['terminated'];
}

/** What is needed to use one pod as a node. */
export interface PodNodeOptions {
  readonly kubectl: Kubectl;
  readonly store: KubernetesStore;
  readonly node: NodeId;
  readonly logFile: string;
  readonly onMaskedLine?: ClusterConfig['onMaskedLine'];
  /** Identifies the run to agents. Null if it injects no faults, so that pods get no agent. */
  readonly owner: string | null;
  listPeers(): readonly Peer[];
  onChange(change: PodChange): void;
  fail(error: Error): void;
}

/** One node of the store. It follows the pods that have the node's name, one after the other. */
export class PodNode {
  readonly name: string;
  readonly port: number | null;
  readonly log: PodLog;
  /** How many containers of the store were seen to run. */
  starts = 0;
  readonly #options: PodNodeOptions;
  #pod: Pod | null = null;
  #container: string | undefined;
  #agent: Agent | null = null;
  #forward: PortForward | null = null;
  #isPaused = false;
  #isCrashed = false;
  /** How often a container of the store has ended by itself, or was killed by the kubelet. */
  #exits = 0;
  #lastWaitingReason: string | undefined;

  constructor(options: PodNodeOptions) {
    const { kubectl, store, node, logFile } = options;
    this.#options = options;
    this.name = store.nodes[node - 1] ?? '';
    this.port = getPort(store, node);
    this.log = new PodLog(kubectl, this.name, logFile, options.onMaskedLine);
  }

  /** Null while the node has no pod. */
  get agent(): Agent | null {
    return this.#agent;
  }

  get addresses(): readonly string[] {
    return this.#pod === null ? [] : listAddresses(this.#pod);
  }

  /** Whether its pod is cut off from everybody, and is to be replaced. */
  get isCrashed(): boolean {
    return this.#isCrashed;
  }

  /** Without an agent, nobody knows its ports: a container that runs counts as listening. */
  get state(): NodeState {
    if (this.#isCrashed || !this.#isRunning) return 'down';
    if (this.#options.owner === null) return 'listening';
    const report = this.#agent?.report ?? null;
    if (report === null || report.isFrozen) return 'silent';
    const { open, local } = report.ports;
    return this.port === null || open.has(this.port) || local.has(this.port)
      ? 'listening'
      : 'silent';
  }

  /** Whether Kubernetes has yet to start the store or the agent. */
  get isStarting(): boolean {
    return !this.#isRunning || this.#agent?.report === null;
  }

  /** Whether the store's process in the current pod has ended, and has not started again. */
  get hasExited(): boolean {
    return !this.#isCrashed && !this.#isRunning && this.#findExit() !== undefined;
  }

  /** Whether the kubelet is starting the store again in the same pod. */
  get isRestarting(): boolean {
    return this.#findExit() !== undefined && this.state !== 'listening';
  }

  /** @param pod the one that has the node's name now */
  update(pod: Pod | null): void {
    const wasCrashed = this.#isCrashed;
    const isReplaced = pod?.metadata.uid !== this.#pod?.metadata.uid;
    if (isReplaced) {
      this.#agent?.close();
      this.#isCrashed = false;
    }
    this.#pod = pod;
    if (isReplaced) this.#agent = pod && this.#makeAgent(pod);
    const container = this.#isRunning ? this.#status?.containerID : undefined;
    const isDeleted =
      isReplaced || this.#isCrashed || pod?.metadata.deletionTimestamp !== undefined;
    if (this.#container !== undefined && container !== this.#container && !wasCrashed) {
      if (!isDeleted) this.#exits += 1;
      this.#options.onChange(
        isDeleted
          ? {
              event: 'shutdown',
              termination: isReplaced ? undefined : this.#status?.state?.terminated,
            }
          : { event: 'exit', termination: this.#findExit() },
      );
    }
    if (this.#exits > 0 && this.hasExited) {
      this.#lastWaitingReason = this.#status?.state?.waiting?.reason ?? this.#lastWaitingReason;
    }
    if (container === this.#container) return;
    this.#container = container;
    this.#forward?.close();
    this.#forward = null;
    if (container !== undefined) {
      this.starts += 1;
      this.#options.onChange({ event: 'start' });
    }
    this.followLog();
  }

  /** Must be called regularly, because the API server may end the stream at any time. */
  followLog(): void {
    if (this.#pod === null || !(this.#isRunning || this.hasExited)) return;
    const { spec } = this.#pod;
    // The names of the pods are all over the results, and a client may look for them in the log.
    const secrets = listVariables(spec).filter(
      ([, value]) => !this.#options.store.nodes.some((name) => name.includes(value)),
    );
    this.log.follow(findStoreContainer(spec, this.port).name, secrets);
  }

  /** A connection to the store. Null if it is down, or its faults are not in force yet. */
  async connect(): Promise<Socket | null> {
    const { kubectl, store, owner, fail } = this.#options;
    const { port } = this;
    const [host] = this.addresses;
    if (port === null || host === undefined || this.state === 'down') return null;
    if (owner !== null && this.state === 'silent' && !this.#isPaused) return null;
    if (store.kubernetes.connect === 'direct') return connectUnwatched(host, port);
    this.#forward ??= new PortForward({ kubectl, pod: this.name, port, fail });
    return await this.#forward.connect();
  }

  async setPaused(isPaused: boolean): Promise<void> {
    this.#isPaused = isPaused;
    await this.#agent?.renew();
  }

  /**
   * Marks the pod as dead. It is not deleted yet, because its StatefulSet would replace it at once.
   * The caller must renew the faults of all nodes.
   */
  crash(): void {
    if (this.state !== 'down') this.#options.onChange({ event: 'crash' });
    this.#isCrashed = this.#pod !== null;
    this.#isPaused = false;
  }

  /**
   * Deletes a crashed pod. Never by force: that would let its successor start while it still uses
   * their volume.
   */
  async replace(): Promise<void> {
    if (this.#isCrashed) await this.delete({ gracePeriodSeconds: 1 });
  }

  /** Changes when the pod is replaced. */
  get uid(): string | undefined {
    return this.#pod?.metadata.uid;
  }

  /** The container that runs the store. */
  get containerName(): string {
    return this.#pod ? findStoreContainer(this.#pod.spec, this.port).name : '';
  }

  /** How long its hooks and its store may take to stop. */
  get graceMs(): number {
    return 1000 * (this.#pod?.spec.terminationGracePeriodSeconds ?? 0);
  }

  /** @param options default: the pod's own grace period */
  async delete(options: { readonly gracePeriodSeconds?: number } = {}): Promise<void> {
    const { uid } = this;
    if (uid === undefined) return;
    const { kubectl } = this.#options;
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', ...options, preconditions: { uid } };
    await kubectl.request('delete', kubectl.path(`pods/${this.name}`), body).catch((error) => {
      const reason = error instanceof KubectlError ? error.reason : undefined;
      // Somebody else has deleted it meanwhile.
      if (reason !== 'NotFound' && reason !== 'Conflict') throw error;
    });
  }

  /** What Kubernetes, the agent and the forward have shown so far. */
  get facts(): NodeFacts {
    const { name, port } = this;
    const restarts =
      this.#exits === 0
        ? undefined
        : { count: this.#exits, waitingReason: this.#lastWaitingReason };
    const always = { name, port, restarts };
    if (this.#pod === null) return { ...always, lacks: 'pod' };
    if (this.#isCrashed) return { ...always, waitingReason: 'Terminating' };
    const exit = this.#findExit();
    const isOutOfMemory =
      exit?.reason === 'OOMKilled' && (restarts !== undefined || this.hasExited);
    if (!this.#isRunning) {
      const waitingReason = this.#status?.state?.waiting?.reason ?? (exit ? undefined : 'Pending');
      return { ...always, waitingReason, exitCode: exit?.exitCode, isOutOfMemory };
    }
    const report = this.#agent?.report;
    if (report === null) return { ...always, lacks: 'agent' };
    const open = [...(report?.ports.open ?? [])];
    const local = [...(report?.ports.local ?? [])];
    const isDirect = this.#options.store.kubernetes.connect === 'direct';
    const ports = report && (isDirect ? { open, local } : { open: [...open, ...local], local: [] });
    return { ...always, ports, isOutOfMemory, isForwardRefused: this.#forward?.isRefused };
  }

  /** Adds the probe for which the kubelet has killed the store, if the user may list events. */
  async inspect(): Promise<NodeFacts> {
    const { facts } = this;
    const code = facts.restarts || this.hasExited ? this.#findExit()?.exitCode : undefined;
    // Events may be an hour old, so the last exit must look like the answer to a signal.
    if (code === undefined || (code > 0 && code <= 128)) return facts;
    return { ...facts, failedProbe: await this.findFailedProbe() };
  }

  /** The probe for which the kubelet has last killed the store in this pod. */
  async findFailedProbe(): Promise<string | undefined> {
    if (this.#pod === null) return undefined;
    const { kubectl } = this.#options;
    const container = findStoreContainer(this.#pod.spec, this.port).name;
    const path = `events?fieldSelector=involvedObject.uid=${this.#pod.metadata.uid},reason=Killing`;
    const events = await kubectl
      .request<KubernetesEvents>('get', kubectl.path(path))
      .catch(() => null);
    return events?.items
      .map(({ message = '' }) => /^Container (\S+) failed (\w+) probe/.exec(message))
      .findLast((match) => match?.[1] === container)?.[2];
  }

  /** It is a finding about the store only if Kubernetes has given it all that it needs. */
  async makeRestartError(when: string): Promise<Error> {
    const facts = await this.inspect();
    const [what, advice] = [`${describeNode(facts)} (${when})`, advise(facts, 'restart')];
    const isSilent = !this.isStarting && !this.#isCrashed;
    const hasFailed = this.hasExited && this.#findExit()?.reason === 'Error';
    return isSilent || hasFailed
      ? blameFailedRestart(
          this.#options.node,
          { what, advice: advice.trim(), hasExited: hasFailed },
          this.log.lastLines,
        )
      : new HarnessError(`${what}.${advice} ${this.log.describe()}`);
  }

  async close(): Promise<void> {
    this.#forward?.close();
    await Promise.all([this.#agent?.release(), this.log.close()]);
  }

  get #status(): ContainerStatus | undefined {
    return this.#pod === null ? undefined : findStoreStatus(this.#pod, this.port);
  }

  get #isRunning(): boolean {
    return this.#status?.state?.running !== undefined;
  }

  #findExit() {
    return this.#status?.state?.terminated ?? this.#status?.lastState?.terminated;
  }

  #makeAgent(first: Pod): Agent | null {
    const { kubectl, store, owner, listPeers, fail } = this.#options;
    if (owner === null) return null;
    const getPod = () => (this.#pod?.metadata.uid === first.metadata.uid ? this.#pod : first);
    const getFaults = () => {
      const isFrozen = (this.#isPaused || this.#isCrashed) && first.spec.shareProcessNamespace;
      const [id = ''] = (isFrozen && this.#container?.match(/[\da-f]{32,}$/)) || [];
      return { peers: listPeers(), frozen: id };
    };
    return new Agent({ kubectl, image: store.kubernetes.image, owner, getPod, getFaults, fail });
  }
}
