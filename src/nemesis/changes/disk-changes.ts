import type { Cluster, DiskProblem, NodeId } from '../../contract/system.ts';
import { Overlaps } from './overlaps.ts';

/** What faults do to disks. Several faults can affect the same disk in different ways. */
export class DiskChanges {
  readonly #cluster: Cluster;
  readonly #problems = new Overlaps<NodeId, DiskProblem>(String);

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async apply(fault: string, nodes: readonly NodeId[], problem: DiskProblem): Promise<void> {
    this.#problems.begin(fault, nodes, problem);
    await this.#update(nodes);
  }

  async end(fault: string): Promise<void> {
    await this.#update(this.#problems.end(fault).map(({ item }) => item));
  }

  async #update(nodes: readonly NodeId[]): Promise<void> {
    await Promise.all(
      nodes.map((node) =>
        this.#cluster.setDiskProblem?.(node, Object.assign({}, ...this.#problems.effectsOn(node))),
      ),
    );
  }
}
