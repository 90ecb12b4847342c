import { READ } from '../../../core/history/steps.ts';
import type { Cycle } from '../anomalies.ts';
import type { ConsistencyRules } from '../consistency.ts';
import { hasTime, type TransactionCheck } from '../decision.ts';
import {
  addProcessEdges,
  addRealTimeEdges,
  type Dependencies,
  groupByProcess,
  type VersionChain,
} from '../graph/dependencies.ts';
import { findComponents, findCycles } from '../graph/paths.ts';
import { select } from '../graph/rows.ts';
import { TopologicalOrder } from './node-order.ts';
import { Saturation } from './saturation.ts';
import { WriteOrders } from './write-orders.ts';

/** How often the assumption of real-time order is dropped for the transactions of a cycle. */
const MAX_RELAXATIONS = 6;
/** The steps that an attempt may take in the first round: so many, plus some for each edge. */
const MIN_STEPS = 100_000;
const STEPS_PER_EDGE = 20;
/** Each round of attempts may take this many times as long as the one before. */
const GROWTH = 4;

/** Estimates of what the search needs for each node of the graph, and each edge that it adds. */
const BYTES_PER_NODE = 64;
const BYTES_PER_EDGE = 64;

/** `refuted`: no order fits an assumption, which says nothing about the history. */
type Outcome = TopologicalOrder | Cycle | 'refuted' | 'late';

/**
 * Finds an order of the graph's nodes in which the chains of each key do not overlap.
 *
 * Most databases keep more order than they promise. Assuming that order avoids most of the search,
 * and an order that is found under an assumption is also valid without it. The attempts take turns
 * with a growing number of steps, so that a wrong assumption cannot use up the time.
 *
 * @param nodes a topological order of the graph
 * @param keys for each key, the chains of versions to put in order
 * @returns a cycle if there is no such order, `'late'` if time runs out, or `'full'` if memory does
 */
export function findOrder(
  task: TransactionCheck,
  { order }: ConsistencyRules,
  dependencies: Dependencies,
  nodes: Int32Array,
  keys: readonly VersionChain[][],
): TopologicalOrder | Cycle | 'late' | 'full' {
  const { graph } = dependencies;
  if (keys.length === 0) return new TopologicalOrder(graph, nodes);
  const search = new Search(task, dependencies, keys);
  if (search.isFull) return 'full';
  const attempts = new Set<() => Outcome>([
    order === 'real time' ? () => search.guessFrom(nodes.slice()) : () => search.assumeRealTime(),
    ...(order === 'none' ? [() => search.assumeSessions()] : []),
    () => search.saturateAndGuess(order !== 'none'),
  ]);
  do {
    for (const attempt of attempts) {
      if (attempts.size === 1 && task.isQuick !== true) search.maxSteps = Number.POSITIVE_INFINITY;
      const outcome = attempt();
      if (typeof outcome !== 'string') return outcome;
      if (search.isFull) return 'full';
      if (outcome === 'refuted') attempts.delete(attempt);
      search.reset();
    }
    search.maxSteps *= GROWTH;
  } while (hasTime(task) && task.isQuick !== true);
  return 'late';
}

/**
 * Searches for an order of each key's versions that leaves the dependency graph without a cycle.
 */
class Search {
  maxSteps: number;
  /** Whether the search has reached the memory limit. */
  isFull: boolean;
  /** Removes all edges that an attempt has added. */
  readonly reset: () => void;
  readonly #task: TransactionCheck;
  readonly #dependencies: Dependencies;
  readonly #keys: readonly VersionChain[][];
  /** For each row, 1 if the transaction is assumed to commit in real-time order. */
  readonly #timed: Uint8Array;
  readonly #maxEdges: number;
  #relaxations = 0;

