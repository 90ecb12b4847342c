import type { Cluster, NodeId } from '../../contract/system.ts';

/**
 * The ambushes of several faults. A cluster knows only one, so a common one is laid again whenever a fault begins
 * or ends.
 */
export class Ambushes {
  readonly #cluster: Cluster;
  /** The nodes that each fault is aimed at, and those that were hit. */
  readonly #byFault = new Map<
    string,
    { readonly nodes: readonly NodeId[]; readonly hit: Set<NodeId> }
  >();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async begin(fault: string, nodes: readonly NodeId[]): Promise<void> {
    await this.#interrupt();
    this.#byFault.set(fault, { nodes, hit: new Set() });
    await this.#lay();
  }

  /** Returns the nodes that were killed. */
  async end(fault: string): Promise<readonly NodeId[]> {
    await this.#interrupt();
    const hit = this.#byFault.get(fault)?.hit ?? [];
    this.#byFault.delete(fault);
    await this.#lay();
    return [...hit];
  }

  async #interrupt(): Promise<void> {
    if (this.#byFault.size === 0) return;
    for (const node of (await this.#cluster.endAmbush?.()) ?? []) {
      for (const { nodes, hit } of this.#byFault.values()) if (nodes.includes(node)) hit.add(node);
    }
  }

  async #lay(): Promise<void> {
    const nodes = new Set([...this.#byFault.values()].flatMap((each) => each.nodes));
    if (nodes.size > 0) await this.#cluster.ambush?.([...nodes]);
  }
}
