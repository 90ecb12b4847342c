import { randomUUID } from 'node:crypto';
import { relative } from 'node:path';
import { QUEUE_GUARANTEES } from '../../../../workloads/collections/queues.ts';
import { workloads } from '../../../../workloads/list.ts';
import { OWN_WORKLOAD } from '../../../../workloads/own/own-operations.ts';
import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import { type Invocation, NOT_SUPPORTED } from '../../../../workloads/workload.ts';
import { forReader } from '../../../base/command-line.ts';
import { explainErrors } from '../../../base/diagnosis.ts';
import { UsageError } from '../../../base/errors.ts';
import { nodeName } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import { getPort, listNodesWithClients } from '../../../base/roles.ts';
import type { Cluster, ClusterConfig } from '../../../contract/system.ts';
import { getQueueGuarantee, type StoreDefinition } from '../definition.ts';
import { waitForWrite } from '../wait-for-write.ts';
import { PROBE, QUEUE_FIX } from './session/perform.ts';

const POLL_MS = 100;

/**
 * Waits until a started cluster is ready for the workload of a run.
 *
 * @param refusals why connections of the client were refused. A driver may hide these errors
 * @throws UsageError if no node accepts a write
 */
export async function requireFirstWrite(
  cluster: Cluster,
  definition: StoreDefinition,
  config: ClusterConfig,
  refusals: ReadonlySet<string> = new Set(),
): Promise<void> {
  const needs = workloads.find(({ name }) => name === config.workload)?.needs;
  const transacts = needs === 'transact';
  const enqueues =
    needs === 'enqueue' || (getQueueGuarantee(definition) !== undefined && needsQueues(config));
  const problem = await waitForFirstWrite(cluster, { ...definition, transacts, enqueues });
  if (problem === null) return;
  const doctor = forReader.command(
    'doctor',
    '--system',
    forReader.path(relative('', definition.folder) || '.'),
    ...Object.entries(config.settings).flatMap(([name, value]) => ['--set', `${name}=${value}`]),
  );
  const [refusal] = refusals;
  const refused = refusal === undefined ? '' : ` ${refusal}.`;
  throw new UsageError(`${problem}${refused} To find the reason, run: ${doctor}`);
}

/** Whether a run uses the queues of a store that has some. */
function needsQueues({ workload }: ClusterConfig): boolean {
  return [OWN_WORKLOAD, ...QUEUE_GUARANTEES].some((name) => name === workload);
}

/**
 * Waits until a node of a started cluster accepts a write from the user's client.
 *
 * @returns null if a node did, otherwise sentences with the last error of each node, and its cause
 * @throws UsageError if the client violates its contract
 */
export async function waitForFirstWrite(
  cluster: Cluster,
  store: Pick<StoreDefinition, 'nodes' | 'port' | 'roles' | 'timeouts'> & ClientKind,
): Promise<string | null> {
  const { nodes, timeouts } = store;
  const served = listNodesWithClients(store, cluster.nodes);
  const ports = [...new Set(served.map((node) => getPort(store, node)))].join(' or ');
  // The first write often creates something, such as a table or a file.
  const timeoutMs = 2 * timeouts.operationMs;
  // Sessions are opened only once. If the client is a command, each session keeps a process until
  // the run ends.
  const sessions = served.map((node) => {
    const options = { home: node, pinnedTo: node, timeoutMs };
    const session = cluster.session(0, { ...options, random: new Random(1) });
    return { name: nodeName(node, nodes), session };
  });
  const errors = new Map<string, string>();
  const problem = await waitForWrite({
    nodes: sessions,
    clock: cluster.clock,
    pollMs: POLL_MS,
    timeoutMs: timeouts.startMs,
    write: async ({ name, session }) => {
      const { type, error = '' } = await session.invoke(anyWrite(store));
      errors.set(name, error);
      return type === 'ok' ? null : { reason: error };
    },
    describeTimeout: () =>
      `no node accepted a write on port ${ports} within ${timeouts.startMs / 1000} s (timeouts.start)`,
  });
  if (problem === null) return null;
  const cause = explainErrors(errors, (await cluster.inspect?.()) ?? [], 'write');
  // A command answers so if it does not know the message.
  const lacksWrite = anyWrite(store).f === 'write' && [...errors.values()].includes(NOT_SUPPORTED);
  return `${problem}. ${cause}${lacksWrite ? ` ${QUEUE_FIX}.` : ''}`;
}

/** What decides which operations a client knows. */
export interface ClientKind extends Partial<Pick<StoreDefinition, 'operations' | 'client'>> {
  readonly transacts?: boolean;
  readonly enqueues?: boolean;
}

/**
 * Changes a key that nothing else uses. If the client may know only the user's own operations, this
 * may only connect: one of those could change what the run is about to check.
 */
export function anyWrite({ transacts, enqueues, operations, client }: ClientKind): Invocation {
  const key = randomUUID();
  if (transacts) return createTransaction(['append', key, 1]);
  if (enqueues) return { f: 'enqueue', key, value: 1, isForQueue: true };
  if (operations === undefined) return { f: 'write', key, value: 1 };
  // Nothing shows which messages a command knows.
  return client && 'command' in client ? { f: PROBE, value: 1 } : { f: PROBE, key, value: 1 };
}
