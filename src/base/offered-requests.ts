import type { ClientHost, NodeId } from './network.ts';

/** How many requests each client host has sent to each node, whether they arrived or not. */
export class OfferedRequests {
  readonly #byNode = new Map<NodeId, Record<ClientHost, number>>();

  add(from: ClientHost, to: NodeId): void {
    const counts = this.#byNode.get(to) ?? {};
    counts[from] = (counts[from] ?? 0) + 1;
    this.#byNode.set(to, counts);
  }

  /** Forgets all requests so far. */
  clear(): void {
    this.#byNode.clear();
  }

  /** A snapshot of the counts for one node, by client host. */
  to(node: NodeId): Readonly<Record<string, number>> {
    return { ...this.#byNode.get(node) };
  }
}
