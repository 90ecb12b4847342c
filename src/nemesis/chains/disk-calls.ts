import type { NodeId } from '../../base/network.ts';
import { NS_PER_S } from '../../base/time.ts';
import type { Cluster } from '../../contract/system.ts';

/** How often the nodes of a cluster had made each call to their disks at one moment. */
export class DiskCalls {
  readonly #byNode: ReadonlyMap<NodeId, ReadonlyMap<string, number>>;
  readonly #atNs: number;

  constructor(cluster: Cluster) {
    this.#atNs = cluster.clock.nowNs();
    this.#byNode = new Map(
      cluster.nodes.map((node) => [node, new Map(cluster.getCrashPoints?.(node)?.calls)]),
    );
  }

  /** The call that a node has made most often. */
  get commonPoint(): string | undefined {
    return [...this.#byNode.values()]
      .flatMap((calls) => [...calls])
      .sort((a, b) => b[1] - a[1])[0]?.[0];
  }

  /**
   * The calls that some nodes have made since `before`, without the routine: those that any node was making every second anyway.
   *
   * @param runStartNs on the cluster's clock
   */
  listRareSince(
    before: DiskCalls,
    nodes: readonly NodeId[],
    runStartNs: number,
  ): readonly string[] {
    const seconds = (before.#atNs - runStartNs) / NS_PER_S;
    const isRoutine = (point: string) =>
      [...before.#byNode.values()].some((calls) => (calls.get(point) ?? 0) > seconds);
    const made = nodes.flatMap((node) =>
      [...(this.#byNode.get(node) ?? [])].flatMap(([point, count]) =>
        count > (before.#byNode.get(node)?.get(point) ?? 0) ? point : [],
      ),
    );
    return [...new Set(made)].filter((point) => !isRoutine(point));
  }
}
