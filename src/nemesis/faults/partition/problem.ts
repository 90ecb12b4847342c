import type { NodeId } from '../../../contract/system.ts';
import { endpointName, isNode } from '../../targets/links.ts';
import { stopProblem } from '../links/choice.ts';
import type { PartitionShape } from './shape.ts';

/** Why a partition is invalid, and how to fix it. Null if it is valid. */
export function partitionProblem(shape: PartitionShape, nodes: readonly NodeId[]): string | null {
  const { target, from, to, split, order, groups, links } = shape;
  const ways = [target ?? from ?? to, split, groups, links].filter((way) => way !== undefined);
  if (ways.length > 1) {
    return "it says in two ways what to cut. Keep one: a target, 'from' and 'to', 'split', 'groups' or 'links'.";
  }
  if (order !== undefined && !isOrderOf(order, nodes)) {
    return `'order' must list each of the nodes ${nodes.map(endpointName).join(', ')} once`;
  }
  if (split !== undefined) return null;
  if (groups !== undefined) {
    const all = groups.flat();
    const twice = all.find((endpoint, i) => all.indexOf(endpoint) !== i);
    if (twice !== undefined) return `${endpointName(twice)} is in two groups. Remove one.`;
    return groups.length < 2 ? 'it needs at least two groups' : null;
  }
  if (links === undefined) return stopProblem(shape);
  const bad = links.find(
    (each) => each.from === each.to || !(isNode(each.from) || isNode(each.to)),
  );
  if (bad === undefined) return null;
  return `there is no link from ${endpointName(bad.from)} to ${endpointName(bad.to)}`;
}

function isOrderOf(order: readonly NodeId[], nodes: readonly NodeId[]): boolean {
  return order.length === nodes.length && nodes.every((node) => order.includes(node));
}
