import { randomUUID } from 'node:crypto';
import { transactionOf } from '../../../../workloads/transactions/transactions.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { Random } from '../../../base/random.ts';
import type { Cluster, NodeId, Session } from '../../../contract/system.ts';
import type { SystemDefinition } from '../definition.ts';

/** Long, because some stores open their ports long before they elect their first leader. */
const TIMEOUT_MS = 20_000;
const TIMEOUT_ELECTIONS = 4;
const OPERATION_TIMEOUT_MS = 2000;
const POLL_MS = 100;

/**
 * Waits until a node of a started cluster accepts a write from the user's client.
 *
 * @returns null if a node did, otherwise a sentence with the last error of each node
 * @throws UsageError if the client violates its contract
 */
export async function waitForWrites(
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
  timeoutMs: number = Math.max(TIMEOUT_MS, TIMEOUT_ELECTIONS * electionTimeoutMs),
): Promise<string | null> {
  // Sessions are opened only once. If the client is a command, each session keeps a process until the run ends.
  const sessions = cluster.nodes.map((node): [NodeId, Session] => {
    const options = { home: node, pinnedTo: node, timeoutMs: OPERATION_TIMEOUT_MS };
    return [node, cluster.session(0, { ...options, random: new Random(1) })];
  });
  const errors = new Map<NodeId, string>();
  const untilMs = performance.now() + timeoutMs;
  do {
    for (const [node, session] of sessions) {
      const { type, error = '' } = await session.invoke(anyWrite(transacts === true));
      if (type === 'ok') return null;
      errors.set(node, error);
    }
    await cluster.clock.sleep(POLL_MS);
  } while (performance.now() < untilMs);
  const said = [...errors].map(([node, error]) => `${nodes[node - 1]}: ${error}`);
  return `no node accepted a write on port ${port}. ${said.join('; ')}`;
}

/** Changes a key that nothing else uses. */
export function anyWrite(transacts: boolean): Invocation {
  const key = randomUUID();
  return transacts ? transactionOf(['append', key, 1]) : { f: 'write', key, value: 1 };
}
