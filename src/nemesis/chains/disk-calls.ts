import type { NodeId } from '../../base/network.ts';
import { NS_PER_S } from '../../base/time.ts';
import type { CanDisturbDisks } from '../../contract/cluster/disks.ts';
import type { Cluster } from '../../contract/system.ts';

/** How often the nodes of a cluster had made each call to their disks at one moment. */
export class DiskCalls {
  readonly #byNode: ReadonlyMap<NodeId, ReadonlyMap<string, number>>;
  readonly #atNs: number;

  constructor(cluster: CanDisturbDisks & Pick<Cluster, 'clock' | 'nodes'>) {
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
   * The calls that some node has made at least once a second, since this time of the cluster's
   * clock.
   */
  listRoutine(startNs: number): readonly string[] {
    const seconds = (this.#atNs - startNs) / NS_PER_S;
    return [...this.#byNode.values()]
      .flatMap((calls) => [...calls])
      .flatMap(([point, count]) => (count > seconds ? point : []));
  }

  /** The calls that any of these nodes has made since `before`. */
  listSince(before: DiskCalls, nodes: readonly NodeId[]): readonly string[] {
    const made = nodes.flatMap((node) =>
      [...(this.#byNode.get(node) ?? [])].flatMap(([point, count]) =>
        count > (before.#byNode.get(node)?.get(point) ?? 0) ? point : [],
      ),
    );
    return [...new Set(made)];
  }
}
