import { type AddressedStatus, findLeader } from '../../node/host/http/admin-client.ts';
import type { ConfigurationStatus } from '../../node/protocol.ts';

/**
 * One line for each node and one for the members. The leader knows best who they are; without a
 * leader, the node with the latest configuration.
 */
export function formatStatus(seen: readonly AddressedStatus[]): string[] {
  const lines = seen.map(({ address, status }) => {
    if (status === null) return `${address}  no answer`;
    const { node, role, term, commitIndex, appliedIndex, lastIndex } = status;
    const shownRole = role === 'follower' ? describeMembership(node, status.configuration) : role;
    const indices = `last ${lastIndex}, committed ${commitIndex}, applied ${appliedIndex}`;
    return `${address}  node ${node}, ${shownRole}, term ${term}; ${indices}`;
  });
  const best = findLeader(seen)?.status ?? latest(seen);
  return best === null ? lines : [...lines, formatConfiguration(best.configuration)];
}

/** The members, and whether they are changing. */
export function formatConfiguration(configuration: ConfigurationStatus): string {
  const { voters, outgoing, learners, index, isCommitted } = configuration;
  const old = outgoing.length > 0 ? `${outgoing.join(', ')} → ` : '';
  const others = learners.length > 0 ? `; learners ${learners.join(', ')}` : '';
  const state = isCommitted && outgoing.length === 0 ? 'committed' : 'change in progress';
  return `voters ${old}${voters.join(', ')}${others} (entry ${index}, ${state})`;
}

function describeMembership(
  node: number,
  { voters, outgoing, learners }: ConfigurationStatus,
): string {
  if (voters.includes(node) || outgoing.includes(node)) return 'follower';
  return learners.includes(node) ? 'learner' : 'not a member';
}

function latest(seen: readonly AddressedStatus[]) {
  const statuses = seen.flatMap(({ status }) => status ?? []);
  return statuses.sort((a, b) => b.configuration.index - a.configuration.index)[0] ?? null;
}
