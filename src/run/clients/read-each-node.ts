import { plural } from '../../../checker/plural.ts';
import type { Invocation } from '../../../workloads/index.ts';
import { advise } from '../../base/diagnosis.ts';
import { nodeName } from '../../base/network.ts';
import { hasClients, listNodesWithClients, listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { makeLead } from '../../nemesis/faults/transfer.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { SystemRecord } from '../plan/config.ts';
import type { Convergence } from '../verdict/convergence.ts';
import type { Client } from './client.ts';

/**
 * A node that refuses reads for so many seconds does so on purpose, not because it has just
 * started.
 */
const REFUSAL_S = 5;
/** How long to try one key, and after how many failures to give up on a node. */
const READ_MS = 3000;
const MAX_UNREAD = 3;
const MAX_ERRORS = 3;

/** What is needed to read all keys from each node. */
export interface EachNodeOptions {
  readonly cluster: Cluster;
  readonly system: SystemRecord;
  /** Default: all. */
  readonly nodes?: readonly NodeId[];
  /** At least one. They must be idle. */
  readonly clients: readonly Client[];
  /** The reads of all keys in use. */
  readonly reads: readonly Invocation[];
  /** On the cluster's clock. */
  readonly untilNs: number;
  readonly stop: StopSignal;
}

/**
 * Reads every key through every node, for systems that cannot compare the states of their nodes. If
 * leadership can be transferred, each node is also read while it leads, because some nodes give
 * wrong answers only then. All answers go into the history, so the checker finds the differences.
 */
export async function readThroughEachNode(options: EachNodeOptions): Promise<Convergence> {
  const { cluster, system, clients, nodes = cluster.nodes } = options;
  const problems: string[] = [];
  const refusing: NodeId[] = [];
  const queue = [...listNodesWithClients(system, nodes)];
  const drain = async (client: Client) => {
    for (let node = queue.shift(); node !== undefined; node = queue.shift()) {
      await client.pause(options.stop);
      if (await refusesReads(node, client, options)) refusing.push(node);
      else problems.push(...(await readThrough(node, client, options)));
    }
  };
  await Promise.all(clients.map(drain));
  const [client] = clients;
  const canTransfer = system.abilities.includes('transfer') && system.evidence.includes('leader');
  if (client !== undefined && canTransfer) {
    problems.push(...(await readThroughEachLeader(client, options)));
  }
  const isReached = problems.length === 0;
  const detail = isReached ? describeSuccess(refusing, canTransfer, options) : problems.join('; ');
  return { reached: isReached, diverged: false, detail };
}

/**
 * Finds out whether the transfers have left the store unable to serve. Nobody gives orders meanwhile.
 *
 * @returns the errors if no node answers in time; null if one does
 */
export async function findLastingError(options: EachNodeOptions): Promise<string | null> {
  const { cluster, system, clients, reads, untilNs, stop } = options;
  const [client] = clients;
  const [read] = reads;
  if (client === undefined || read === undefined) return null;
  const errors = new Set<string>();
  while (cluster.clock.nowNs() < untilNs && !stop.stopped) {
    for (const node of listNodesWithClients(system, cluster.nodes)) {
      client.pinTo(node);
      const answer = await client.doUntilOk(read, cluster.clock.nowNs() + 1000 * NS_PER_MS, stop);
      if (answer?.type === 'ok') return null;
      if (answer?.error !== undefined) errors.add(answer.error);
    }
  }
  return stop.stopped ? null : [...errors].slice(0, MAX_ERRORS).join('; ');
}

function describeSuccess(
  refusing: readonly NodeId[],
  canTransfer: boolean,
  { cluster, system }: EachNodeOptions,
): string {
  const names = [...refusing].sort((a, b) => a - b).map((node) => nodeName(node, system.nodeNames));
  const servesAll = cluster.nodes.every((node) => hasClients(system, node));
  const all = `every key was read through every node${servesAll ? '' : ' with clients'}`;
  if (names.length === 0) return canTransfer ? `${all}, also while it led` : all;
  const refusals = new Intl.ListFormat('en-GB').format(names);
  return canTransfer
    ? `${all} while it led; at other times, ${refusals} refused`
    : `${all} except ${refusals}, which refused`;
}

/**
 * Whether a node refuses reads. Replicas of some stores do, so there is nothing to compare. A
 * message may get lost meanwhile, so most seconds decide.
 */
async function refusesReads(
  node: NodeId,
  client: Client,
  { cluster, reads, untilNs, stop }: EachNodeOptions,
): Promise<boolean> {
  const [read] = reads;
  if (read === undefined) return false;
  client.pinTo(node);
  let refused = 0;
  for (let second = 0; second < REFUSAL_S; second++) {
    const patienceNs = cluster.clock.nowNs() + 1000 * NS_PER_MS;
    const last = await client.doUntilOk(read, Math.min(patienceNs, untilNs), stop);
    if (last?.type === 'ok') return false;
    if (last?.isRefused === true) refused += 1;
  }
  return refused > REFUSAL_S / 2;
}

async function readThroughEachLeader(client: Client, options: EachNodeOptions): Promise<string[]> {
  const { cluster, system, untilNs, stop, nodes = cluster.nodes } = options;
  const problems: string[] = [];
  const [front = 1] = listNodesWithClients(system, cluster.nodes);
  for (const node of listReplicas(system, nodes)) {
    const failure = await makeLead(cluster, node, untilNs, stop);
    if (failure !== null) {
      // No time is left for the other nodes.
      const name = nodeName(node, system.nodeNames);
      return [...problems, `${name} could not be made the leader (${failure})`];
    }
    problems.push(...(await readThrough(hasClients(system, node) ? node : front, client, options)));
  }
  return problems;
}

/**
 * Reads every key through one node, and returns what went wrong. A key that cannot be read must not
 * take the time of the others. So the node gets some time for each, until it has failed a few.
 */
export async function readThrough(
  node: NodeId,
  client: Client,
  { cluster, reads, untilNs, stop, system }: EachNodeOptions,
): Promise<string[]> {
  const { clock } = cluster;
  client.pinTo(node);
  let tried = 0;
  let unread = 0;
  let error: string | undefined;
  // The last keys are those that were given up because too many of their writes had an unknown outcome.
  for (const read of reads.toReversed()) {
    if (unread === MAX_UNREAD || clock.nowNs() >= untilNs) break;
    tried += 1;
    const patienceNs = clock.nowNs() + READ_MS * NS_PER_MS;
    const answer = await client.doUntilOk(read, Math.min(patienceNs, untilNs), stop);
    if (answer?.type === 'ok') continue;
    unread += 1;
    error = answer?.error;
  }
  const name = nodeName(node, system.nodeNames);
  const late = reads.length - tried;
  if (unread > 0) {
    const keys = `${unread} of ${plural(tried, 'key')}`;
    const known = (await cluster.inspect?.())?.[node - 1];
    // Only a client of the user's has timeouts to raise, and errors to mark.
    const advice = system.canSetTimeouts ? advise({ ...known, name, error }, 'read') : '';
    const problem = `${name} did not answer reads of ${keys} (${error ?? 'the run was stopped'})`;
    return [advice === '' ? problem : `${problem}.${advice.slice(0, -1)}`];
  }
  return late === 0 ? [] : [`there was no time to read ${plural(late, 'key')} through ${name}`];
}
