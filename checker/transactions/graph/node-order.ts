import type { Graph } from './graph.ts';
import { Paths } from './paths.ts';

/** An order of the nodes in which every edge leads forward, also while edges are added (Marchetti-Spaccamela et al. 1996). */
export class NodeOrder {
  readonly nodes: Int32Array;
  readonly #graph: Graph;
  readonly #places: Int32Array;
  #paths: Paths | null = null;

  constructor(graph: Graph, nodes: Int32Array) {
    this.nodes = nodes;
    this.#graph = graph;
    this.#places = new Int32Array(graph.nodeCount);
    for (let place = 0; place < nodes.length; place++) this.#places[nodes[place] as number] = place;
  }

  placeOf(node: number): number {
    return this.#places[node] as number;
  }

  /**
   * Moves a node before another one, with all that must precede it.
   *
   * @returns the edges of a path in the other direction, if there is one. Then nothing has moved
   */
  putBefore(early: number, late: number): number[] | null {
    const [start, end] = [this.placeOf(late), this.placeOf(early)];
    if (end < start) return null;
    this.#paths ??= new Paths(this.#graph);
    const path = this.#paths.find(late, early, (node) => this.placeOf(node) >= start);
    if (path !== null) return path;
    const others: number[] = [];
    let place = start;
    for (let at = start; at <= end; at++) {
      const node = this.nodes[at] as number;
      if (node === early || this.#paths.hasReached(node)) this.#put(node, place++);
      else others.push(node);
    }
    for (const node of others) this.#put(node, place++);
    return null;
  }

  #put(node: number, place: number): void {
    this.nodes[place] = node;
    this.#places[node] = place;
  }
}
