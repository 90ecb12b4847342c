import type { Graph } from './graph.ts';

export interface Components {
  /** The roots and all that must precede them. Without cycles, every edge leads forward in it. */
  readonly order: Int32Array;
  /** By node: a number from 1 that all nodes of a cycle share; 0 if it is on none. */
  readonly tangles: Int32Array;
  readonly hasCycle: boolean;
}

/** The rank of a node that is in the order. */
const DONE = 0x7fff_ffff;

/**
 * Tarjan's strongly connected components, without recursion.
 *
 * @param roots in the order that they should keep where the edges allow it
 */
export function findComponents(graph: Graph, roots: Int32Array): Components {
  const column = () => new Int32Array(graph.nodeCount);
  const [order, tangles, ranks] = [column(), column(), column()];
  /** Nodes whose component is not complete. The rank of each is its position here, from 1. */
  const open: number[] = [];
  const path: { readonly node: number; edge: number; lowest: number }[] = [];
  let [placed, tangleCount] = [0, 0];
  const enter = (node: number) => {
    ranks[node] = open.push(node);
    path.push({ node, edge: graph.firstEdgeTo(node), lowest: open.length });
  };
  const close = (rank: number) => {
    const tangle = open.length > rank ? ++tangleCount : 0;
    while (open.length >= rank) {
      const node = open.pop() as number;
      ranks[node] = DONE;
      tangles[node] = tangle;
      order[placed++] = node;
    }
  };
  const step = (top: (typeof path)[number]) => {
    for (; top.edge >= 0; top.edge = graph.nextEdge(top.edge)) {
      const source = graph.sourceOf(top.edge);
      if (ranks[source] === 0) return enter(source);
      top.lowest = Math.min(top.lowest, ranks[source] as number);
    }
    path.pop();
    // The node that entered this one looks at its rank next.
    if (top.lowest === ranks[top.node]) close(top.lowest);
    else ranks[top.node] = top.lowest;
  };
  for (const root of roots) {
    if (ranks[root] === 0) enter(root);
    while (path.length > 0) step(path[path.length - 1] as (typeof path)[number]);
  }
  return { order: order.subarray(0, placed), tangles, hasCycle: tangleCount > 0 };
}
