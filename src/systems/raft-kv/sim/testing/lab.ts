import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Link, NodeId } from '../../../../base/network.ts';
import { Random } from '../../../../base/random.ts';
import { checkTraces } from '../../../../invariants/check-traces.ts';
import { tracesIn } from '../../../../invariants/read-trace.ts';
import type {
  AdminErrorCode,
  AdminOrder,
  AdminReply,
  Status,
} from '../../../../store/server/protocol.ts';
import type { TraceRecord } from '../../../../store/server/trace.ts';
import type { StoreSettings } from '../../settings.ts';
import { SimCluster } from '../sim-cluster.ts';
import { LabClient } from './lab-client.ts';

export type LabScript = (lab: Lab) => Promise<void>;

/** For tests in which nodes take snapshots. */
export interface Snapshots {
  /** Entries between two snapshots of a node. */
  readonly every: number;
  /** Checks the traces. `count` returns the number of events of one kind in a node's trace. */
  readonly afterwards: (count: (ev: TraceRecord['ev'], node: NodeId) => number) => void;
}

/** The cluster on which a scripted test runs. */
export interface LabTestOptions {
  readonly snapshots?: Snapshots;
  /** The number of nodes that are not members at first. These are the last ones. */
  readonly spares?: number;
  /** The node whose files the script damages. */
  readonly victim?: NodeId;
  /** Settings that differ from those of other tests. */
  readonly settings?: Partial<StoreSettings>;
}

/** Longer than any election timeout that a node draws. */
export const ELECTION_MS = 300;
/** Refusals that may go away by themselves. */
const RETRYABLE_ERRORS: readonly AdminErrorCode[] = [
  ...(['not_leader', 'not_ready', 'handing_over'] as const),
  ...(['change_in_progress', 'not_caught_up', 'unreachable'] as const),
];
const UNTIL_TIMEOUT_MS = 10_000;

/**
 * A test that runs a script on a new simulated cluster and then reconnects all nodes. It passes if
 * all members reach the same state, the list has every acknowledged value exactly once, and the
 * traces break no invariant.
 */
export function labTest(
  seed: number,
  nodes: number,
  script: LabScript,
  options: LabTestOptions = {},
): () => Promise<void> {
  return async () => {
    const { snapshots, victim } = options;
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-lab-'));
    try {
      const lab = new Lab(seed, nodes, folder, options);
      await lab.cluster.start();
      await script(lab);
      await lab.settle();
      await lab.cluster.stop();
      const traces = [...tracesIn(folder, lab.cluster.nodes)];
      snapshots?.afterwards((ev, node) => {
        const { lines = [] } = traces.find((trace) => trace.node === node) ?? {};
        return lines.filter((line) => line.ev === ev).length;
      });
      const check = checkTraces(traces, {
        nodes: lab.cluster.nodes,
        hasTrueTime: true,
        isComplete: true,
        damage: victim === undefined ? undefined : { node: victim, atNs: 0, isDataLost: true },
      });
      const [problem] = check.unread;
      if (problem !== undefined) throw new Error(problem);
      const [failure] = check.diskFailures;
      if (failure !== undefined) throw new Error(`node ${failure.node}: ${failure.message}`);
      const [finding] = check.findings;
      if (finding !== undefined) throw new Error(finding.message);
    } catch (error) {
      throw new Error(`seed ${seed}: ${(error as Error).message}`, { cause: error });
    } finally {
      rmSync(folder, { recursive: true });
    }
  };
}

/**
 * A cluster with the operations of MIT 6.5840's tests, such as connect, disconnect, and agree on a
 * value.
 */
export class Lab {
  readonly cluster: SimCluster;
  readonly random: Random;
  readonly client: LabClient;
  readonly #cut = new Set<NodeId>();
  readonly #acknowledged = new Set<number>();
  #value = 0;

  constructor(seed: number, nodes: number, nodesFolder: string, options: LabTestOptions) {
    const { spares = 0, snapshots, settings } = options;
    this.random = new Random(seed).fork('lab');
    const all = Array.from({ length: nodes }, (_, i) => i + 1);
    this.cluster = new SimCluster({
      seed,
      nodes: all,
      clients: 4,
      settings: {
        members: all.slice(0, nodes - spares),
        electionTimeoutMs: 150,
        heartbeatMs: 50,
        reads: 'index',
        snapshotEvery: snapshots?.every ?? 0,
        ...settings,
      },
      clockProfiles: {},
      powerCuts: false,
      nodesFolder,
      runId: 'lab',
    });
    this.client = new LabClient(this.cluster.client(0));
  }

  sleep(durationMs: number): Promise<void> {
    return this.cluster.clock.sleep(durationMs);
  }

