import type { DependencyEdge } from '../anomalies.ts';
import { type Graph, ONWARD } from './graph.ts';

/** The search for the shortest cycle stops after visiting this many edges (about a second). */
const MAX_VISITED_EDGES = 30_000_000;
/** Examples of anomalies come from at most this many strongly connected components. */
const MAX_EXAMPLES = 1000;

/** The strongly connected components of a dependency graph. */
export interface Components {
  /** The nodes that `findComponents` visited, in topological order if there is no cycle. */
  readonly order: Int32Array;
  /**
   * For each node, the id (from 1) of its strongly connected component, or 0 if it is on no cycle.
   */
  readonly componentIds: Int32Array;
  readonly hasCycle: boolean;
}

/** In `findComponents`, marks a node whose strongly connected component is complete. */
const DONE = 0x7fff_ffff;

/**
 * Finds the path with the fewest transactions between two nodes. It searches breadth-first,
 * backwards from the target.
 */
export class Paths {
  /** The total number of edges followed by all searches. */
  visitedEdges = 0;
  readonly #graph: Graph;
  /** For each node, the id of the latest search that visited it; 0 if none has. Ids start at 1. */
  readonly #searches: Int32Array;
  /** For each visited node, the edge to follow to reach the target by a shortest path. */
  readonly #edges: Int32Array;
  readonly #targets: Int32Array;
  #search = 0;

  constructor(graph: Graph) {
    this.#graph = graph;
    this.#searches = new Int32Array(graph.nodeCount);
    this.#edges = new Int32Array(graph.nodeCount);
    this.#targets = new Int32Array(graph.nodeCount);
  }

  /** True if the latest search found a path from this node to the target. */
  hasReached(node: number): boolean {
    return this.#searches[node] === this.#search;
  }

  /**
   * Returns the edges of a shortest non-empty path between two nodes, or null if there is none. The
   * path may use only allowed nodes, and its length is at most `maxLength`.
   */
  find(
    from: number,
    to: number,
    isAllowed: (node: number) => boolean,
    maxLength: number = Number.POSITIVE_INFINITY,
  ): number[] | null {
    const graph = this.#graph;
    this.#search += 1;
    // `now` and `next` are the current and the next BFS level, as flat lists of (edge, target)
    // pairs. A helper edge (`ONWARD`) has length 0, so it stays in the current level.
    let now: number[] = [];
    let next: number[] = [];
    const expand = (node: number) => {
      for (let edge = graph.firstEdgeTo(node); edge >= 0; edge = graph.nextEdge(edge)) {
        this.visitedEdges += 1;
        if (isAllowed(graph.edgeSource(edge)))
          (graph.edgeKind(edge) === ONWARD ? now : next).push(edge, node);
      }
    };
    expand(to);
    for (let length = 0; length <= maxLength && now.length + next.length > 0; length++) {
      for (let at = 0; at < now.length; at += 2) {
        const source = graph.edgeSource(now[at] as number);
        if (this.hasReached(source)) continue;
        this.#searches[source] = this.#search;
        this.#edges[source] = now[at] as number;
        this.#targets[source] = now[at + 1] as number;
        if (source === from) return this.#path(from, to);
        expand(source);
      }
      now = next;
      next = [];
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
 * Returns the cycle with the fewest transactions, or nothing if there is no cycle. It searches from
 * each node in `roots` in turn. Among equally short cycles, the first one found wins.
 *
 * @param components the result of `findComponents`. This function modifies it.
 * @param hasTime once it is false, the shortest cycle so far counts
 * @param wantsExamples whether to also return the shortest cycle of each other component
 */
export function findCycles(
  graph: Graph,
  { componentIds, hasCycle }: Components,
  roots: Int32Array,
  hasTime: () => boolean,
  wantsExamples = false,
): DependencyEdge[][] {
  if (!hasCycle) return [];
  const paths = new Paths(graph);
  const shortest = new Map<number, DependencyEdge[]>();
  for (const root of roots) {
    const componentId = componentIds[root] as number;
    const group = wantsExamples ? componentId : 1;
    const length = shortest.get(group)?.length ?? Number.POSITIVE_INFINITY;
    if (componentId === 0 || length === 2) continue;
    const cycle = paths.find(root, root, (node) => componentIds[node] === componentId, length - 1);
    const worst = cycle?.map((edge, at) =>
      findWorstParallelEdge(
        graph,
        edge,
        graph.edgeSource(cycle[(at + 1) % cycle.length] as number),
      ),
    );
    if (worst !== undefined) shortest.set(group, graph.describe(worst));
    if (shortest.size === MAX_EXAMPLES || paths.visitedEdges > MAX_VISITED_EDGES) break;
    if (shortest.size > 0 && !hasTime()) break;
    componentIds[root] = 0;
  }
  return [...shortest.values()].sort((a, b) => a.length - b.length);
}

/**
 * Returns the most severe edge between the two nodes that `edge` connects. A ww edge is more severe
 * than wr, and wr is more severe than rw. An edge that a read shows is better than an inferred one.
 */
function findWorstParallelEdge(graph: Graph, edge: number, to: number): number {
  const rank = (edge: number) => graph.edgeKind(edge) + (graph.isInferred(edge) ? ONWARD : 0);
  let worst = edge;
  for (let other = graph.firstEdgeTo(to); other >= 0; other = graph.nextEdge(other)) {
    const isParallel = graph.edgeSource(other) === graph.edgeSource(edge);
    if (isParallel && rank(other) < rank(worst)) worst = other;
  }
  return worst;
}

/**
 * Finds strongly connected components with Tarjan's algorithm, without recursion.
 *
 * @param roots the nodes to start from. The result keeps their order as far as the edges allow.
 */
export function findComponents(graph: Graph, roots: Int32Array): Components {
  const column = () => new Int32Array(graph.nodeCount);
  const order = column();
  const componentIds = column();
  const ranks = column();
  /** Tarjan's stack. A node's rank is its position on this stack, counted from 1. */
  const open: number[] = [];
  const path: { readonly node: number; edge: number; lowest: number }[] = [];
  let orderLength = 0;
  let componentCount = 0;
  const enter = (node: number) => {
    ranks[node] = open.push(node);
    path.push({ node, edge: graph.firstEdgeTo(node), lowest: open.length });
  };
  const close = (rank: number) => {
    const componentId = open.length > rank ? ++componentCount : 0;
    while (open.length >= rank) {
      const node = open.pop() as number;
      ranks[node] = DONE;
      componentIds[node] = componentId;
      order[orderLength++] = node;
    }
  };
  const step = (top: (typeof path)[number]) => {
    for (; top.edge >= 0; top.edge = graph.nextEdge(top.edge)) {
      const source = graph.edgeSource(top.edge);
      if (ranks[source] === 0) return enter(source);
      top.lowest = Math.min(top.lowest, ranks[source] as number);
    }
    path.pop();
    // If this node is the root of a component, pop the component. Otherwise overwrite the node's
    // rank with its low link, which the parent reads next.
    if (top.lowest === ranks[top.node]) close(top.lowest);
    else ranks[top.node] = top.lowest;
  };
  for (const root of roots) {
    if (ranks[root] === 0) enter(root);
    while (path.length > 0) step(path[path.length - 1] as (typeof path)[number]);
  }
  return { order: order.subarray(0, orderLength), componentIds, hasCycle: componentCount > 0 };
}
