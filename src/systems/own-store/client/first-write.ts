import { randomUUID } from 'node:crypto';
import { transactionOf } from '../../../../workloads/transactions/transactions.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { nodeName } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import type { Cluster } from '../../../contract/system.ts';
import type { SystemDefinition } from '../../compose/definition.ts';
import { waitForWrite } from '../../wait-for-write.ts';

const OPERATION_TIMEOUT_MS = 2000;
const POLL_MS = 100;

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
    transacts,
    electionTimeoutMs = 0,
  }: Pick<SystemDefinition, 'nodes' | 'port'> & {
    readonly transacts?: boolean;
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
      const { type, error = '' } = await session.invoke(anyWrite(transacts === true));
      return type === 'ok' ? null : { reason: error };
    },
    describeTimeout: (errors) => `no node accepted a write on port ${port}. ${errors}`,
  });
}

/** Changes a key that nothing else uses. */
export function anyWrite(transacts: boolean): Invocation {
  const key = randomUUID();
  return transacts ? transactionOf(['append', key, 1]) : { f: 'write', key, value: 1 };
}
