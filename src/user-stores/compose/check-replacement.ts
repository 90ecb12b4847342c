import { listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import {
  NODE_CHANGE_PATIENCE_MS,
  REPLACEMENT_STEPS,
  type Replacement,
} from '../../contract/replacement.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import type { ClientFinding } from '../common/check-client/check-system.ts';
import type { UserClient } from '../common/client/index.ts';
import type { StoreDefinition } from '../common/definition.ts';

const name = 'a node can be replaced';

/** Whether a client has every function that a replacement needs. */
export function canReplace(client: UserClient): boolean {
  return REPLACEMENT_STEPS.every((step) => client[step] !== undefined);
}

/**
 * For `doctor`: replaces the first replica that the store lets go. Nothing if the client offers no
 * step.
 */
export async function checkReplacement(
  cluster: Cluster,
  store: StoreDefinition,
  client: UserClient,
): Promise<readonly ClientFinding[]> {
  const missing = REPLACEMENT_STEPS.filter((step) => client[step] === undefined);
  const replicas = listReplicas(store, cluster.nodes);
  if (missing.length === REPLACEMENT_STEPS.length || replicas.length < 2) return [];
  const obstacle =
    missing.length > 0
      ? `the client lacks ${missing.join(' and ')}`
      : cluster.obstacles?.get('replace');
  if (obstacle !== undefined) return [{ name, problem: `${obstacle}.`, isWarning: true }];
  await cluster.heal();
  let problem = '';
  for (const node of replicas) {
    const result = await replace(cluster, node);
    if (result === undefined) return [];
    if (result.outcome === 'replaced') return [{ name, problem: null }];
    problem = `for ${store.nodes[node - 1]}, ${result.step} ${result.reason}`;
    if (result.outcome === 'unfinished') break;
  }
  return [
    {
      name,
      problem: `${problem}. Each step must return true once it is done, even if an earlier call did the work.`,
    },
  ];
}

async function replace(cluster: Cluster, node: NodeId): Promise<Replacement | undefined> {
  const endNs = cluster.clock.nowNs() + NODE_CHANGE_PATIENCE_MS * NS_PER_MS;
  using wait = beginWait('the replacement', cluster.clock, NODE_CHANGE_PATIENCE_MS);
  return await cluster.replaceNode?.(node, {
    onFailure: wait.note,
    isOutOfTime: () => cluster.clock.nowNs() >= endNs,
    whileDown: async (work) => {
      await cluster.crash(node);
      const result = await work();
      await cluster.restart(node);
      return result;
    },
  });
}
