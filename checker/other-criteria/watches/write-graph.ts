import { countLeading } from '../../count-leading.ts';
import type { Write } from './accesses.ts';

/** The first write has taken effect before the second. */
export type WriteEdge = readonly [Write, Write];

/**
 * Where a write belongs in a sequence: by the places of the nearest writes that are certainly
 * around it.
 */
export interface Window {
  readonly write: Write;
  /** -1 if there is none. */
  readonly after: number;
  readonly before: number;
}

/**
 * What is certain about the order of some writes: real time, and further edges. Real time would
 * need an edge for most pairs. So each call has a node too, which leads to its write and to the
 * next call, and a write leads to the first call after it was done. Write `i` is node `2i + 1`, and
 * its call is node `2i`.
 */
export class WriteGraph {
  readonly #writes: readonly Write[];
  readonly #nodes = new Map<Write, number>();
  readonly #next: number[][] = [];
  readonly #previous: number[][] = [];
  /**
   * The nodes in a possible order, and the place of each in it. Those in or behind a cycle are
   * missing.
   */
  readonly #order: number[] = [];
  readonly #ranks: Int32Array;

  /** @param doneAt by when each write had taken effect */
  constructor(
    writes: readonly Write[],
    doneAt: ReadonlyMap<Write, number>,
    edges: readonly WriteEdge[],
  ) {
    this.#writes = writes.toSorted((a, b) => a.callAt - b.callAt);
    for (const [i, write] of this.#writes.entries()) {
      this.#nodes.set(write, 2 * i + 1);
      this.#next.push([], []);
      this.#previous.push([], []);
    }
    for (const [write, node] of this.#nodes) {
      this.#link(node - 1, node);
      this.#link(node - 1, node + 1);
      this.#link(node, this.#findCallAfter(doneAt.get(write) ?? Infinity));
    }
    for (const [from, to] of edges) this.#link(this.#findNode(from), this.#findNode(to));
    this.#ranks = new Int32Array(this.#next.length).fill(this.#next.length);
    this.#sort();
  }

  get hasCycle(): boolean {
    return this.#order.length < this.#next.length;
  }

  /** The writes that are in a cycle, or behind one. */
  listUnordered(): readonly Write[] {
    return this.#writes.filter((write) => this.#rank(this.#findNode(write)) === this.#next.length);
  }

  /**
   * The writes that come before `last`, and come after `first` or began after `sinceAt`. The search
   * stays between them in the sorted order, so it costs about as much as that stretch has writes.
   */
  listBetween(first: Write, sinceAt: number, last: Write): readonly Write[] {
    return this.#toWrites(this.#findBetween(first, sinceAt, last));
  }

  /** The same writes with their windows. That of a write with a place is this place. */
  listWindows(
    first: Write,
    sinceAt: number,
    last: Write,
    places: ReadonlyMap<Write | undefined, number>,
  ): readonly Window[] {
    const spread = (nodes: number[], edges: number[][], pick: typeof Math.min, none: number) => {
      const found = new Map<number, number>();
      for (const node of nodes) {
        const own = places.get(this.#getWrite(node)) ?? none;
        const inherit = (best: number, other: number) => pick(best, found.get(other) ?? none);
        found.set(node, (edges[node] ?? []).reduce(inherit, own));
      }
      return (node: number) => found.get(node) ?? none;
    };
    const nodes = this.#findBetween(first, sinceAt, last);
    const getAfter = spread(nodes, this.#previous, Math.max, -1);
    const getBefore = spread(nodes.toReversed(), this.#next, Math.min, Infinity);
    return nodes.flatMap((node) => {
      const write = this.#getWrite(node);
      return write ? { write, after: getAfter(node), before: getBefore(node) } : [];
    });
  }

  /** The writes on a shortest way from one to the other, with both. */
  findPath(from: Write, to: Write): readonly Write[] {
    const reached = search(this.#previous, [this.#findNode(to)], () => true);
    const path: number[] = [];
    for (
      let node: number | undefined = this.#findNode(from);
      node !== undefined;
      node = reached.get(node)
    )
      path.push(node);
    return this.#toWrites(path);
  }

  /** For each write: of those that certainly come after it, the one with the lowest number. */
  findLeastAfter(measure: (write: Write) => number): ReadonlyMap<Write, Write | undefined> {
    const least = new Array<Write | undefined>(this.#next.length);
    for (const node of this.#order.toReversed()) {
      for (const next of this.#next[node] ?? []) {
        for (const other of [this.#getWrite(next), least[next]]) {
          const best = least[node];
          if (other && (best === undefined || measure(other) < measure(best))) least[node] = other;
        }
      }
    }
    return new Map([...this.#nodes].map(([write, node]) => [write, least[node]]));
  }

  #findBetween(first: Write, sinceAt: number, last: Write): number[] {
    const end = this.#findNode(last);
    const starts = [this.#findNode(first), this.#findCallAfter(sinceAt)];
    const later = search(this.#next, starts, (node) => this.#rank(node) <= this.#rank(end));
    const between = search(this.#previous, [end], (node) => later.has(node));
    return [...between.keys()].sort((a, b) => this.#rank(a) - this.#rank(b));
  }

  #sort(): void {
    const waiting = this.#previous.map(({ length }) => length);
    if (waiting[0] === 0) this.#order.push(0);
    for (const [rank, node] of this.#order.entries()) {
      this.#ranks[node] = rank;
      for (const next of this.#next[node] ?? []) {
        waiting[next] = (waiting[next] ?? 0) - 1;
        if (waiting[next] === 0) this.#order.push(next);
      }
    }
  }

  /** A node beyond the last stands for a call that never comes, or a write of another graph. */
  #link(from: number, to: number): void {
    if (Math.max(from, to) >= this.#next.length) return;
    this.#next[from]?.push(to);
    this.#previous[to]?.push(from);
  }

  #findCallAfter(time: number): number {
    return 2 * countLeading(this.#writes.length, (i) => (this.#writes[i]?.callAt ?? 0) <= time);
  }

  #findNode(write: Write): number {
    return this.#nodes.get(write) ?? this.#next.length;
  }

  #rank(node: number): number {
    return this.#ranks[node] ?? Infinity;
  }

  #getWrite(node: number): Write | undefined {
    return node % 2 === 1 ? this.#writes[node >> 1] : undefined;
  }

  #toWrites(nodes: readonly number[]): Write[] {
    return nodes.flatMap((node) => this.#getWrite(node) ?? []);
  }
}

/** Breadth first. Maps each node that it reaches to the one before it. */
function search(
  edges: readonly (readonly number[])[],
  starts: readonly number[],
  mayEnter: (node: number) => boolean,
): ReadonlyMap<number, number | undefined> {
  const reached = new Map<number, number | undefined>(
    starts.filter(mayEnter).map((node) => [node, undefined]),
  );
  for (const node of reached.keys()) {
    for (const next of edges[node] ?? [])
      if (!reached.has(next) && mayEnter(next)) reached.set(next, node);
  }
  return reached;
}
