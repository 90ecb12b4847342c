import { type Machine, REAL_MACHINE } from '../../../base/machine.ts';
import { beginWait, pollFor } from '../../../base/waits.ts';
import { within } from '../../../base/within.ts';
import type { ClientFactory, NodeAddress } from '../../../contract/client-factory.ts';
import { errorText } from '../client/session/client-error.ts';
import type { Connection, ConnectOptions, UserClient } from '../client/user-client.ts';
import type { ClientFinding } from './check-client.ts';

const POLL_MS = 100;

/**
 * Waits until a node says that it leads. A store with shards has several. Returns null if the
 * client has no `leads`.
 */
export async function checkLeads(
  clients: Pick<ClientFactory, 'leads'>,
  nodes: readonly NodeAddress[],
  timeoutMs: number,
  machine: Machine = REAL_MACHINE,
): Promise<ClientFinding | null> {
  const name = 'one node reports that it is the leader';
  const look = async (): Promise<ClientFinding | null> => {
    const answers = await Promise.all(nodes.map((node) => clients.leads?.(node)));
    if (answers.includes(undefined)) return null;
    const leaders = answers.filter((leads) => leads).length;
    const said = `leads returned ${nodes.map((node, i) => `${node.name}: ${answers[i] ?? 'no answer'}`).join(', ')}.`;
    const rule = 'It must be true only for a leader, or for the primary of a shard.';
    if (leaders === 1) return { name, problem: null };
    const several = { name: 'several nodes report that they are the leader' };
    const detail = `${said} Runs will assume that the store has shards.`;
    if (leaders > 1 && leaders < nodes.length) return { ...several, problem: null, detail };
    if (leaders === 0) return { name, problem: `${said} ${rule}` };
    // All nodes may lead until some have been made replicas.
    return { ...several, problem: `${detail} ${rule}`, isWarning: true };
  };
  return await pollFor(look, isFine, {
    time: machine,
    goal: 'one node to lead',
    limitMs: timeoutMs,
    pauseMs: POLL_MS,
  });
}

function isFine(finding: ClientFinding | null, note: (problem: string) => void): boolean {
  if (finding?.problem) note(finding.problem);
  return !finding?.problem;
}

/** Waits until all nodes report the same state. Returns null if the client has no `state`. */
export async function checkState(
  clients: Pick<ClientFactory, 'state'>,
  nodes: readonly NodeAddress[],
  timeoutMs: number,
  machine: Machine = REAL_MACHINE,
): Promise<ClientFinding | null> {
  if (clients.state === undefined) return null;
  const name = 'all nodes report the same state';
  const look = async (): Promise<ClientFinding> => {
    const answers = await Promise.all(nodes.map((node) => clients.state?.(node) ?? null));
    const texts = answers.map((answer) =>
      answer === null ? 'no answer' : `${answer.stateHash} after ${answer.appliedIndex} changes`,
    );
    if (!answers.includes(null) && new Set(texts).size === 1) return { name, problem: null };
    const said = nodes.map((node, i) => `${node.name}: ${texts[i]}`).join(', ');
    const rule = 'Nodes that applied the same changes must return the same hash';
    return { name, problem: `state returned ${said}, while nobody wrote. ${rule}.` };
  };
  const goal = 'the nodes to report the same state';
  return await pollFor(look, isFine, { time: machine, goal, limitMs: timeoutMs, pauseMs: POLL_MS });
}

/**
 * Checks that clients can connect to a node that is cut off. If they cannot, a run never finds
 * stale reads there.
 *
 * @param cutOff cuts `nodes[i]` off from all others. It stays cut off
 * @returns null if no node accepts connections even before
 */
export async function checkConnect(
  client: UserClient,
  nodes: readonly ConnectOptions[],
  cutOff: (i: number) => Promise<void>,
  timeoutMs: number,
): Promise<ClientFinding | null> {
  const connections: Promise<Connection | undefined>[] = [];
  const connect = async (node: ConnectOptions): Promise<string | null> => {
    const connecting = (async () => client.connect?.(node))();
    connections.push(connecting);
    using _ = beginWait(`the client to connect to ${node.name}`, REAL_MACHINE, timeoutMs);
    return await within(connecting, timeoutMs).then(() => null, errorText);
  };
  try {
    for (const [i, node] of nodes.entries()) {
      // Some clients connect only to the leader.
      if ((await connect(node)) !== null) continue;
      await cutOff(i);
      return toConnectFinding(node, await connect(node));
    }
    return null;
  } finally {
    // Not earlier: a client that is a command would use the process of a closed connection again.
    for (const each of connections)
      each.then((connection) => connection?.close?.()).catch(() => {});
  }
}

function toConnectFinding({ name }: ConnectOptions, error: string | null): ClientFinding {
  const problem =
    error &&
    `connect failed on ${name} while it was cut off from the other nodes: ${error}. Clients could not read stale ` +
      'data there, so such bugs would stay hidden. If connect creates a table or the like, do that in setup. If the ' +
      'store itself refuses to connect, there is nothing to fix.';
  return { name: 'the client connects to a node that is cut off', problem, isWarning: true };
}