  /** Cuts nodes off from all others, both ways. Clients still reach them. */
  async disconnect(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) this.#cut.add(node);
    await this.#relink();
  }

  async connect(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) this.#cut.delete(node);
    await this.#relink();
  }

  isConnected(node: NodeId): boolean {
    return !this.#cut.has(node);
  }

  get connected(): readonly NodeId[] {
    return this.cluster.nodes.filter((node) => this.isConnected(node));
  }

  /** Counts on from `node`, as the lab does with (leader + 1) % n. */
  nodeAfter(node: NodeId, steps: number): NodeId {
    return ((node - 1 + steps) % this.cluster.nodes.length) + 1;
  }

  /** The statuses of all connected nodes that are up. */
  async statuses(): Promise<Status[]> {
    const seen = await this.cluster.observe();
    return seen.flatMap(({ node, status }) => (status && this.isConnected(node) ? [status] : []));
  }

  /** Waits until a connected node leads. Throws if two nodes lead the same term. */
  async leader(): Promise<NodeId> {
    return this.until('there is one leader', async () => {
      await this.sleep(50);
      const leaders = (await this.statuses()).filter(({ role }) => role === 'leader');
      const terms = leaders.map(({ term }) => term);
      if (new Set(terms).size < terms.length) throw new Error('two leaders in one term');
      return leaders.sort((a, b) => b.term - a.term)[0]?.node;
    });
  }

  /** The term that all connected nodes agree on. */
  async term(): Promise<number> {
    const terms = new Set((await this.statuses()).map(({ term }) => term));
    const [term] = terms;
    if (term === undefined || terms.size > 1) throw new Error(`terms are ${[...terms]}`);
    return term;
  }

  /**
   * Appends a new value through any connected node, and waits until `nodes` of them have committed
   * it.
   */
  async agree(nodes: number): Promise<number> {
    this.#value += 1;
    const value = this.#value;
    const index = await this.until(`value ${value} is committed`, () =>
      this.client.append(value, this.connected),
    );
    this.#acknowledged.add(value);
    return this.until(`${nodes} nodes commit index ${index}`, async () => {
      if ((await this.countCommitted(index)) >= nodes) return index;
      await this.sleep(10);
      return undefined;
    });
  }

  /** Asks one node, once, to append a new value. Returns whether it confirmed that. */
  async appendOnce(node: NodeId): Promise<boolean> {
    this.#value += 1;
    const value = this.#value;
    const isDone = await this.client.appendOnce(value, node);
    if (isDone) this.#acknowledged.add(value);
    return isDone;
  }

  /** The number of connected nodes that have committed `index`. */
  async countCommitted(index: number): Promise<number> {
    return (await this.statuses()).filter(({ commitIndex }) => commitIndex >= index).length;
  }

  /** Records that another client's append of this value was acknowledged. */
  acknowledge(value: number): void {
    this.#acknowledged.add(value);
  }

  /** Waits until no membership change is in progress, and returns the voters and learners. */
  async members(): Promise<readonly NodeId[]> {
    return this.until('no change is in progress', async () => {
      const leader = await this.leader();
      const status = (await this.statuses()).find(({ node }) => node === leader);
      const { voters, outgoing, learners, isCommitted } = status?.configuration ?? {};
      const isDone = isCommitted === true && outgoing?.length === 0;
      return isDone ? [...(voters ?? []), ...(learners ?? [])] : undefined;
    });
  }

  /** Gives the leader an order to change the members, until it accepts or finally refuses it. */
  async change(order: AdminOrder): Promise<AdminReply> {
    const reply = await this.until(`${JSON.stringify(order)} is accepted`, async () => {
      const answer = await this.cluster.order(await this.leader(), order);
      const isRetryable =
        answer === null || (!answer.ok && RETRYABLE_ERRORS.includes(answer.error));
      return isRetryable ? undefined : answer;
    });
    await this.members();
    return reply;
  }

  /**
   * Reconnects all nodes, waits until they have the same state, and checks that no value is lost or
   * duplicated.
   */
  async settle(): Promise<void> {
    this.#cut.clear();
    await this.cluster.heal();
    const members = await this.members();
    await this.agree(members.length);
    await this.until('all members have the same state', async () => {
      await this.sleep(50);
      const statuses = await this.statuses();
      const ofMembers = statuses.filter(({ node }) => members.includes(node));
      const hashes = new Set(ofMembers.map(({ stateHash }) => stateHash));
      return hashes.size === 1 ? true : undefined;
    });
    const kept = await this.until('the list is read', () => this.client.list(this.connected));
    if (new Set(kept).size < kept.length) throw new Error(`applied twice: ${kept}`);
    const lost = [...this.#acknowledged].filter((value) => !kept.includes(value));
    if (lost.length > 0) throw new Error(`acknowledged but lost: ${lost}`);
  }

  /** Repeats `attempt` until it returns a result. Measures the timeout on the cluster's clock. */
  async until<T>(what: string, attempt: () => Promise<T | undefined>): Promise<T> {
    const { clock } = this.cluster;
    const endNs = clock.nowNs() + UNTIL_TIMEOUT_MS * 1e6;
    while (clock.nowNs() < endNs) {
      const result = await attempt();
      if (result !== undefined) return result;
    }
    throw new Error(`not within ${UNTIL_TIMEOUT_MS} ms: ${what}`);
  }

  /** All links between nodes. */
  get links(): readonly Link[] {
    const { nodes } = this.cluster;
    return nodes.flatMap((from) =>
      nodes.flatMap((to): Link[] => (from === to ? [] : [{ from, to, carries: 'both' }])),
    );
  }

  async #relink(): Promise<void> {
    const { links } = this;
    const isCut = ({ from, to }: Link) =>
      this.#cut.has(from as NodeId) || this.#cut.has(to as NodeId);
    await this.cluster.unblock(links);
    await this.cluster.block(links.filter(isCut));
  }
}
