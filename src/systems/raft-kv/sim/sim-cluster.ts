import type { Skew } from '../../../base/clock.ts';
import { HarnessError } from '../../../base/errors.ts';
import { clientHostOf, type NodeId, nodeName } from '../../../base/network.ts';
import { OfferedRequests } from '../../../base/offered-requests.ts';
import { Random } from '../../../base/random.ts';
import type {
  Cluster,
  DiskProblem,
  NodeDisk,
  Observation,
  Session,
  SessionOptions,
} from '../../../contract/system.ts';
import { TraceFiles, type TraceMemory } from '../../../invariants/write-trace.ts';
import { Ambush } from '../../../runtimes/simulator/ambush.ts';
import { SimNetwork } from '../../../runtimes/simulator/network.ts';
import { NetworkedCluster } from '../../../runtimes/simulator/networked-cluster.ts';
import { OpenRequests } from '../../../runtimes/simulator/open-requests.ts';
import { Probes } from '../../../runtimes/simulator/probes.ts';
import { MessageFiles } from '../../../runtimes/simulator/records/message-files.ts';
import { type DiskFailureRates, SimDisk } from '../../../runtimes/simulator/sim-disk.ts';
import { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import { MISTAKES } from '../../../store/server/mistakes.ts';
import type { PeerMessage } from '../../../store/server/peer-messages.ts';
import type { AdminOrder, AdminReply, Status } from '../../../store/server/protocol.ts';
import type { ServerRules } from '../../../store/server/server.ts';
import { noticeEvent } from '../../raft-moments.ts';
import { openSession } from '../client/operations.ts';
import type { StoreClient } from '../client/store-client.ts';
import { type StoreClusterConfig, serverConfigOf } from '../server-config.ts';
import { deepFreeze } from './freeze.ts';
import { PromiseCheck } from './promises.ts';
import { SimClient } from './sim-client.ts';
import { SimNode } from './sim-node.ts';
import { SimulatedWire } from './wire.ts';

/** Only this much of a command or of a snapshot's data is recorded. */
const MAX_RECORDED_LENGTH = 200;

/** Bugs and disk failures to inject. Default: none. @internal */
export interface SimFlaws {
  /** How often disks are full or fail. */
  readonly diskFailures?: DiskFailureRates;
  /** The Raft rules of all servers. Override one to inject a bug. */
  readonly rules?: ServerRules;
}

/** How to create the bundled store in the simulator. @internal */
export interface SimClusterConfig extends Omit<StoreClusterConfig, 'nodesFolder'> {
  /** Where nodes leave their traces: in a folder, or in memory. */
  readonly nodesFolder: string | TraceMemory;
}

/** One node of the bundled store, with all that it reports. */
interface StoreObservation extends Observation {
  readonly status: Status | null;
}

/**
 * A cluster in one process with a virtual clock. With the same seed and the same calls, it behaves
 * identically on every machine.
 */
export class SimCluster extends NetworkedCluster implements Cluster {
  readonly clock: VirtualTime;
  readonly nodes: readonly NodeId[];
  readonly failure: Promise<Error> = new Promise(() => {});
  protected readonly network: SimNetwork;
  protected readonly probes: Probes = new Probes(true);
  /** Why each node last ended by itself. */
  readonly #exits = new Map<NodeId, string>();
  readonly #terms = new Map<NodeId, number>();
  readonly #simNodes = new Map<NodeId, SimNode>();
  readonly #open = new OpenRequests();
  readonly #offered = new OfferedRequests();
  readonly #traces: TraceFiles | TraceMemory;
  /** Null if no files are written. */
  readonly #messages: MessageFiles | null;
  #isStopped = false;
  readonly #promises: PromiseCheck;
  readonly #ambush: Ambush;
  /** Null if messages are passed as they are. */
  readonly #wire: SimulatedWire | null;
  #lastMessage = 0;

  constructor(config: SimClusterConfig, flaws: SimFlaws = {}) {
    super();
    const random = new Random(config.seed).fork('cluster');
    const { settings, latency } = config;
    const { syncLatencyMs = latency?.diskMs, linkLatencyMs = latency?.networkMs } = settings;
    const { sendsBytes = false, mistake } = settings;
    const { diskFailures, rules = mistake && MISTAKES[mistake].rules } = flaws;
    this.clock = new VirtualTime(config.seed);
    this.nodes = config.nodes;
    this.network = new SimNetwork(this.clock, random.fork('network'), linkLatencyMs);
    const { nodesFolder } = config;
    this.#traces = typeof nodesFolder === 'string' ? new TraceFiles(nodesFolder) : nodesFolder;
    this.#messages =
      typeof nodesFolder === 'string'
        ? new MessageFiles(nodesFolder, () => this.clock.nowNs())
        : null;
    this.#wire = sendsBytes ? new SimulatedWire(random.fork('wire')) : null;
    this.#promises = new PromiseCheck({
      leaseTimeoutMs: settings.reads === 'lease' ? settings.electionTimeoutMs : null,
      nowNs: () => this.clock.nowNs(),
      monotonicMs: (node) => this.#node(node).clock.monotonicMs(),
      report: (node, promise) => this.#traces.write(node, this.clock.nowNs(), promise),
    });
    this.#ambush = new Ambush(random.fork('ambush'), this.clock, {
      crash: (id, losesUnsynced) => {
        if (!this.#node(id).isUp) return false;
        this.#kill(id, losesUnsynced);
        return true;
      },
      restart: (id) => {
        const node = this.#node(id);
        if (!node.isUp) node.start(() => {});
      },
      reconnect: (from, to, afterMs) => this.network.reconnect(from, to, afterMs),
    });
    for (const id of config.nodes) {
      const node = new SimNode(serverConfigOf(config, id), random.fork(`node ${id}`), {
        record: (node, event) => {
          if (!this.#isStopped) this.#messages?.addProcessEvent(nodeName(node), event);
        },
        virtualTime: this.clock,
        send: (from, to, isReply, message) => this.#send(from, to, isReply, message),
        trace: (from, record) => {
          this.#terms.set(from, record.term);
          if ('message' in record) this.#exits.set(from, record.message);
          this.#promises.traced(from, record);
          noticeEvent(this.#ambush, from, record);
          this.#traces.write(from, this.clock.nowNs(), record);
        },
        died: (from) => this.#open.breakAll(from),
        makeDisk: (diskRandom, later) =>
          new SimDisk(diskRandom, later, diskFailures, syncLatencyMs),
        ...(rules !== undefined && { rules }),
      });
      node.disk.onChange = (moment) => this.#ambush.noticedDisk(id, moment, !node.isServing);
      this.#simNodes.set(id, node);
    }
  }

  #send(from: NodeId, to: NodeId, isReply: boolean, message: PeerMessage): void {
    const received = this.#wire?.message(from, message) ?? deepFreeze(message);
    this.#promises.sent(from, to, message);
    const recorded = this.#messages?.addMessage(
      ++this.#lastMessage,
      nodeName(from),
      nodeName(to),
      formatMessage(message),
    );
    let arrivals = 0;
    const arrive = () => {
      recorded?.delivered(this.#node(to).isUp);
      if (message.type === 'voteReply' || message.type === 'appendReply') {
        this.probes.note('late-reply', message.term < (this.#terms.get(to) ?? 0));
        this.probes.note('repeated-reply', ++arrivals > 1);
      }
      this.#promises.arrived(from, to, message);
      if (message.type === 'snapshotRequest') this.#ambush.noticed(to, 'part');
      this.#node(to).receive(from, received);
    };
    const carries = isReply ? 'replies' : 'requests';
    this.network.sendMessage(from, to, carries, arrive, message.type, recorded);
  }

  async start(): Promise<void> {
    const errors = await Promise.all(this.nodes.map((id) => this.#startNode(id)));
    const [error] = errors.filter((each) => each !== null);
    if (error !== undefined) throw new HarnessError(`a node did not start: ${error.message}`);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const node of this.#simNodes.values()) node.kill();
    this.flushTraces();
    this.#messages?.close();
  }

  flushTraces(): void {
    this.#traces.flush();
  }

  session(i: number, options: SessionOptions): Session {
    return openSession(this.client(i), options);
  }

  /** Sends requests as client `i`. */
  client(i: number): StoreClient {
    return new SimClient(clientHostOf(i), {
      virtualTime: this.clock,
      network: this.network,
      simNodes: this.#simNodes,
      open: this.#open,
      offered: this.#offered,
      wire: this.#wire,
      files: this.#messages,
    });
  }

  async crash(node: NodeId): Promise<void> {
    this.#ambush.leave(node);
    this.#kill(node, false);
  }

  async powerCut(node: NodeId): Promise<void> {
    this.#ambush.leave(node);
    this.#kill(node, true);
  }

  async restart(id: NodeId): Promise<void> {
    await this.#startNode(id);
  }

  async pause(node: NodeId): Promise<void> {
    this.#node(node).pause();
  }

  async resume(node: NodeId): Promise<void> {
    this.#node(node).resume();
  }

  async setDiskProblem(node: NodeId, problem: DiskProblem): Promise<void> {
    this.#node(node).disk.setProblem(problem);
  }

  getDisk(node: NodeId): NodeDisk {
    const { content } = this.#node(node).disk;
    return {
      readFiles: async () =>
        new Map(content.names.map((name) => [name, Uint8Array.from(content.open(name).bytes)])),
      writeFile: async (name, bytes) => {
        this.#exits.delete(node);
        content.overwrite(name, bytes);
      },
      wipe: async () => {
        this.#exits.delete(node);
        for (const name of content.names) content.remove(name);
        content.syncNames();
      },
    };
  }

  describeExit(node: NodeId): string | null {
    return this.#exits.get(node) ?? null;
  }

  async ambush(nodes: readonly NodeId[]): Promise<void> {
    this.#ambush.begin(nodes);
  }

  async endAmbush(): Promise<readonly NodeId[]> {
    return this.#ambush.end();
  }

  async heal(): Promise<void> {
    this.network.heal();
    for (const node of this.#simNodes.values()) {
      node.disk.setProblem({});
      node.resume();
      node.clock.setOffset(0);
      node.clock.setRate(1);
    }
    await Promise.all(this.nodes.map((id) => this.restart(id)));
  }

  async skew(node: NodeId, { offsetMs, rate }: Skew): Promise<void> {
    const { clock } = this.#node(node);
    if (offsetMs !== undefined) clock.setOffset(offsetMs);
    if (rate !== undefined) clock.setRate(rate);
  }

  async order(node: NodeId, order: AdminOrder): Promise<AdminReply | null> {
    return this.#node(node).order(order);
  }

  async observe(hasTraffic?: boolean): Promise<readonly StoreObservation[]> {
    return this.nodes.map((id) => {
      const node = this.#node(id);
      const status = node.status(hasTraffic);
      const wallOffsetMs = status === null ? null : node.clock.wallErrorMs();
      const offeredByClients = this.#offered.to(id);
      const { affectedCalls: affectedDiskCalls } = node.disk;
      const atNs = this.clock.nowNs();
      return { node: id, atNs, status, wallOffsetMs, offeredByClients, affectedDiskCalls };
    });
  }

  #kill(id: NodeId, losesPower: boolean): void {
    const node = this.#node(id);
    if (losesPower) {
      this.probes.notePowerCut(node.disk.state, node.isUp && !node.isServing);
      node.powerCut();
    } else node.kill();
    this.#open.breakAll(id);
  }

  async #startNode(id: NodeId): Promise<Error | null> {
    const node = this.#node(id);
    if (node.isUp) return null;
    this.#ambush.leave(id);
    return await this.clock.wait<Error | null>((done) => node.start(done));
  }

  #node(id: NodeId): SimNode {
    const node = this.#simNodes.get(id);
    if (node === undefined) throw new RangeError(`there is no node ${id}`);
    return node;
  }
}

/** A message as JSON that begins with its type. Long commands and snapshots are cut. */
function formatMessage(message: PeerMessage): string {
  const isLong = (text: string) => text.length > MAX_RECORDED_LENGTH;
  const cut = (text: string) => (isLong(text) ? `${text.slice(0, MAX_RECORDED_LENGTH)}…` : text);
  const recorded: Record<string, unknown> = { type: message.type };
  Object.assign(recorded, message);
  if (message.type === 'snapshotRequest') recorded.data = cut(message.data);
  if (message.type === 'appendRequest' && message.entries.some(({ command }) => isLong(command))) {
    recorded.entries = message.entries.map((entry) => ({ ...entry, command: cut(entry.command) }));
  }
  return JSON.stringify(recorded);
}
