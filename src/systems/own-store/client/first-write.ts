import { randomUUID } from 'node:crypto';
import { relative } from 'node:path';
import { workloads } from '../../../../workloads/index.ts';
import { transactionOf } from '../../../../workloads/transactions/transactions.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { forReader } from '../../../base/command-line.ts';
import { UsageError } from '../../../base/errors.ts';
import { nodeName } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import type { Cluster, ClusterConfig } from '../../../contract/system.ts';
import { waitForWrite } from '../../wait-for-write.ts';
import type { StoreDefinition } from '../definition.ts';
import { PROBE } from './perform.ts';

const OPERATION_TIMEOUT_MS = 2000;
const POLL_MS = 100;

/**
 * Waits until a started cluster is ready for the workload of a run.
 *
 * @throws UsageError if no node accepts a write
 */
export async function requireFirstWrite(
  cluster: Cluster,
  definition: StoreDefinition,
  config: ClusterConfig,
): Promise<void> {
  const transacts = workloads.find(({ name }) => name === config.workload)?.needs === 'transact';
  const problem = await waitForFirstWrite(cluster, { ...definition, transacts });
  if (problem === null) return;
  const doctor = forReader.command(
    'doctor',
    '--system',
    forReader.path(relative('', definition.folder) || '.'),
    ...Object.entries(config.settings).flatMap(([name, value]) => ['--set', `${name}=${value}`]),
  );
  throw new UsageError(`${problem}. To find the reason, run: ${doctor}`);
}

/**
 * Waits until a node of a started cluster accepts a write from the user's client.
 *
 * @returns null if a node did, otherwise a sentence with the last error of each node
 * @throws UsageError if the client violates its contract
 */
export async function waitForFirstWrite(
  cluster: Cluster,
  {
    nodes,
    port,
    electionTimeoutMs = 0,
    ...kind
  }: Pick<StoreDefinition, 'nodes' | 'port'> &
    ClientKind & {
      readonly electionTimeoutMs?: number;
    },
): Promise<string | null> {
  // Sessions are opened only once. If the client is a command, each session keeps a process until
  // the run ends.
  const sessions = cluster.nodes.map((node) => {
    const options = { home: node, pinnedTo: node, timeoutMs: OPERATION_TIMEOUT_MS };
    const session = cluster.session(0, { ...options, random: new Random(1) });
    return { name: nodeName(node, nodes), session };
  });
  return await waitForWrite({
    nodes: sessions,
    clock: cluster.clock,
    pollMs: POLL_MS,
    electionTimeoutMs,
    write: async ({ session }) => {
      const { type, error = '' } = await session.invoke(anyWrite(kind));
      return type === 'ok' ? null : { reason: error };
    },
    describeTimeout: (errors) => `no node accepted a write on port ${port}. ${errors}`,
  });
}

/** What decides which operations a client knows. */
export interface ClientKind extends Partial<Pick<StoreDefinition, 'operations' | 'client'>> {
  readonly transacts?: boolean;
}

/**
 * Changes a key that nothing else uses. If the client may know only the user's own operations, this
 * may only connect: one of those could change what the run is about to check.
 */
export function anyWrite({ transacts, operations, client }: ClientKind): Invocation {
  const key = randomUUID();
  if (transacts) return transactionOf(['append', key, 1]);
  if (operations === undefined) return { f: 'write', key, value: 1 };
  // Nothing shows which messages a command knows.
  return client && 'command' in client ? { f: PROBE, value: 1 } : { f: PROBE, key, value: 1 };
}
