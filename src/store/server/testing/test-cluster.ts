import { Random } from '../../../base/random.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import { type SimEnvironment, SimNode } from '../../../systems/raft-kv/sim/sim-node.ts';
import type { NodeId, RaftMessage } from '../../raft/index.ts';
import type {
  AdminOrder,
  AdminReply,
  ClientReply,
  ClientRequest,
  ConfigurationStatus,
  ReadMode,
  ServerConfig,
  Status,
} from '../protocol.ts';
import type { ServerRules } from '../server.ts';
import type { TraceRecord } from '../trace.ts';
import { TestDisk } from './test-disk.ts';

/** The servers that a test's cluster has. */
export interface TestClusterOptions {
  readonly seed: number;
  readonly nodes?: number;
  /** How many of the nodes, the last ones, are not members at first. */
  readonly spares?: number;
  readonly reads?: ReadMode;
  readonly rules?: ServerRules;
  /** Settings that differ from the defaults, for all servers. */
  readonly server?: Partial<ServerConfig>;
}

/** A simulated node whose disk and trace a test can inspect. */
export class TestNode extends SimNode {
  declare readonly disk: TestDisk;
  readonly trace: TraceRecord[] = [];
}

/** A few simulated nodes. The test controls every message and runs the virtual time itself. */
export class TestCluster {
  readonly nodes: readonly TestNode[];
  /** Why servers ended themselves. */
  readonly fatal: string[] = [];
  /** Called with every message; it is lost if this returns false. */
  passes: (from: NodeId, to: NodeId, message: RaftMessage) => boolean = () => true;
  /** How many times a message arrives. */
  copies: (from: NodeId, to: NodeId, message: RaftMessage) => number = () => 1;
  /** How long a message takes. */
  delayMs: (from: NodeId, to: NodeId, message: RaftMessage) => number = () =>
    this.#random.between(2, 20) / 10;
  readonly #seed: number;
  readonly #random: Random;
  readonly #virtualTime = new VirtualTime();

  constructor({ seed, nodes = 3, spares = 0, reads = 'index', rules, server }: TestClusterOptions) {
    this.#seed = seed;
    this.#random = new Random(seed);
    const ids = Array.from({ length: nodes }, (_, i) => i + 1);
    const members = ids.slice(0, nodes - spares);
    const times = { electionTimeoutMs: 100, heartbeatMs: 30 };
    const environment: SimEnvironment = {
      virtualTime: this.#virtualTime,
      makeDisk: (random, later) => new TestDisk(random, later),
      send: (from, to, _isReply, message) => this.#send(from, to, structuredClone(message)),
      trace: (id, record) => this.node(id).trace.push(record),
      died: (_id, reason) => this.fatal.push(reason),
      ...(rules !== undefined && { rules }),
    };
    this.nodes = ids.map((id) => {
      const config = { id, members, nodes: ids, ...times, reads, ...server };
      return new TestNode(config, this.#random.fork(`node ${id}`), environment);
    });
  }

  node(id: NodeId): TestNode {
    const node = this.nodes[id - 1];
    if (node === undefined) throw new RangeError(`there is no node ${id}`);
    return node;
  }

  /** Starts a server. @returns a list that receives the error, or null, when it has started */
  start(id: NodeId): (Error | null)[] {
    const results: (Error | null)[] = [];
    this.node(id).start((error) => results.push(error));
    return results;
  }

  /** Starts all servers that are down. */
  startAll(): this {
    for (const { id, isUp } of this.nodes) if (!isUp) this.start(id);
    return this;
  }

  killAll(): void {
    for (const node of this.nodes) node.kill();
  }

  /** Cuts the power of a node. A random part of its unsynced data remains. */
  cutPower(id: NodeId, keepsNames = false): void {
    const node = this.node(id);
    node.kill();
    node.disk.cutPower(keepsNames, (unsynced) => this.#random.between(0, unsynced));
  }

  /** Sends an order to a node that is up. */
  order(id: NodeId, order: AdminOrder): AdminReply {
    const reply = this.node(id).order(order);
    if (reply === null) throw new RangeError(`node ${id} is down`);
    return reply;
  }

  /** Orders a membership change until the leader accepts it, and waits until it is done. */
  change(order: AdminOrder): ConfigurationStatus {
    for (let attempt = 0; attempt < 50; attempt++) {
      const reply = this.order(this.leader().node, order);
      if (reply.ok) break;
      if (attempt === 49) throw new Error(`${JSON.stringify(order)}: ${reply.error}`);
      this.run(50);
    }
    const isDone = () => {
      const { isCommitted, outgoing } = this.leader().configuration;
      return isCommitted && outgoing.length === 0;
    };
    this.run(2000, isDone);
    if (!isDone()) throw new Error(`${JSON.stringify(order)} does not end`);
    return this.leader().configuration;
  }

  /** Sends a request to a node. @returns a list that receives the reply */
  ask(id: NodeId, request: ClientRequest): ClientReply[] {
    const replies: ClientReply[] = [];
    this.node(id).request('c1', request, (reply) => replies.push(reply));
    return replies;
  }

  /** Sends a request to the leader until it succeeds. */
  do(request: ClientRequest): Extract<ClientReply, { ok: true }> {
    for (let attempt = 0; attempt < 20; attempt++) {
      const replies = this.ask(this.leader().node, request);
      this.run(1000, () => replies.length > 0);
      const [reply] = replies;
      if (reply?.ok) return reply;
    }
    throw new Error(`no answer to ${JSON.stringify(request)}`);
  }

  /** The status of a node that is up. */
  status(id: NodeId): Status {
    const status = this.node(id).status();
    if (status === null) throw new Error(`node ${id} is not up`);
    return status;
  }

  /** Waits for a leader. If several claim to lead, the one with the highest term does. */
  leader(): Status {
    const find = () =>
      this.nodes
        .flatMap((node) => node.status() ?? [])
        .filter(({ role }) => role === 'leader')
        .sort((a, b) => b.term - a.term)[0];
    this.run(5000, () => find() !== undefined);
    const leader = find();
    if (leader === undefined) throw new Error(`no leader (seed ${this.#seed})`);
    return leader;
  }

  /** Lets virtual time pass until `isDone`, or for `durationMs`. */
  run(durationMs: number, isDone?: () => boolean): void {
    this.#virtualTime.advance(durationMs * NS_PER_MS, isDone);
  }

  #send(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (!this.passes(from, to, message)) return;
    for (let copy = 0; copy < this.copies(from, to, message); copy++) {
      const delayNs = this.delayMs(from, to, message) * NS_PER_MS;
      this.#virtualTime.after(delayNs, () => this.node(to).receive(from, message));
    }
  }
}
