import type { DependencyEdge } from '../anomalies.ts';

/** The names of the edge kinds. The constants below are indices into this list. */
const KINDS: readonly DependencyEdge['kind'][] = ['ww', 'wr', 'rw', 'process', 'realtime'];
export const WW = 0;
export const WR = 1;
export const RW = 2;
export const PROCESS = 3;
export const REALTIME = 4;
/**
 * The edge kind for helper edges, which order two nodes but never appear in an explanation. For
 * example, one leads from a transaction's snapshot to its commit.
 */
export const ONWARD = 5;

/**
 * Each edge is stored as three integers:
 * 1. its source node
 * 2. the next edge that has the same target
 * 3. its key and its kind, packed into one integer
 */
const INTS_PER_EDGE = 3;
const KIND_BITS = 3;

/**
 * The dependency graph of transactions. It has three kinds of nodes:
 * - Each transaction has a commit node, whose number is the transaction's row.
 * - Under snapshot isolation, each transaction also has a snapshot node.
 * - A junction is a helper node that connects many sources to many targets with few edges.
 */
export class Graph {
  nodeCount: number;
  edgeCount = 0;
  readonly #rows: number;
  readonly #snapshotOffset: number;
  readonly #firstEdges: Int32Array;
  #edges: Int32Array;
  #firstInferred = Number.POSITIVE_INFINITY;

  /** @param junctions the maximum number of junction nodes that will be added */
  constructor(rows: number, hasSnapshotNodes: boolean, junctions: number) {
    this.#rows = rows;
    this.#snapshotOffset = hasSnapshotNodes ? rows : 0;
    this.nodeCount = rows + this.#snapshotOffset;
    this.#firstEdges = new Int32Array(this.nodeCount + junctions).fill(-1);
    this.#edges = new Int32Array(INTS_PER_EDGE * 8 * (rows + 1));
    if (!hasSnapshotNodes) return;
    for (let row = 0; row < rows; row++) this.add(this.snapshotNode(row), row, ONWARD);
  }

  /**
   * Returns the graph node for a transaction's reads: its snapshot node under snapshot isolation,
   * and otherwise its commit node.
   */
  snapshotNode(row: number): number {
    return row + this.#snapshotOffset;
  }

  addJunction(): number {
    return this.nodeCount++;
  }

  add(from: number, to: number, kind: number, key = -1): number {
    const at = INTS_PER_EDGE * this.edgeCount;
    if (at === this.#edges.length) {
      const larger = new Int32Array(2 * at);
      larger.set(this.#edges);
      this.#edges = larger;
    }
    this.#edges[at] = from;
    this.#edges[at + 1] = this.firstEdgeTo(to);
    this.#edges[at + 2] = (key << KIND_BITS) | kind;
    this.#firstEdges[to] = this.edgeCount;
    return this.edgeCount++;
  }

  /** Removes the newest edge, whose target must be `to`. */
  removeLast(to: number): void {
    this.#firstEdges[to] = this.nextEdge(--this.edgeCount);
  }

  /** Removes all edges but the first `edgeCount`. */
  truncate(edgeCount: number): void {
    if (edgeCount >= this.edgeCount) return;
    for (let node = 0; node < this.nodeCount; node++) {
      while (this.firstEdgeTo(node) >= edgeCount)
        this.#firstEdges[node] = this.nextEdge(this.firstEdgeTo(node));
    }
    this.edgeCount = edgeCount;
  }

  /** Returns a function that removes all edges and junctions that are added from now on. */
  checkpoint(): () => void {
    const { edgeCount, nodeCount } = this;
    return () => {
      this.truncate(edgeCount);
      this.nodeCount = nodeCount;
      this.#firstInferred = Number.POSITIVE_INFINITY;
    };
  }

  /**
   * Marks all further edges as inferred: no read shows them. Returns the index of the next edge.
   */
  beginInferring(): number {
    this.#firstInferred = Math.min(this.#firstInferred, this.edgeCount);
    return this.edgeCount;
  }

  isInferred(edge: number): boolean {
    return edge >= this.#firstInferred;
  }

  /** Returns the node's first incoming edge, or -1. Follow `nextEdge` for the others. */
  firstEdgeTo(node: number): number {
    return this.#firstEdges[node] as number;
  }

  nextEdge(edge: number): number {
    return this.#edges[INTS_PER_EDGE * edge + 1] as number;
  }

  edgeSource(edge: number): number {
    return this.#edges[INTS_PER_EDGE * edge] as number;
  }

  edgeKind(edge: number): number {
    return (this.#edges[INTS_PER_EDGE * edge + 2] as number) & ((1 << KIND_BITS) - 1);
  }

  /** Converts a cycle of graph edges to dependencies between transactions. Omits helper edges. */
  describe(cycle: readonly number[]): DependencyEdge[] {
    const own = cycle.filter((edge) => this.edgeKind(edge) !== ONWARD);
    return own.map((edge, at) => ({
      from: this.edgeSource(edge) % this.#rows,
      to: this.edgeSource(own[(at + 1) % own.length] as number) % this.#rows,
      kind: KINDS[this.edgeKind(edge)] as DependencyEdge['kind'],
      key: (this.#edges[INTS_PER_EDGE * edge + 2] as number) >> KIND_BITS,
      isInferred: this.isInferred(edge),
      index: edge,
    }));
  }
}
