import type { Graph } from '../graph/graph.ts';

/** Beyond these limits, vector clocks take too much time or memory. */
const MAX_SESSIONS = 128;
const MAX_CLOCK_ENTRIES = 2 ** 26;
/** The length of a slice, in words of 32 nodes. */
const SLICE_WORDS = 32;

/** True if a path leads from one node to another. It may miss a path, but never invents one. */
export type Reaches = (from: number, to: number) => boolean;

/**
 * Prepares questions about paths, so that each takes constant time.
 *
 * @param order the nodes in topological order
 * @param positions for each node, its index in `order`
 * @param sessions the rows of each session, if the graph orders them
 */
export function indexPaths(
  graph: Graph,
  order: Int32Array,
  positions: Int32Array,
  sessions: readonly (readonly number[])[] | null,
): Reaches {
  const maxSessions = Math.min(MAX_SESSIONS, MAX_CLOCK_ENTRIES / graph.nodeCount);
  return sessions === null || sessions.length > maxSessions
    ? indexSlices(graph, order, positions)
    : indexSessions(graph, order, positions, sessions);
}

/**
 * Gives each node a vector clock: for each session, the position of the last node that reaches it
 * (Biswas and Enea 2019). This finds every path.
 */
function indexSessions(
  graph: Graph,
  order: Int32Array,
  positions: Int32Array,
  sessions: readonly (readonly number[])[],
): Reaches {
  const width = sessions.length;
  const sessionOf = new Int32Array(graph.nodeCount).fill(-1);
  for (const [session, rows] of sessions.entries()) {
    for (const row of rows) sessionOf[row] = sessionOf[graph.snapshotNode(row)] = session;
  }
  const clocks = new Int32Array(graph.nodeCount * width).fill(-1);
  for (let position = 0; position < order.length; position++) {
    const node = order[position] as number;
    const own = node * width;
    for (let edge = graph.firstEdgeTo(node); edge >= 0; edge = graph.nextEdge(edge)) {
      const source = graph.edgeSource(edge);
      const session = sessionOf[source] as number;
      if (session >= 0 && (clocks[own + session] as number) >= (positions[source] as number))
        continue;
      for (let at = 0, other = source * width; at < width; at++, other++) {
        if ((clocks[other] as number) > (clocks[own + at] as number))
          clocks[own + at] = clocks[other] as number;
      }
    }
    if (sessionOf[node] !== -1) clocks[own + (sessionOf[node] as number)] = position;
  }
  return (from, to) =>
    (clocks[to * width + (sessionOf[from] as number)] as number) >= (positions[from] as number);
}

/**
 * Gives each node one bit for each node in the slice of the order that ends with it. This finds the
 * paths within a slice. Most anomalies involve transactions that ran at about the same time.
 */
function indexSlices(graph: Graph, order: Int32Array, positions: Int32Array): Reaches {
  // The word `at` of a node covers the 32 positions that lie `at` words before its own.
  const bits = new Int32Array(order.length * SLICE_WORDS);
  for (let position = 0; position < order.length; position++) {
    const own = position * SLICE_WORDS;
    bits[own] = 1 << position;
    const node = order[position] as number;
    for (let edge = graph.firstEdgeTo(node); edge >= 0; edge = graph.nextEdge(edge)) {
      const source = positions[graph.edgeSource(edge)] as number;
      let other = source * SLICE_WORDS;
      for (let at = (position >> 5) - (source >> 5); at < SLICE_WORDS; at++)
        bits[own + at] = (bits[own + at] as number) | (bits[other++] as number);
    }
  }
  return (from, to) => {
    const early = positions[from] as number;
    const late = positions[to] as number;
    const at = (late >> 5) - (early >> 5);
    if (at < 0 || at >= SLICE_WORDS) return false;
    return ((bits[late * SLICE_WORDS + at] as number) & (1 << early)) !== 0;
  };
}
