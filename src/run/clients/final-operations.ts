import type { Generator, Invocation, Workload } from '../../../workloads/workload.ts';
import { nodeName } from '../../base/network.ts';
import { listNodesWithClients, listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import type { CatchUps } from '../../nemesis/catch-ups.ts';
import type { ElectionRun } from '../../nemesis/election.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { SystemRecord } from '../plan/config.ts';
import { awaitConvergence, type Convergence, type FinalReads } from '../verdict/convergence.ts';
import type { VictimRecord } from '../verdict/damage.ts';
import { awaitReplicas } from './await-replicas.ts';
import type { Client } from './client.ts';
import { compareNodes } from './compare-nodes.ts';
import { type DrainOptions, drainQueues } from './drain-queues.ts';
import { type AloneOptions, readAlone } from './read-alone.ts';
import { type EachNodeOptions, findLastingError, readThroughEachNode } from './read-each-node.ts';
import { awaitDeadline, type ReadOptions, readKeys } from './read-keys.ts';
import { readOwnCopy } from './read-victim.ts';

/** What the final operations of a run need, after all faults have healed. */
export interface FinalOptions {
  readonly cluster: Cluster;
  readonly system: SystemRecord;
  readonly workload: Workload;
  readonly generator: Generator;
  readonly operationTimeoutMs: number;
  /** They must be idle. */
  readonly clients: readonly Client[];
  readonly progress?: CatchUps | undefined;
  readonly stop: StopSignal;
  /** The planned length of the run. */
  readonly durationMs: number;
  /** The length of a full, unshortened wait. */
  readonly waitMs: number;
  /** As in `ReadOptions`. */
  readonly isHurried?: ReadOptions['isHurried'];
  /** As in `AloneOptions`. */
  readonly steering: AloneOptions['steering'];
  /** Called with whether clients may use all nodes from now on. */
  readonly onSteering: (reachesAll: boolean) => void;
  /** Whether the store has given a wrong answer. A call may have to check the history. */
  readonly hasFailed: () => boolean;
  /** As in `EachNodeOptions`. */
  readonly owesService?: EachNodeOptions['owesService'];
  /** As in `ReadOptions`. */
  readonly isBusy?: ReadOptions['isBusy'];
  readonly onRead: (counts: FinalReads) => void;
  /** The node whose files were damaged. It may be silent or lag, but must not answer wrongly. */
  readonly victim?: NodeId | undefined;
  readonly onVictim?: (victim: VictimRecord) => void;
  /** For the partitions that make the victim the leader. */
  readonly election: ElectionRun;
}

/** All faults have healed before the final operations, so a working node answers much sooner. */
const ANSWER_MS = 10_000;

/** Operations to send to some nodes, and the clients that send them. */
interface AskOptions {
  readonly system: SystemRecord;
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  /** At least one. They must be idle. */
  readonly clients: readonly Client[];
  readonly operations: readonly Invocation[];
  readonly stop: StopSignal;
}

/**
 * Lets the clients find out what the nodes know after all faults have healed, and whether they
 * agree.
 */
export async function doFinalOperations(options: FinalOptions): Promise<Convergence> {
  const { cluster, victim, stop } = options;
  const convergence = await readHealthyNodes(
    options,
    cluster.nodes.filter((node) => node !== victim),
  );
  if (victim === undefined || stop.stopped) return convergence;
  const own = await readVictim(options, victim);
  const hasServed = own.reached || own.diverged;
  const isOwnCopy = hasServed && (await checkOwnCopy(options, victim));
  const exit = cluster.describeExit?.(victim) ?? null;
  options.onVictim?.({ hasServed, isOwnCopy, exit });
  return own.diverged ? own : convergence;
}

/**
 * Whether a serving victim's own copy of the data was checked, through its reported state or by
 * reads while it was the leader.
 */
async function checkOwnCopy(options: FinalOptions, victim: NodeId): Promise<boolean> {
  const { system, workload, generator } = options;
  const { guarantee, needs } = workload;
  if (guarantee !== undefined && needs === undefined) return false;
  if (system.evidence.includes('state')) return true;
  if (generator.finalOperations().length === 0) return false;
  // A guarantee is checked on the last reads, so it would miss writes that come after them.
  const election = guarantee === undefined ? options.election : null;
  const reads = generator.finalOperations();
  return await readOwnCopy(victim, { ...options, election, reads, patienceMs: ANSWER_MS });
}

/** Reads every key through the damaged node, also as the leader, and compares its state. */
async function readVictim(options: FinalOptions, victim: NodeId): Promise<Convergence> {
  const { cluster, system, workload, generator } = options;
  const [seen] = (await cluster.observe()).filter(({ node }) => node === victim);
  if (!seen?.status) return { reached: false, diverged: false, detail: 'it does not answer' };
  const nodes = [victim];
  const reads = generator.finalOperations();
  if (workload.guarantee !== undefined && workload.needs === undefined) {
    return await askEachNode({ ...options, nodes, operations: reads });
  }
  if (system.hasOnlyDriver && !system.evidence.includes('state')) {
    return { reached: true, diverged: false, detail: 'it answers' };
  }
  const { views, ...read } = await readThroughEachNode({
    ...options,
    nodes,
    reads,
    patienceMs: ANSWER_MS,
    owesService: undefined,
  });
  if (!system.evidence.includes('state')) return read;
  return await awaitStates(cluster.nodes, { ...options, patienceMs: ANSWER_MS });
}

function awaitStates(
  nodes: readonly NodeId[],
  options: FinalOptions & { readonly patienceMs: number; readonly sinceNs?: number },
): Promise<Convergence> {
  const { system } = options;
  const replicas = listReplicas(system, nodes);
  return awaitConvergence({ ...options, names: system.nodeNames, replicas });
}

async function readHealthyNodes(
  options: FinalOptions,
  nodes: readonly NodeId[],
): Promise<Convergence> {
  const { workload, generator } = options;
  const { guarantee, needs } = workload;
  if (guarantee !== undefined) {
    // Leave the nodes alone for a while, so that they can exchange their data.
    await awaitDeadline(guarantee.settleMs ?? 0, options);
    // A workload on top of a store uses the normal final reads, because replicas may refuse.
    if (needs === undefined) return await askUntilDone(options, nodes);
  }
  const { findBalance } = generator;
  if (findBalance !== undefined) return await emptyQueues({ ...options, nodes, findBalance });
  const reads = generator.finalOperations();
  return await readAllData({ ...options, nodes, reads, patienceMs: options.waitMs });
}

type DataOptions = FinalOptions & EachNodeOptions & { readonly nodes: readonly NodeId[] };

/** Reads every key through any node, and then compares the nodes. */
async function readAllData(options: DataOptions): Promise<Convergence> {
  const { cluster, system, workload, reads, onRead, onSteering } = options;
  const roaming = options.clients.filter((client) => !client.isPinned);
  onSteering(true);
  const first = await readKeys(null, { ...options, clients: roaming });
  onSteering(false);
  const answers = new Map(first.answers);
  const doors = system.hasOnlyDriver ? [null] : listNodesWithClients(system, cluster.nodes);
  if (!first.isLate) await readAlone([{ doors, answers }], options);
  const unreadKeys = first.isLate ? 0 : reads.length - answers.size;
  const delayedKeys = answers.size - first.answers.size;
  onRead({
    unreadKeys,
    ...(delayedKeys > 0 && { delayedKeys }),
    ...(first.isLate && { late: { read: answers.size, keys: reads.length } }),
  });
  if (unreadKeys > 0 && answers.size === 0 && options.isHurried?.())
    return { reached: false, diverged: false, detail: 'no node answered a read' };
  const rest = {
    ...options,
    // More clients might stall the store again.
    clients: delayedKeys > 0 ? roaming.slice(0, 1) : options.clients,
    // For a store that may lag, the last answers decide whether it has lost data, so the waits for
    // its nodes are never shortened.
    isHurried: workload.guarantee ? undefined : options.isHurried,
  };
  const clients = rest.clients.filter((client) => !client.isPinned);
  if (system.hasOnlyDriver) await awaitReplicas(answers, { ...rest, clients });
  return await compareAllNodes(rest, unreadKeys);
}

/** Compares the states of the nodes, and their answers for every key. */
async function compareAllNodes(options: DataOptions, unreadKeys: number): Promise<Convergence> {
  const { cluster, system, nodes, reads, patienceMs } = options;
  // If some keys stayed unread, the store has already used up its wait.
  const wait = {
    ...options,
    sinceNs: cluster.clock.nowNs(),
    patienceMs: unreadKeys > 0 ? 0 : patienceMs,
  };
  const states = system.evidence.includes('state') ? await awaitStates(nodes, wait) : null;
  if (states?.hasLaggards && unreadKeys === 0 && !system.hasOnlyDriver) {
    // Only a lagging node's answers show whether it is slow or has lost data.
    const waitedMs = Math.min(patienceMs, (cluster.clock.nowNs() - wait.sinceNs) / NS_PER_MS);
    const compared = await compareNodes(options, () => (options.hasFailed() ? waitedMs : 0));
    if (compared.diverged) return compared;
    return compared.reached ? await awaitStates(nodes, wait) : states;
  }
  if (states?.reached === false) return states;
  if (system.hasOnlyDriver || reads.length === 0) {
    const why =
      reads.length === 0
        ? 'the workload has no reads'
        : 'the driver chooses which one it reads from';
    return (
      states ?? {
        reached: true,
        diverged: false,
        detail: `the nodes were not compared, because ${why}`,
      }
    );
  }
  const compared = await compareNodes(options);
  if (compared.diverged) return compared;
  // Equal states make up for reads that a node did not answer, unless that node must serve reads.
  const { unrecovered } = compared;
  if (states !== null)
    return { ...states, detail: `${states.detail}; ${compared.detail}`, unrecovered };
  const hasTransferred = system.abilities.includes('transfer') && unreadKeys === 0;
  const mayBeStuck = !compared.reached && hasTransferred && !options.isHurried?.();
  const errors = mayBeStuck ? await findLastingError(options) : null;
  return errors === null ? compared : { ...compared, stuck: { lastedMs: patienceMs, errors } };
}

/** Drains the queues of a store, and then compares the states of its nodes if they report any. */
async function emptyQueues(
  options: FinalOptions & Pick<DrainOptions, 'nodes' | 'findBalance'>,
): Promise<Convergence> {
  const { system, generator, nodes, waitMs } = options;
  const drains = generator.finalOperations();
  const { problems, detail } = await drainQueues({ ...options, drains });
  const drained = {
    reached: problems.length === 0,
    diverged: false,
    detail: problems[0] ?? detail,
  };
  if (!system.evidence.includes('state')) return drained;
  const compared = await awaitStates(nodes, { ...options, patienceMs: waitMs });
  // If the nodes report states, a failure to converge counts as an outage. The check reports
  // missing values itself.
  return compared.reached
    ? { ...compared, detail: `${compared.detail}; ${drained.detail}` }
    : compared;
}

/** Sends the final operations to each node, and repeats while the generator has more. */
async function askUntilDone(options: FinalOptions, nodes: readonly NodeId[]): Promise<Convergence> {
  const { cluster, system, clients, generator, stop } = options;
  let operations = generator.finalOperations();
  for (;;) {
    const convergence = await askEachNode({ cluster, system, nodes, clients, operations, stop });
    operations = generator.remainingOperations?.() ?? [];
    if (!convergence.reached || operations.length === 0) return convergence;
  }
}

/**
 * Does the final operations of a workload with a guarantee: once through every node that has
 * clients. Unlike a replica of a linearizable store, no node may refuse them. The answers go into
 * the history, where the guarantee is checked.
 */
async function askEachNode(options: AskOptions): Promise<Convergence> {
  const { cluster, system, nodes, clients, operations, stop } = options;
  const problems: string[] = [];
  const queue = [...listNodesWithClients(system, nodes)];
  const drain = async (client: Client) => {
    for (let node = queue.shift(); node !== undefined; node = queue.shift()) {
      client.pinTo(node);
      for (const operation of operations) {
        const untilNs = cluster.clock.nowNs() + ANSWER_MS * NS_PER_MS;
        const answer = await client.doUntilOk(operation, untilNs, stop);
        if (answer?.type === 'ok') continue;
        problems.push(
          `${nodeName(node, system.nodeNames)} did not answer '${operation.f}' (${answer?.error ?? 'the run was stopped'})`,
        );
        break;
      }
    }
  };
  await Promise.all(clients.map(drain));
  const isReached = problems.length === 0;
  const detail = isReached ? 'every node answered at the end' : problems.join('; ');
  return { reached: isReached, diverged: false, detail };
}
