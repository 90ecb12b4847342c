import { plural } from '../../../checker/plural.ts';
import type { Completion, Invocation, QueueBalance } from '../../../workloads/workload.ts';
import { nodeName } from '../../base/network.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import type { SystemRecord } from '../plan/config.ts';
import type { Client } from './client.ts';

/** How long to wait for missing values. Many brokers redeliver a value after 30 s. */
const REDELIVERY_MS = 45_000;
/**
 * A drain may take values one by one, so it gets one extra operation timeout per this many values.
 */
const VALUES_PER_TIMEOUT = 20;
/** The pause between two rounds of drains doubles. */
const PAUSE_MS = { first: 250, longest: 8000 };

/** What is needed to drain the queues of a run. */
export interface DrainOptions {
  readonly cluster: Cluster;
  readonly system: SystemRecord;
  readonly nodes: readonly NodeId[];
  /** At least one. They must be idle. */
  readonly clients: readonly Client[];
  /** One for each queue. None of them is final. */
  readonly drains: readonly Invocation[];
  readonly findBalance: (key: string) => QueueBalance;
  readonly operationTimeoutMs: number;
  /** The minimum timeout of one drain, and the minimum wait for missing values. */
  readonly waitMs: number;
  /**
   * As in `ReadOptions`. Once a queue has answered, the wait for missing values is not shortened.
   */
  readonly isHurried?: (() => boolean) | undefined;
  readonly stop: StopSignal;
}

/** How the drains have ended. */
export interface DrainResult {
  /** Why the run cannot decide whether values are lost. Empty if it can. */
  readonly problems: readonly string[];
  /** The evidence for the verdict, if there are no problems. */
  readonly detail: string;
}

/** What the drains of one queue have shown. */
interface Queue {
  readonly drain: Invocation;
  /** The last node that drained it. */
  drainedBy?: NodeId;
  /** Describes a drain that may have taken values without returning them. */
  unknown?: string;
  /** Describes a node that has neither answered nor refused in the last round. */
  silence?: string | undefined;
}

/**
 * Drains every queue after the faults. While values are missing, it drains through every node
 * repeatedly, because a value may be held by one node or be waiting for redelivery. Only a final
 * drain proves a loss, so a queue gets a final drain only if nothing else explains why its values
 * are missing.
 */
export async function drainQueues(options: DrainOptions): Promise<DrainResult> {
  return await new QueueDrainer(options).run();
}

/** The state of `drainQueues`. */
class QueueDrainer {
  readonly #options: DrainOptions;
  readonly #queues: readonly Queue[];
  readonly #nodes: readonly NodeId[];
  readonly #timeoutMs: number;
  /** The node to which each client is connected. */
  readonly #connections = new Map<Client, NodeId>();

  constructor(options: DrainOptions) {
    const { system, nodes, drains, waitMs, operationTimeoutMs } = options;
    this.#options = options;
    this.#queues = drains.map((drain) => ({ drain }));
    // A driver chooses the node itself.
    this.#nodes = listNodesWithClients(system, nodes).slice(
      0,
      system.hasOnlyDriver ? 1 : nodes.length,
    );
    const most = Math.max(0, ...this.#queues.map((queue) => this.#findBalance(queue).missing));
    const leastMs = options.isHurried?.() ? operationTimeoutMs : waitMs;
    this.#timeoutMs = leastMs + Math.floor(most / VALUES_PER_TIMEOUT) * operationTimeoutMs;
  }

  async run(): Promise<DrainResult> {
    const { clients, waitMs, system } = this.#options;
    const patienceMs = Math.max(REDELIVERY_MS, waitMs);
    for (const client of clients) client.disconnect();
    await this.#repeatRounds(patienceMs);
    const problems: string[] = [];
    for (const queue of this.#queues) problems.push(...(await this.#conclude(queue)));
    const open = this.#listOpen();
    return {
      problems,
      detail: open.length === 0 ? this.#describeSuccess() : describeWait(patienceMs, system),
    };
  }

  #describeSuccess(): string {
    const missing = this.#queues.reduce((sum, queue) => sum + this.#findBalance(queue).missing, 0);
    const excused = `${plural(missing, 'value')} never came out, which dequeues with an unknown outcome may have taken`;
    return `every queue was drained${missing === 0 ? '' : `; ${excused}`}`;
  }