  constructor(task: TransactionCheck, dependencies: Dependencies, keys: readonly VersionChain[][]) {
    const { graph } = dependencies;
    const { table, kinds, rows } = task.history;
    this.#task = task;
    this.#dependencies = dependencies;
    this.#keys = keys;
    this.maxSteps = MIN_STEPS + STEPS_PER_EDGE * graph.edgeCount;
    this.reset = graph.checkpoint();
    const bytesForEdges = task.memoryLimitBytes - BYTES_PER_NODE * graph.nodeCount;
    this.#maxEdges = graph.edgeCount + bytesForEdges / BYTES_PER_EDGE;
    this.isFull = bytesForEdges < 0;
    this.#timed = new Uint8Array(table.length);
    for (let step = 0; step < kinds.length; step++)
      if (kinds[step] !== READ) this.#timed[rows[step] as number] = 1;
  }

  /** Whether time and memory are left. */
  mayGoOn(): boolean {
    this.isFull ||= this.#dependencies.graph.edgeCount > this.#maxEdges;
    return !this.isFull && hasTime(this.#task);
  }

  /** Assumes that writers commit in real-time order, except those that have caused a cycle. */
  assumeRealTime(): Outcome {
    const { graph, byCall, byReturn } = this.#dependencies;
    const timed = this.#timed;
    const isTimed = (row: number) => timed[row] === 1;
    for (; this.#relaxations < MAX_RELAXATIONS; this.#relaxations++) {
      const calls = select(byCall, isTimed);
      const returns = select(byReturn, isTimed);
      addRealTimeEdges(graph, this.#task.history.table, calls, returns, (row) => row);
      const { order, componentIds, hasCycle } = findComponents(graph, byReturn);
      if (hasCycle) for (const row of calls) timed[row] = Number(componentIds[row] === 0);
      else {
        const outcome = this.guessFrom(order);
        if (outcome === 'late' || outcome instanceof TopologicalOrder) return outcome;
        const edges = [...outcome.edges, ...outcome.support];
        if (edges.every(({ kind }) => kind !== 'realtime')) return outcome;
        for (const { from } of edges) timed[from] = 0;
      }
      this.reset();
    }
    return 'refuted';
  }

  /** Assumes that the transactions of each process take effect in their order. */
  assumeSessions(): Outcome {
    const { graph, byCall } = this.#dependencies;
    addProcessEdges(graph, this.#task.history.table, byCall, false);
    const { order, hasCycle } = this.#saturate(true).components;
    const outcome = hasCycle ? 'refuted' : this.guessFrom(order, true);
    return outcome === 'late' || outcome instanceof TopologicalOrder ? outcome : 'refuted';
  }

  /** Adds all edges that follow from the others, and guesses only the rest. */
  saturateAndGuess(hasSessions: boolean): Outcome {
    const { graph, byReturn } = this.#dependencies;
    const { saturation, components } = this.#saturate(hasSessions);
    const [edges] = findCycles(graph, components, byReturn, () => hasTime(this.#task));
    const outcome = edges ? { edges, support: [] } : this.guessFrom(components.order, true);
    return outcome === 'late' || outcome instanceof TopologicalOrder
      ? outcome
      : saturation.prove(outcome);
  }

  guessFrom(nodes: Int32Array, isSaturated = false): TopologicalOrder | Cycle | 'late' {
    const { graph } = this.#dependencies;
    const order = new TopologicalOrder(graph, nodes);
    const mayGoOn = (steps: number) => steps < this.maxSteps && this.mayGoOn();
    const outcome = new WriteOrders(graph, order).search(this.#keys, mayGoOn, isSaturated);
    return outcome === 'found' ? order : outcome;
  }

  #saturate(hasSessions: boolean) {
    const { graph, byCall, byReturn } = this.#dependencies;
    const sessions = hasSessions ? groupByProcess(this.#task.history.table, byCall) : null;
    const saturation = new Saturation(graph, sessions);
    const components = saturation.run(this.#keys, byReturn, () => this.mayGoOn());
    return { saturation, components };
  }
}
