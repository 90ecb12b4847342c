import { type Cycle, chooseCycle, type DependencyEdge } from '../anomalies.ts';
import type { VersionChain } from '../graph/dependencies.ts';
import { type Graph, RW, WW } from '../graph/graph.ts';
import { type Components, findComponents, Paths } from '../graph/paths.ts';
import { indexPaths, type Reaches } from './reachability.ts';

/** A chain is compared with this many earlier chains of its key, to keep a round linear. */
const MAX_COMPARED_CHAINS = 24;

/** The order of two chains that an edge stands for. */
interface Inference {
  readonly early: VersionChain;
  readonly late: VersionChain;
  /** The number of edges that the graph had when the opposite order was ruled out. */
  readonly knownEdges: number;
}

/**
 * Orders all pairs of chains for which the opposite order would close a cycle. The new edges rule
 * out more orders, so this repeats until nothing changes. Unlike `WriteOrders`, it never guesses.
 */
export class Saturation {
  readonly #graph: Graph;
  readonly #sessions: readonly (readonly number[])[] | null;
  readonly #firstEdge: number;
  /** For each edge that was added, why. */
  readonly #inferences: Inference[] = [];
  /** For each chain, the chains that edges were added from. */
  readonly #predecessors = new Map<VersionChain, VersionChain[]>();

  /** @param sessions the rows of each session, if the graph orders them */
  constructor(graph: Graph, sessions: readonly (readonly number[])[] | null) {
    this.#graph = graph;
    this.#sessions = sessions;
    this.#firstEdge = graph.beginInferring();
  }

  /** Adds edges until there are no more to add, they form a cycle, or time runs out. */
  run(keys: readonly VersionChain[][], roots: Int32Array, hasTime: () => boolean): Components {
    const graph = this.#graph;
    const positions = new Int32Array(graph.nodeCount);
    const byPosition = (a: VersionChain, b: VersionChain) =>
      (positions[a.first] as number) - (positions[b.first] as number);
    for (;;) {
      const components = findComponents(graph, roots);
      if (components.hasCycle || !hasTime()) return components;
      const { order } = components;
      for (let at = 0; at < order.length; at++) positions[order[at] as number] = at;
      const reaches = indexPaths(graph, order, positions, this.#sessions);
      const knownEdges = graph.edgeCount;
      for (const chains of keys) this.#orderChains(chains.sort(byPosition), reaches, knownEdges);
      if (graph.edgeCount === knownEdges) return components;
    }
  }

  /**
   * Completes the proof of a violation: for each added edge that it uses, it adds the cycle that
   * the opposite order would close. This removes edges from the graph.
   */
  prove({ edges, support }: Cycle): Cycle {
    const needed = new Set<Inference>();
    const cycles = [edges];
    const use = (cycle: readonly DependencyEdge[]) => {
      for (const edge of cycle) {
        const inference = this.#inferences[(edge.index ?? -1) - this.#firstEdge];
        if (inference !== undefined) needed.add(inference);
      }
    };
    use([...edges, ...support]);
    const paths = new Paths(this.#graph);
    // An inference rests only on earlier rounds, so go backwards.
    for (const inference of this.#inferences.toReversed()) {
      if (!needed.delete(inference)) continue;
      this.#graph.truncate(inference.knownEdges);
      const cycle = this.#refuteOpposite(inference, paths);
      cycles.push(cycle);
      use(cycle);
    }
    return { edges: chooseCycle(cycles), support: [...support, ...cycles.flat()] };
  }

  #orderChains(chains: readonly VersionChain[], reaches: Reaches, knownEdges: number): void {
    for (let at = 1; at < chains.length; at++) {
      const chain = chains[at] as VersionChain;
      for (let before = at - 1; before >= Math.max(0, at - MAX_COMPARED_CHAINS); before--) {
        const other = chains[before] as VersionChain;
        if (this.#mustPrecede(other, chain, reaches)) this.#add(other, chain, reaches, knownEdges);
        else if (this.#mustPrecede(chain, other, reaches))
          this.#add(chain, other, reaches, knownEdges);
      }
    }
  }

  #mustPrecede(
    { first }: VersionChain,
    { last, readers }: VersionChain,
    reaches: Reaches,
  ): boolean {
    const graph = this.#graph;
    if (reaches(graph.snapshotNode(first), last)) return true;
    for (const row of readers) if (reaches(first, graph.snapshotNode(row))) return true;
    return false;
  }

  #add(early: VersionChain, late: VersionChain, reaches: Reaches, knownEdges: number): void {
    const graph = this.#graph;
    const predecessors = this.#predecessors.get(late);
    if (predecessors?.includes(early)) return;
    const { key, last, readers } = early;
    const before = graph.edgeCount;
    if (!reaches(last, graph.snapshotNode(late.first)))
      graph.add(last, graph.snapshotNode(late.first), WW, key);
    for (const row of readers) {
      if (!reaches(graph.snapshotNode(row), late.first))
        graph.add(graph.snapshotNode(row), late.first, RW, key);
    }
    if (graph.edgeCount === before) return;
    const inference = { early, late, knownEdges };
    for (let edge = before; edge < graph.edgeCount; edge++) this.#inferences.push(inference);
    if (predecessors === undefined) this.#predecessors.set(late, [early]);
    else predecessors.push(early);
  }

  /** Returns the shortest cycle that putting `late` before `early` would close. */
  #refuteOpposite({ early, late }: Inference, paths: Paths): DependencyEdge[] {
    const graph = this.#graph;
    const opposite = [
      [late.last, graph.snapshotNode(early.first), WW] as const,
      ...late.readers.map((row) => [graph.snapshotNode(row), early.first, RW] as const),
    ];
    let shortest: DependencyEdge[] | null = null;
    for (const [from, to, kind] of opposite) {
      const path = paths.find(to, from, () => true, shortest ? shortest.length - 2 : undefined);
      if (path === null) continue;
      const [supposed, ...others] = graph.describe([graph.add(from, to, kind, late.key), ...path]);
      graph.removeLast(to);
      shortest = [{ ...(supposed as DependencyEdge), index: -1 }, ...others];
    }
    if (shortest === null) throw new Error('internal error: an order of writes has no reason');
    return shortest;
  }
}
