import type { Configuration, NodeId } from '../messages.ts';

/** A configuration with these voters and no learners. */
export function configurationOf(voters: readonly NodeId[]): Configuration {
  return { voters: ascending(voters), outgoing: [], learners: [] };
}

/** §6: whether this is C-old,new, in which agreement takes a majority of both sets of voters. */
export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

/** Whether a server is a voter, in C-old or C-new if the configuration is joint. */
export function isVoter({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

/** All members, each once. */
export function membersOf({ voters, outgoing, learners }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing, ...learners])];
}

export function isSameConfiguration(configuration: Configuration, other: Configuration): boolean {
  return (
    isSameList(configuration.voters, other.voters) &&
    isSameList(configuration.outgoing, other.outgoing) &&
    isSameList(configuration.learners, other.learners)
  );
}

/** Sorted, without duplicates. */
export function ascending(ids: Iterable<NodeId>): readonly NodeId[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}

export function isSameList(nodes: readonly NodeId[], other: readonly NodeId[]): boolean {
  return nodes.length === other.length && nodes.every((id, i) => id === other[i]);
}
