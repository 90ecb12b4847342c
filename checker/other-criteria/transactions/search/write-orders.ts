import { type Cycle, chooseCycle, type DependencyEdge } from '../anomalies.ts';
import type { VersionChain } from '../graph/dependencies.ts';
import { type Graph, RW, WW } from '../graph/graph.ts';
import type { TopologicalOrder } from './node-order.ts';

/** A decision that one chain (a run of consecutive writes to a key) comes before another. */
interface Choice {
  readonly early: VersionChain;
  readonly late: VersionChain;
  /** The cycle that ruled out the opposite order. Null if this choice is only a guess. */
  readonly reason: Conflict | null;
}

/** A dependency cycle that the search ran into while it tried an order of the writes. */
interface Conflict {
  readonly edges: readonly DependencyEdge[];
  /**
   * The earlier cycles that this cycle depends on. For example, "write A before write B" caused a
   * cycle, so the search put B before A. If this cycle uses the edge from B to A, the earlier cycle
   * is listed here.
   */
  readonly reasons: readonly Conflict[];
  /** The indices in `#choices` of the guesses that this cycle depends on. */
  readonly guesses: Set<number>;
}

/**
 * Orders the writes whose order no read reveals. For example, T1 writes 1, T2 reads 1 and writes 2,
 * and T3 writes 3 without reading. Then 1, 2 is a *chain* of consecutive versions, and 3 is a
 * second chain. Chains of one key must not overlap, so the order is either 1, 2, 3 or 3, 1, 2.
 *
 * The problem is NP-complete, but sorting the transactions by return time is usually almost right.
 * So the search starts from that order. Where two chains overlap, it guesses which comes first, and
 * adds edges for that guess. On a cycle, it reverses the last guess that the cycle depends on.
 */
export class WriteOrders {
  readonly #graph: Graph;
  readonly #order: TopologicalOrder;
  readonly #firstEdge: number;
  readonly #choices: Choice[] = [];
  /** The edges that each `Choice` added to the graph. Backtracking removes them again. */
  readonly #added: { readonly to: number; readonly choice: number }[] = [];

  constructor(graph: Graph, order: TopologicalOrder) {
    this.#graph = graph;
    this.#order = order;
    this.#firstEdge = graph.beginInferring();
  }

