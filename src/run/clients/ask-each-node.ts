import type { Invocation } from '../../../workloads/index.ts';
import { nodeName } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster } from '../../contract/system.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { Convergence } from '../verdict/convergence.ts';
import type { Client } from './client.ts';

/** All faults have healed by then, so a node that works answers long before this. */
const ANSWER_MS = 10_000;

export interface AskOptions {
  readonly cluster: Cluster;
  /** At least one. They must be idle. */
  readonly clients: readonly Client[];
  readonly operations: readonly Invocation[];
  readonly stop: StopSignal;
}

/**
 * Does the final operations of a workload with a guarantee: once through every node. Unlike a replica of a linearizable
 * store, no node may refuse them. The answers go into the history, where the guarantee is checked.
 */
export async function askEachNode(options: AskOptions): Promise<Convergence> {
  const { cluster, clients, operations, stop } = options;
  const problems: string[] = [];
  const queue = [...cluster.nodes];
  const drain = async (client: Client) => {
    for (let node = queue.shift(); node !== undefined; node = queue.shift()) {
      client.pinTo(node);
      for (const operation of operations) {
        const untilNs = cluster.clock.nowNs() + ANSWER_MS * NS_PER_MS;
        const answer = await client.doUntilOk(operation, untilNs, stop);
        if (answer?.type === 'ok') continue;
        problems.push(
          `${nodeName(node)} did not answer '${operation.f}' (${answer?.error ?? 'the run was stopped'})`,
        );
      }
    }
  };
  await Promise.all(clients.map(drain));
  const isReached = problems.length === 0;
  const detail = isReached ? 'every node answered at the end' : problems.join('; ');
  return { reached: isReached, diverged: false, detail };
}
