import { TXN } from '../../../checker/core/history/steps.ts';
import type { Completion, Invocation } from '../../../workloads/workload.ts';
import type { NodeId } from '../../base/network.ts';
import { Random } from '../../base/random.ts';
import { listNodesWithClients } from '../../base/roles.ts';
import type { MaintenanceRun } from '../../nemesis/changes/maintenance.ts';
import { measureService } from '../verdict/service/service.ts';
import type { ClientContext } from './client.ts';

/**
 * Does an operation at one node, outside of the history. Resolves with whether the store answered
 * it.
 */
export async function probeNode(
  context: ClientContext,
  node: NodeId,
  operation: Invocation,
): Promise<boolean> {
  const { type, error } = await askNode(context, node, operation);
  return type === 'ok' || error === 'mismatch';
}

/** Like `probeNode`, but resolves with the operation's outcome. */
export async function askNode(
  { cluster, workload, operationTimeoutMs: timeoutMs }: ClientContext,
  node: NodeId,
  operation: Invocation,
): Promise<Completion> {
  const store = cluster.session(0, {
    home: node,
    pinnedTo: node,
    timeoutMs,
    random: new Random(1),
  });
  try {
    return await (workload.client?.(store, 0) ?? store).invoke(operation);
  } finally {
    store.disconnect?.();
  }
}

/** An operation of the workload that changes nothing. Undefined if it has none, as for a queue. */
export function findPlainRead({ generator }: ClientContext): Invocation | undefined {
  return generator.finalOperations().find(({ f }) => f === 'read' || f === 'get' || f === TXN);
}

/**
 * Returns a function that checks whether an operation has succeeded through a node since a given
 * time. Call this after the warm-up. Returns undefined unless all nodes have served so far, because
 * some stores serve only at their leader.
 */
export function makeServiceCheck(
  context: ClientContext,
  runStartNs: number,
): MaintenanceRun['isServing'] {
  const { cluster, recorder, workload, concurrency } = context;
  const nodes = listNodesWithClients(context, cluster.nodes);
  const listServers = (sinceNs: number) =>
    measureService({ history: recorder.events, reads: workload.reads }, sinceNs - runStartNs)
      .servers;
  const read = findPlainRead(context);
  // With fewer clients, all may have left a node that was down.
  const isEachAsked = read !== undefined || concurrency >= 2 * nodes.length;
  if (!isEachAsked || listServers(runStartNs).length < nodes.length) return undefined;
  return async (node, sinceNs) =>
    !nodes.includes(node) ||
    listServers(sinceNs).includes(node) ||
    (read !== undefined && (await probeNode(context, node, read)));
}
