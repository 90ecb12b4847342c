import { type TransactionStep, TXN } from '../../../checker/core/history/steps.ts';
import { createTransaction } from '../../../workloads/transactions/transactions.ts';
import type { Completion, Generator, Invocation, Workload } from '../../../workloads/workload.ts';
import type { Random } from '../../base/random.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Clock, NodeId, Observation } from '../../contract/system.ts';
import type { NemesisNote } from '../../nemesis/fault-record.ts';
import type { RunConfig } from '../plan/config.ts';

/** How many keys to read back: those written just before a fault, and older ones. */
const RECENT_KEYS = 20;
const OLD_KEYS = 10;
/** The pause after a failed read doubles each time, because some nodes always refuse. */
const DUE = { dueNs: 0, retryMs: 100 };

/** What `ReadBack` must know about a run. */
interface ReadBackOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly nodes: readonly NodeId[];
  /** The nodes that a client can connect to. Other nodes' keys are read through any node. */
  readonly reachable: readonly NodeId[];
  /** The operations that change nothing. */
  readonly reads: readonly string[];
  readonly readOf: (key: string) => Invocation;
  /** The maximum number of clients that leave their usual work to read back at the same time. */
  readonly maxReaders: number;
}

/** A client that reads keys back. */
interface Reader {
  lendTo(node: NodeId | null, work: () => Promise<void>): Promise<void>;
  doOnce(read: Invocation): Promise<Completion>;
}

/** What is yet to be read through one node. */
interface Backlog {
  readonly keys: Set<string>;
  dueNs: number;
  retryMs: number;
  /** Whether the node has answered any client since its fault. */
  hasServed: boolean;
  isBeingRead: boolean;
}

/**
 * Returns undefined when reading back is not worth its cost: a guarantee allows stale reads, and
 * for a simulated Raft store the invariants already check what each node keeps across a fault.
 */
export function makeReadBack(
  config: RunConfig,
  { guarantee, reads, writes }: Workload,
  generator: Generator,
  sources: Pick<ReadBackOptions, 'clock' | 'random'>,
): ReadBack | undefined {
  const { system, nodes, concurrency } = config;
  const hasRules = system.evidence.some((evidence) => evidence === 'traces' || evidence === 'raft');
  const readOf = writes.includes(TXN)
    ? (key: string) => createTransaction(['r', key, null])
    : generator.readOf?.bind(generator);
  if (!readOf || guarantee || (hasRules && getTraits(config).hasVirtualTime)) return undefined;
  const reachable = system.hasOnlyDriver ? [] : listNodesWithClients(system, nodes);
  const maxReaders = Math.ceil(concurrency / 3);
  return new ReadBack({ ...sources, nodes, reachable, reads, readOf, maxReaders });
}

/**
 * When a node serves again after a fault, makes clients read through that node the keys written
 * around the fault, and some older keys. The final reads may be too late, because by then a
 * snapshot may have repaired what the node had lost.
 */
export class ReadBack {
  readonly #options: ReadBackOptions;
  /** The key of each acknowledged write. A position in this list stands for a moment. */
  readonly #written: string[] = [];
  readonly #faultStarts = new Map<string, number>();
  readonly #lastSeen = new Map<NodeId, { readonly incarnation: number; readonly at: number }>();
  readonly #silent = new Set<NodeId>();
  readonly #backlogs = new Map<NodeId, Backlog>();
  #readers = 0;

  constructor(options: ReadBackOptions) {
    this.#options = options;
  }

  /** Whether all keys were read back, except through nodes that are silent or have refused. */
  get isDone(): boolean {
    return [...this.#backlogs].every(
      ([node, { keys, retryMs }]) =>
        keys.size === 0 || retryMs > DUE.retryMs || this.#silent.has(node),
    );
  }

  noteAnswer({ f, key, value }: Invocation, { type, node = 0 }: Completion): void {
    if (type !== 'ok') return;
    const backlog = this.#backlogs.get(node);
    // Reset the backoff only once, or a node that serves only some keys would get a reader after
    // each of its answers.
    if (backlog?.hasServed === false) Object.assign(backlog, { ...DUE, hasServed: true });
    this.#silent.delete(node);
    if (f === TXN) {
      for (const step of value as readonly TransactionStep[])
        if (step[0] !== 'r') this.#written.push(String(step[1]));
    } else if (key !== undefined && !this.#options.reads.includes(f)) this.#written.push(key);
  }

  noteFault({ id, phase, nodes }: NemesisNote['value']): void {
    if (phase === 'start') this.#faultStarts.set(id, this.#written.length);
    if (phase !== 'end') return;
    for (const node of nodes.length > 0 ? nodes : this.#options.nodes)
      this.#add(node, this.#faultStarts.get(id) ?? this.#written.length);
  }

  /** Detects restarts, which also happen during an ambush or after a node exits by itself. */
  noteNodes(observations: readonly Observation[]): void {
    for (const { node, status } of observations) {
      this.#silent[status === null ? 'add' : 'delete'](node);
      if (status === null) continue;
      const { incarnation } = status;
      const last = this.#lastSeen.get(node);
      if (last !== undefined && last.incarnation !== incarnation) this.#add(node, last.at);
      this.#lastSeen.set(node, { incarnation, at: this.#written.length });
    }
  }

  /**
   * Lets an idle client read through one node, until a read fails. Null if nothing is due.
   *
   * @param mayRead whether the scenario and the time allow that client to use a node
   */
  employ(reader: Reader, mayRead: (node: NodeId | null) => boolean): Promise<void> | null {
    const { clock, reachable, maxReaders } = this.#options;
    if (this.#readers >= maxReaders) return null;
    for (const [node, backlog] of this.#backlogs) {
      if (backlog.isBeingRead || backlog.dueNs > clock.nowNs() || this.#silent.has(node)) continue;
      const entryNode = reachable.includes(node) ? node : null;
      if (backlog.keys.size > 0 && mayRead(entryNode))
        return reader.lendTo(entryNode, () =>
          this.#read(backlog, reader, () => mayRead(entryNode)),
        );
    }
    return null;
  }

  async #read(backlog: Backlog, reader: Reader, mayGoOn: () => boolean): Promise<void> {
    const { clock, readOf } = this.#options;
    const { keys } = backlog;
    this.#readers += 1;
    backlog.isBeingRead = true;
    for (const key of keys) {
      if (!mayGoOn()) break;
      keys.delete(key);
      if ((await reader.doOnce(readOf(key))).type === 'ok') continue;
      keys.add(key);
      backlog.dueNs = clock.nowNs() + backlog.retryMs * NS_PER_MS;
      backlog.retryMs *= 2;
      break;
    }
    backlog.isBeingRead = false;
    this.#readers -= 1;
  }

  /** @param since the position in `#written` at which the node's fault or downtime began */
  #add(node: NodeId, since: number): void {
    const written = this.#written;
    const recent = new Set<string>();
    let older = since;
    while (older > 0 && recent.size < RECENT_KEYS) recent.add(written[--older] as string);
    const drawOld = () => written[this.#options.random.int(older)] as string;
    const old = Array.from({ length: Math.min(older, OLD_KEYS) }, drawOld);
    const backlog = this.#backlogs.get(node) ?? { keys: new Set<string>(), isBeingRead: false };
    for (const key of [...recent, ...old, ...written.slice(since)]) backlog.keys.add(key);
    this.#backlogs.set(node, Object.assign(backlog, { ...DUE, hasServed: false }));
  }
}
