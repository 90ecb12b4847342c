import type { Graph } from '../graph/graph.ts';
import { Paths } from '../graph/paths.ts';

/** Maintains a topological order while edges are added (Marchetti-Spaccamela et al. 1996). */
export class TopologicalOrder {
  readonly nodes: Int32Array;
  readonly #graph: Graph;
  readonly #positions: Int32Array;
  #paths: Paths | null = null;
  #moves = 0;

  constructor(graph: Graph, nodes: Int32Array) {
    this.nodes = nodes;
    this.#graph = graph;
    this.#positions = new Int32Array(graph.nodeCount);
    for (let position = 0; position < nodes.length; position++)
      this.#positions[nodes[position] as number] = position;
  }

  /** A measure of the work so far: the edges that were followed, and the nodes that were moved. */
  get steps(): number {
    return this.#moves + (this.#paths?.visitedEdges ?? 0);
  }

  getPosition(node: number): number {
    return this.#positions[node] as number;
  }

  /**
   * Moves node `early` before node `late`. Nodes that must precede `early` move with it.
   *
   * @returns null on success, or the edges of a path from `late` to `early` that prevents the move
   */
  putBefore(early: number, late: number): number[] | null {
    const start = this.getPosition(late);
    const end = this.getPosition(early);
    if (end < start) return null;
    this.#paths ??= new Paths(this.#graph);
    const path = this.#paths.find(late, early, (node) => this.getPosition(node) >= start);
    if (path !== null) return path;
    this.#moves += end - start;
    const others: number[] = [];
    let position = start;
    for (let at = start; at <= end; at++) {
      const node = this.nodes[at] as number;
      if (node === early || this.#paths.hasReached(node)) this.#put(node, position++);
      else others.push(node);
    }
    for (const node of others) this.#put(node, position++);
    return null;
  }

  #put(node: number, position: number): void {
    this.nodes[position] = node;
    this.#positions[node] = position;
  }
}
