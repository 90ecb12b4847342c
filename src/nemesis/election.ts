import { listReplicas } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import type { NodeId } from '../contract/system.ts';
import { Changes } from './changes/changes.ts';
import { ClusterSnapshot } from './cluster-snapshot.ts';
import { type FaultContext, FaultInForce } from './fault-in-force.ts';
import { NO_SERVICE } from './scenario/clients.ts';
import { sleepUntil } from './wait.ts';

/** The run in which an election is forced. No other fault may be in force. */
export type ElectionRun = Omit<
  FaultContext,
  'changes' | 'endNs' | 'oldLeader' | 'round' | 'measureService'
>;

/** The node that should become leader, and what clients do before and after its election. */
export interface Election {
  readonly node: NodeId;
  /** Writes through this leader. False if that did not succeed in time. */
  write(leader: NodeId, untilNs: number): Promise<boolean>;
  /** Called once if the node leads, before the links heal. */
  whileLeading(): Promise<void>;
}

/**
 * One attempt may fail: an even number of nodes leaves a rival, and a new leader may be elected too
 * early.
 */
const ATTEMPTS = 2;
const PATIENCE = { minMs: 10_000, elections: 10 };
const POLL_MS = 100;

/**
 * Forces a Raft cluster to elect a given node, without the store's help. First, a minority is cut
 * off and misses some writes. Then the node is partitioned together with that minority, so that it
 * is the only node on its side with those writes. Both cuts are recorded as partitions. Partitions
 * are gentler than crashes, because not every store survives the crash of a majority.
 *
 * @throws HarnessError if the cluster failed
 */
export async function forceElection(election: Election, run: ElectionRun): Promise<void> {
  const changes = new Changes(run.cluster);
  // These cuts last until they are healed, so they never need to measure the clients' writes.
  const measureService = () => NO_SERVICE;
  const context = { ...run, changes, measureService, endNs: Infinity, oldLeader: null, round: 1 };
  for (let attempt = 1; attempt <= ATTEMPTS && !run.stop.stopped; attempt++) {
    if (await tryElection(election, `election${attempt}`, context)) return;
  }
}

/** @returns false if another attempt could succeed */
async function tryElection(
  { node, write, whileLeading }: Election,
  id: string,
  context: FaultContext,
): Promise<boolean> {
  const { cluster } = context;
  const before = await waitForLeader(context, () => true);
  if (before === null) return true;
  if (before === node) return await whileLeading().then(() => true);
  const replicas = listReplicas(context, cluster.nodes);
  const others = replicas.filter((replica) => replica !== node && replica !== before);
  const behind = others.slice(0, Math.floor((replicas.length - 1) / 2));
  if (behind.length === 0) return true;
  const majority = [node, ...others.slice(0, Math.floor(replicas.length / 2))];
  const cuts = new Cuts(context);
  try {
    await cuts.separate(`${id}a`, behind);
    if (!(await write(before, findDeadlineNs(context)))) return false;
    await cuts.separate(`${id}b`, majority);
    const after = await waitForLeader(context, (leader) => majority.includes(leader));
    if (after === node) await whileLeading();
    return after === node || after === null;
  } finally {
    await cuts.heal();
  }
}

/** Applies one partition after another, with no moment in between when all links are open. */
class Cuts {
  readonly #context: FaultContext;
  #last: { readonly force: FaultInForce; readonly measured: Promise<void> } | null = null;

  constructor(context: FaultContext) {
    this.#context = context;
  }

  /** Separates these nodes from the others, and heals the previous cut. */
  async separate(id: string, nodes: readonly NodeId[]): Promise<void> {
    const groups = [nodes, this.#context.cluster.nodes.filter((node) => !nodes.includes(node))];
    const fault = { id, kind: 'partition', groups, atMs: 0, forMs: Infinity } as const;
    const force = await FaultInForce.begin(fault, this.#context);
    const next = force && { force, measured: force.watch() };
    // `heal` throws this error.
    next?.measured.catch(() => {});
    await this.heal().finally(() => {
      this.#last = next;
    });
  }

  async heal(): Promise<void> {
    await this.#last?.force.heal();
    await this.#last?.measured;
  }
}

/** Returns the leader once it satisfies `isWanted`, or null if that does not happen in time. */
async function waitForLeader(
  context: FaultContext,
  isWanted: (leader: NodeId) => boolean,
): Promise<NodeId | null> {
  const { cluster, stop } = context;
  const { clock } = cluster;
  const untilNs = findDeadlineNs(context);
  while (!stop.stopped && clock.nowNs() < untilNs) {
    const { leader } = await ClusterSnapshot.of(cluster);
    if (leader !== null && isWanted(leader.node)) return leader.node;
    await sleepUntil(clock, clock.nowNs() + POLL_MS * NS_PER_MS, stop);
  }
  return null;
}

function findDeadlineNs({ cluster, electionTimeoutMs }: FaultContext): number {
  const patienceMs = Math.max(
    PATIENCE.minMs,
    PATIENCE.elections * electionTimeoutMs * (cluster.speed ?? 1),
  );
  return cluster.clock.nowNs() + patienceMs * NS_PER_MS;
}
