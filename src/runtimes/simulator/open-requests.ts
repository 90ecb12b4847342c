import type { NodeId } from '../../base/network.ts';

/** Requests without an answer, by node, so that a crash can break their connections. */
export class OpenRequests {
  readonly #byNode = new Map<NodeId, Set<() => void>>();

  add(node: NodeId, breakConnection: () => void): void {
    const open = this.#byNode.get(node) ?? new Set();
    this.#byNode.set(node, open.add(breakConnection));
  }

  delete(node: NodeId, breakConnection: () => void): void {
    this.#byNode.get(node)?.delete(breakConnection);
  }

  /** Breaks all connections to a node that died. The outcome of their requests is unknown. */
  breakAll(node: NodeId): void {
    const open = this.#byNode.get(node);
    this.#byNode.delete(node);
    for (const breakConnection of open ?? []) breakConnection();
  }
}