  /** The last round begins after the time is up. */
  async #repeatRounds(patienceMs: number): Promise<void> {
    const { cluster, stop } = this.#options;
    const { clock } = cluster;
    const untilNs = clock.nowNs() + patienceMs * NS_PER_MS;
    using _ = beginWait('the missing values of the queues', clock, patienceMs);
    for (let pauseMs = PAUSE_MS.first; !stop.stopped; pauseMs *= 2) {
      const isLast = clock.nowNs() >= untilNs;
      for (const queue of this.#queues) queue.silence = undefined;
      for (const node of this.#nodes) await this.#drainThrough(node);
      const isDead = this.#queues.every(({ drainedBy }) => drainedBy === undefined);
      if (this.#listOpen().length === 0 || isLast || (isDead && this.#options.isHurried?.()))
        return;
      const nextNs = clock.nowNs() + Math.min(pauseMs, PAUSE_MS.longest) * NS_PER_MS;
      await sleepUntil(clock, Math.min(nextNs, untilNs), stop);
    }
  }

  async #drainThrough(node: NodeId): Promise<void> {
    const { clients, stop } = this.#options;
    const waiting = this.#listOpen();
    const work = async (client: Client) => {
      for (let queue = waiting.shift(); queue && !stop.stopped; queue = waiting.shift()) {
        const { error } = await this.#drain(queue, queue.drain, client, node);
        // A node that hangs must not cost one timeout for each queue.
        if (error === 'timeout')
          for (const other of waiting.splice(0)) other.silence = queue.silence;
      }
    };
    await Promise.all(clients.map(work));
  }

  async #drain(queue: Queue, drain: Invocation, client: Client, node: NodeId): Promise<Completion> {
    if (this.#connections.get(client) !== node) {
      this.#connections.set(client, node);
      client.disconnect();
      client.pinTo(node, this.#timeoutMs);
      await client.connect();
    }
    const outcome = await client.doOnce(drain);
    const { type, error, isRefused } = outcome;
    const problem = `${this.#nameOf(node)} gave no answer to a drain of ${drain.key} (${error})`;
    if (type === 'ok') queue.drainedBy = node;
    else if (!isRefused) queue.silence = problem;
    if (type === 'info') queue.unknown ??= problem;
    return outcome;
  }

  /** Does the final drain if values are missing. Returns the reason if no final drain succeeded. */
  async #conclude(queue: Queue): Promise<string[]> {
    const { clients, stop } = this.#options;
    const [client] = clients;
    const { drainedBy, unknown, silence } = queue;
    const { 'final?': _, ...final } = queue.drain;
    if (stop.stopped || client === undefined) return ['the run was stopped'];
    if (drainedBy === undefined) return [silence ?? `every drain of ${final.key} was refused`];
    const { missing, excused } = this.#findBalance(queue);
    if (missing === 0) return [];
    const values = `the ${plural(missing, 'missing value')}`;
    if (missing > excused && unknown !== undefined) {
      const fix = 'If it took nothing, throw that error with definite: true';
      return [`${unknown}, which may have taken ${values}. ${fix}`];
    }
    if (missing > excused && silence !== undefined) return [`${silence}, and may hold ${values}`];
    // If this drain fails, the history contains no successful final drain.
    const { type, error } = await this.#drain(queue, final, client, drainedBy);
    return type === 'ok' ? [] : [`the final drain of ${final.key} failed (${error})`];
  }

  /** The queues that need another drain, after all late answers have been counted. */
  #listOpen(): Queue[] {
    for (const client of this.#options.clients) client.recordLateAnswers();
    return this.#queues.filter((queue) => {
      const { missing, excused } = this.#findBalance(queue);
      return queue.drainedBy === undefined || missing > excused;
    });
  }

  #findBalance({ drain }: Queue): QueueBalance {
    return this.#options.findBalance(drain.key ?? '');
  }

  #nameOf(node: NodeId): string {
    const { hasOnlyDriver, nodeNames } = this.#options.system;
    return hasOnlyDriver ? 'the driver' : nodeName(node, nodeNames);
  }
}

function describeWait(patienceMs: number, { hasOnlyDriver }: SystemRecord): string {
  const where = hasOnlyDriver ? 'the driver' : 'every node that did not refuse';
  return `values were still missing after ${patienceMs / 1000} s of drains through ${where}`;
}
