import { hasClients, listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import { ClusterSnapshot } from '../../nemesis/cluster-snapshot.ts';
import { type ElectionRun, forceElection } from '../../nemesis/election.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import { POLL_INTERVAL_MS } from '../polling/node-poller.ts';
import { type EachNodeOptions, readThrough } from './read-each-node.ts';

/** What is needed to read a damaged node's own copy of the data. */
export interface OwnCopyOptions extends EachNodeOptions {
  /** Null if the workload allows no more writes. */
  readonly election: ElectionRun | null;
}

/** A single write might change nothing, and a store may answer such a write without its log. */
const ENOUGH_WRITES = 3;
const RETRY_MS = 100;

/**
 * Reads every key through a damaged node while it is the leader. A follower may forward reads, so
 * its answers say nothing about its files. If the node does not lead and the store cannot transfer
 * leadership, this forces an election.
 *
 * @returns whether the node answered all reads as the leader
 */
export async function readOwnCopy(victim: NodeId, options: OwnCopyOptions): Promise<boolean> {
  const { cluster, system, clients, election, stop } = options;
  const { clock } = cluster;
  const [client] = clients;
  if (client === undefined || !system.evidence.includes('leader')) return false;
  const [front = 1] = listNodesWithClients(system, cluster.nodes);
  const findEntryNode = (node: NodeId) => (hasClients(system, node) ? node : front);
  const findLeader = async () => (await ClusterSnapshot.of(cluster)).leader;
  let hasAnswered = false;
  const whileLeading = async () => {
    const before = await findLeader();
    if (before?.node !== victim) return;
    const ledNs = clock.nowNs();
    const { problem } = await readThrough(findEntryNode(victim), options);
    // The run may end right after these reads, and its records must show who led.
    await sleepUntil(clock, ledNs + POLL_INTERVAL_MS * NS_PER_MS, stop);
    const after = await findLeader();
    hasAnswered = problem === null && after?.node === victim && after.term === before.term;
  };
  const write = async (leader: NodeId, untilNs: number) => {
    client.pinTo(findEntryNode(leader));
    let written = 0;
    while (written < ENOUGH_WRITES && !stop.stopped && clock.nowNs() < untilNs) {
      if (await client.write()) written += 1;
      else await sleepUntil(clock, clock.nowNs() + RETRY_MS * NS_PER_MS, stop);
    }
    return written === ENOUGH_WRITES;
  };
  const mustForce = system.abilities.includes('block') && !system.abilities.includes('transfer');
  if (election === null || !mustForce) await whileLeading();
  else await forceElection({ node: victim, write, whileLeading }, election);
  // A driver may read from any node.
  return hasAnswered && !system.hasOnlyDriver;
}
