import type { ClientHost, NodeId } from './network.ts';

export class OfferedRequests {
  readonly #byNode = new Map<NodeId, Record<ClientHost, number>>();

  add(from: ClientHost, to: NodeId): void {
    const counts = this.#byNode.get(to) ?? {};
    counts[from] = (counts[from] ?? 0) + 1;
    this.#byNode.set(to, counts);
  }

  to(node: NodeId): Readonly<Record<string, number>> {
    return { ...this.#byNode.get(node) };
  }
}