  /**
   * Searches for an order of the writes that causes no dependency cycle.
   *
   * @param keys for each key, the chains of versions to put in order
   * @param mayGoOn is asked now and then, with the number of steps so far
   * @param isSaturated whether the graph already orders the chains that have only one order
   * @returns a cycle if there is no such order, or `'late'` if it may not go on
   */
  search(
    keys: readonly VersionChain[][],
    mayGoOn: (steps: number) => boolean,
    isSaturated: boolean,
  ): Cycle | 'found' | 'late' {
    // First settle every pair of writes that has only one order without a cycle, and only then
    // guess. Otherwise the search could backtrack on unrelated keys for a long time before it finds
    // a simple violation.
    let mayGuess = isSaturated;
    for (let isSettled = false, passes = 0; !isSettled; passes++) {
      const known = this.#choices.length;
      isSettled = true;
      for (const [early, late] of this.#overlaps(keys)) {
        if (!mayGoOn(this.#order.steps + passes * keys.length)) return 'late';
        isSettled = false;
        const conflict = mayGuess ? this.#separate(early, late) : this.#probe(early, late);
        if (conflict !== null) return this.#buildProof(conflict);
      }
      mayGuess ||= this.#choices.length === known;
    }
    return 'found';
  }

  /**
   * Tries two chains (runs of consecutive writes to a key) in both orders. If exactly one order
   * avoids a cycle, that order is kept.
   *
   * @returns a cycle if neither order works, otherwise null
   */
  #probe(early: VersionChain, late: VersionChain): Conflict | null {
    const at = this.#choices.length;
    for (const [chain, other] of [
      [early, late],
      [late, early],
      [early, late],
    ] as const) {
      const conflict = this.#separate(chain, other);
      if (this.#choices[at]?.reason !== null) return conflict;
      this.#undoFrom(at);
    }
    return null;
  }

  /** Yields the neighbouring chains that overlap, in the order that moves fewer nodes. */
  *#overlaps(keys: readonly VersionChain[][]): Generator<readonly [VersionChain, VersionChain]> {
    const byPosition = (a: VersionChain, b: VersionChain) =>
      this.#order.getPosition(a.first) - this.#order.getPosition(b.first);
    for (const chains of keys) {
      if (this.#areInOrder(chains)) continue;
      chains.sort(byPosition);
      for (let at = 1; at < chains.length; at++) {
        const chain = chains[at - 1] as VersionChain;
        const next = chains[at] as VersionChain;
        const forward = this.#measureOverlap(chain, next);
        const backward = forward < 0 ? forward : this.#measureOverlap(next, chain);
        if (backward >= 0) yield forward <= backward ? [chain, next] : [next, chain];
      }
    }
  }

  #areInOrder(chains: readonly VersionChain[]): boolean {
    for (let at = 1; at < chains.length; at++) {
      if (this.#measureOverlap(chains[at - 1] as VersionChain, chains[at] as VersionChain) >= 0)
        return false;
    }
    return true;
  }

  /**
   * Returns by how many positions one chain ends after another begins; negative if it is before.
   */
  #measureOverlap({ last, readers }: VersionChain, { first }: VersionChain): number {
    const graph = this.#graph;
    const order = this.#order;
    const position = order.getPosition(first);
    let overlap = order.getPosition(last) - order.getPosition(graph.snapshotNode(first));
    for (const row of readers)
      overlap = Math.max(overlap, order.getPosition(graph.snapshotNode(row)) - position);
    return overlap;
  }

  /**
   * Puts chain `early` before chain `late`, as a guess. On a cycle, it backtracks and reverses the
   * latest guess that contributed to the cycle.
   *
   * @returns null on success, or a cycle that proves a violation
   */
  #separate(early: VersionChain, late: VersionChain): Conflict | null {
    let conflict = this.#choose({ early, late, reason: null });
    while (conflict !== null && conflict.guesses.size > 0) {
      const at = [...conflict.guesses].reduce((a, b) => Math.max(a, b));
      const guess = this.#choices[at] as Choice;
      conflict.guesses.delete(at);
      this.#undoFrom(at);
      conflict = this.#choose({ early: guess.late, late: guess.early, reason: conflict });
    }
    return conflict;
  }

  #choose(choice: Choice): Conflict | null {
    const { key, last, readers } = choice.early;
    const { first } = choice.late;
    this.#choices.push(choice);
    let conflict = this.#add(last, this.#graph.snapshotNode(first), WW, key);
    for (const row of readers)
      conflict ??= this.#add(this.#graph.snapshotNode(row), first, RW, key);
    return conflict;
  }

  #add(from: number, to: number, kind: number, key: number): Conflict | null {
    const path = this.#order.putBefore(from, to);
    const edge = this.#graph.add(from, to, kind, key);
    this.#added.push({ to, choice: this.#choices.length - 1 });
    return path && this.#toConflict([edge, ...path]);
  }

  #toConflict(cycle: readonly number[]): Conflict {
    const reasons: Conflict[] = [];
    const guesses = new Set<number>();
    for (const edge of cycle) {
      if (edge < this.#firstEdge) continue;
      const at = this.#added[edge - this.#firstEdge]?.choice as number;
      const { reason } = this.#choices[at] as Choice;
      if (reason !== null) reasons.push(reason);
      for (const guess of reason?.guesses ?? [at]) guesses.add(guess);
    }
    return { edges: this.#graph.describe(cycle), reasons, guesses };
  }

  #undoFrom(choice: number): void {
    this.#choices.length = choice;
    for (let last = this.#added.at(-1); last && last.choice >= choice; last = this.#added.at(-1)) {
      this.#graph.removeLast(last.to);
      this.#added.pop();
    }
  }

  /**
   * Builds the violation after both "A before B" and "B before A" led to a cycle, where A and B are
   * runs of writes. The result prefers the cycle that was found first, which is easier to follow.
   */
  #buildProof(last: Conflict): Cycle {
    const conflicts = new Set([last]);
    for (const { reasons } of conflicts) for (const reason of reasons) conflicts.add(reason);
    const { edges } = this.#choices.at(-1)?.reason ?? last;
    const cycles = [...conflicts].map((conflict) => conflict.edges);
    return { edges: chooseCycle([edges, ...cycles]), support: cycles.flat() };
  }
}
