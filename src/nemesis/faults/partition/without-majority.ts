import type { Link, NodeId } from '../../../contract/system.ts';

/**
 * The nodes that can exchange messages only with less than a majority of the voters while these links are cut, even if
 * other nodes pass them on. A node that reaches only the leader can still have a write acknowledged.
 */
export function withoutMajority(
  links: readonly Link[],
  nodes: readonly NodeId[],
  voters: readonly NodeId[] = nodes,
): readonly NodeId[] {
  const cut = new Set(links.map(({ from, to }) => `${from} ${to}`));
  const reachedFrom = (node: NodeId) => {
    const reached = new Set([node]);
    // The loop also visits the nodes that are added meanwhile.
    for (const from of reached)
      for (const to of nodes) if (!cut.has(`${from} ${to}`)) reached.add(to);
    return reached;
  };
  return nodes.filter((node) => {
    const reached = voters.filter(
      (other) => reachedFrom(node).has(other) && reachedFrom(other).has(node),
    );
    return 2 * reached.length <= voters.length;
  });
}
