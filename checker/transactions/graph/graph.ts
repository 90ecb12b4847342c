import type { Edge } from '../anomalies.ts';

/** The kinds of edge by their numbers. Of two edges between the same nodes, the lower one is the worse anomaly. */
const KINDS: readonly Edge['kind'][] = ['ww', 'wr', 'rw', 'process', 'realtime'];
export const WW = 0;
export const WR = 1;
export const RW = 2;
export const PROCESS = 3;
export const REALTIME = 4;
/** Continues another edge: from a transaction's snapshot to its commit, or out of a junction. */
export const ONWARD = 5;

/** Each edge has its source, the next edge with the same target, and its key and kind in one number. */
const FIELDS = 3;
const KIND_BITS = 3;

/**
 * What must happen before what. The commit of a transaction is the node with its row. Under snapshot isolation, its
 * snapshot is a node of its own. A junction is a node that connects many with many by few edges.
 *
 * Each node lists the edges that lead to it, and the last edge can be taken back.
 */
export class Graph {
  nodeCount: number;
  edgeCount = 0;
  readonly #rows: number;
  readonly #snapshotOffset: number;
  readonly #firstEdges: Int32Array;
  #edges: Int32Array;

  /** @param junctions how many there will be at most */
  constructor(rows: number, hasSnapshotNodes: boolean, junctions: number) {
    this.#rows = rows;
    this.#snapshotOffset = hasSnapshotNodes ? rows : 0;
    this.nodeCount = rows + this.#snapshotOffset;
    this.#firstEdges = new Int32Array(this.nodeCount + junctions).fill(-1);
    this.#edges = new Int32Array(FIELDS * 8 * (rows + 1));
    if (!hasSnapshotNodes) return;
    for (let row = 0; row < rows; row++) this.add(this.snapshotOf(row), row, ONWARD);
  }

  /** The node at which a transaction reads. */
  snapshotOf(row: number): number {
    return row + this.#snapshotOffset;
  }

  addJunction(): number {
    return this.nodeCount++;
  }

  add(from: number, to: number, kind: number, key = -1): number {
    const at = FIELDS * this.edgeCount;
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

  /** @param to the target of the last edge */
  removeLast(to: number): void {
    this.#firstEdges[to] = this.nextEdge(--this.edgeCount);
  }

  /** -1 if there is none, as for `nextEdge`. */
  firstEdgeTo(node: number): number {
    return this.#firstEdges[node] as number;
  }

  nextEdge(edge: number): number {
    return this.#edges[FIELDS * edge + 1] as number;
  }

  sourceOf(edge: number): number {
    return this.#edges[FIELDS * edge] as number;
  }

  kindOf(edge: number): number {
    return (this.#edges[FIELDS * edge + 2] as number) & ((1 << KIND_BITS) - 1);
  }

  /**
   * A cycle of edges as one of transactions.
   *
   * @param firstInferred the number of the first edge that does not come from reads alone
   */
  describe(cycle: readonly number[], firstInferred: number = this.edgeCount): Edge[] {
    const own = cycle.filter((edge) => this.kindOf(edge) !== ONWARD);
    return own.map((edge, at) => ({
      from: this.sourceOf(edge) % this.#rows,
      to: this.sourceOf(own[(at + 1) % own.length] as number) % this.#rows,
      kind: KINDS[this.kindOf(edge)] as Edge['kind'],
      key: (this.#edges[FIELDS * edge + 2] as number) >> KIND_BITS,
      isInferred: edge >= firstInferred,
    }));
  }
}
