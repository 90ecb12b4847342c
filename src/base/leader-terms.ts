import type { NodeId } from './network.ts';

/**
 * Assigns terms to the leaders of stores that report only who leads. Each new leader gets the next
 * term. An old leader that was paused or cut off keeps its term for as long as it believes that it
 * still leads.
 */
export class LeaderTerms {
  /** The terms of all nodes that led when they last answered. */
  readonly #terms = new Map<NodeId, number>();
  #latest = 0;
  #hasShards = false;
  readonly #mayHaveShards: boolean;

  /** @param mayHaveShards false if two leaders at a time are always a rivalry */
  constructor(mayHaveShards = false) {
    this.#mayHaveShards = mayHaveShards;
  }

  /** Whether several nodes led when a leader was first seen, which is before any fault. */
  get hasShards(): boolean {
    return this.#hasShards;
  }

  /** The highest term so far. */
  get latest(): number {
    return this.#latest;
  }

  /**
   * @param leads for each node, whether it leads; null if it did not answer. A dead node does not
   *   lead. All nodes must have been asked at about the same time
   * @returns the terms of the nodes that lead
   */
  update(leads: ReadonlyMap<NodeId, boolean | null>): ReadonlyMap<NodeId, number> {
    for (const [node, isLeading] of leads) if (isLeading === false) this.#terms.delete(node);
    const leading = [...leads.keys()].filter((node) => leads.get(node) === true);
    if (this.#latest === 0) this.#hasShards = this.#mayHaveShards && leading.length > 1;
    for (const node of leading) {
      const isLatestTaken = this.#hasShards || [...this.#terms.values()].includes(this.#latest);
      // If the latest leader no longer leads, an older one that still does must have been elected
      // again.
      if (!this.#terms.has(node) || !isLatestTaken) this.#terms.set(node, ++this.#latest);
    }
    return new Map(leading.map((node) => [node, this.#terms.get(node) ?? 0]));
  }
}
