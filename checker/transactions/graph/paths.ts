import { type Graph, ONWARD } from './graph.ts';

/** After so many edges, the shortest cycle so far is good enough. It takes about a second. */
const MAX_EFFORT = 30_000_000;

interface Components {
  /** The roots and all that must precede them. Without cycles, every edge leads forward in it. */
  readonly order: Int32Array;
  /** By node: a number from 1 that all nodes of a cycle share; 0 if it is on none. */
  readonly tangles: Int32Array;
  readonly hasCycle: boolean;
}

/** The rank of a node that is in the order. */
const DONE = 0x7fff_ffff;

/** Searches backwards for paths through the fewest transactions. */
export class Paths {
  /** How many edges all searches have followed. */
  effort = 0;
  readonly #graph: Graph;
  /** For each node, the last search that reached it, and the edge and node that lead on from it. */
  readonly #searches: Int32Array;
  readonly #edges: Int32Array;
  readonly #targets: Int32Array;
  #search = 0;

  constructor(graph: Graph) {
    this.#graph = graph;
    this.#searches = new Int32Array(graph.nodeCount);
    this.#edges = new Int32Array(graph.nodeCount);
    this.#targets = new Int32Array(graph.nodeCount);
  }

  /** Whether the last search found a path from this node. */
  hasReached(node: number): boolean {
    return this.#searches[node] === this.#search;
  }

  /** The edges of a shortest path that is not empty; null if there is none within these nodes and this length. */
  find(
    from: number,
    to: number,
    isAllowed: (node: number) => boolean,
    maxLength: number = Number.POSITIVE_INFINITY,
  ): number[] | null {
    const graph = this.#graph;
    this.#search += 1;
    // Pairs of an edge and its target. Edges that only continue others do not make a path longer.
    let [now, next]: [number[], number[]] = [[], []];
    const expand = (node: number) => {
      for (let edge = graph.firstEdgeTo(node); edge >= 0; edge = graph.nextEdge(edge)) {
        this.effort += 1;
        if (isAllowed(graph.sourceOf(edge)))
          (graph.kindOf(edge) === ONWARD ? now : next).push(edge, node);
      }
    };
    expand(to);
    for (let length = 0; length <= maxLength && now.length + next.length > 0; length++) {
      for (let at = 0; at < now.length; at += 2) {
        const source = graph.sourceOf(now[at] as number);
        if (this.hasReached(source)) continue;
        this.#searches[source] = this.#search;
        this.#edges[source] = now[at] as number;
        this.#targets[source] = now[at + 1] as number;
        if (source === from) return this.#path(from, to);
        expand(source);
      }
      [now, next] = [next, []];
    }
    return null;
  }

  #path(from: number, to: number): number[] {
    const path: number[] = [];
    for (let node = from; path.length === 0 || node !== to; node = this.#targets[node] as number) {
      path.push(this.#edges[node] as number);
    }
    return path;
  }
}

/**
 * The edges of a cycle through the fewest transactions. Of equally short ones, that with the earliest root.
 *
 * @param tangles of `findComponents`. They are used up
 */
export function shortestCycle(graph: Graph, tangles: Int32Array, roots: Int32Array): number[] {
  const paths = new Paths(graph);
  let [best, length] = [[] as number[], Number.POSITIVE_INFINITY];
  for (const root of roots) {
    const tangle = tangles[root];
    if (tangle === 0) continue;
    const cycle = paths.find(root, root, (node) => tangles[node] === tangle, length - 1);
    if (cycle !== null) [best, length] = [cycle, graph.describe(cycle).length];
    if (length === 2 || paths.effort > MAX_EFFORT) break;
    tangles[root] = 0;
  }
  return best.map((edge, at) =>
    worstBeside(graph, edge, graph.sourceOf(best[(at + 1) % best.length] as number)),
  );
}

/** Of the edges between the same two nodes, the one that says most about the database. */
function worstBeside(graph: Graph, edge: number, to: number): number {
  let worst = edge;
  for (let other = graph.firstEdgeTo(to); other >= 0; other = graph.nextEdge(other)) {
    const isParallel = graph.sourceOf(other) === graph.sourceOf(edge);
    if (isParallel && graph.kindOf(other) < graph.kindOf(worst)) worst = other;
  }
  return worst;
}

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
