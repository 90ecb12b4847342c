import { plural } from '../../../base/plural.ts';
import type { Link, NodeId } from '../../../contract/system.ts';
import { minoritySize } from '../../changes/roster.ts';
import { between, endpointName, isNode } from '../../targets/links.ts';
import { nodesPhrase, resolve, type Scene } from '../../targets/target.ts';
import { chooseLinks } from '../links/choice.ts';
import type { PartitionShape } from './shape.ts';

interface Cut {
  readonly what: string;
  readonly nodes: readonly NodeId[];
  readonly links: readonly Link[];
}

/** Resolves a partition to the links that it cuts. */
export function cut(shape: PartitionShape, scene: Scene): Cut {
  const { target, split, order = scene.nodes, groups, links } = shape;
  if (split === 'halves') return splitAt(order, Math.floor(order.length / 2), scene);
  if (split === 'leader-minority') {
    const leader = resolve('leader', scene);
    const others = order.filter((node) => !leader.includes(node));
    return splitAt([...leader, ...others], minoritySize(order.length), scene);
  }
  if (groups !== undefined) {
    const names = groups.map((group) => group.map(endpointName).join(' '));
    const nodes = groups.flat().filter(isNode);
    return { what: `split ${names.join(' | ')}`, nodes, links: between(groups) };
  }
  if (links !== undefined) {
    const nodes = new Set(links.flatMap(({ from, to }) => [from, to]).filter(isNode));
    return { what: `cut ${plural(links.length, 'link')}`, nodes: [...nodes], links };
  }
  const { phrase, ...chosen } = chooseLinks(shape, scene);
  if (target === undefined) return { what: `dropped all messages ${phrase}`, ...chosen };
  return { what: `isolated ${nodesPhrase(chosen.nodes, target)}`, ...chosen };
}

/** Separates the first `size` nodes of `order` from the rest. */
function splitAt(order: readonly NodeId[], size: number, { snapshot }: Scene): Cut {
  const groups = [order.slice(0, size), order.slice(size)];
  const leader = snapshot.leader?.node;
  const names = groups.map((group) =>
    group
      .map((node) => (node === leader ? `${endpointName(node)} (leader)` : endpointName(node)))
      .join(' '),
  );
  return { what: `split ${names.join(' | ')}`, nodes: groups[0] ?? [], links: between(groups) };
}
