import { join } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { listReplicas } from '../../../base/roles.ts';
import type { Replacement, ReplacementOrders } from '../../../contract/replacement.ts';
import type { ClusterConfig, NodeDisk, NodeId } from '../../../contract/system.ts';
import { findUncutFiles } from '../disks-coverage.ts';
import { networkContainer, nodeContainer } from '../engine/names.ts';
import { keepLog } from '../leftovers/collect.ts';
import { runIn } from '../network/holders.ts';
import type { ClusterParts, RunningCluster } from '../start-cluster.ts';
import type { ContainerChanges } from './releases.ts';
import { replaceNode } from './replace-node.ts';

type LogOptions = Pick<ClusterConfig, 'nodesFolder'> & {
  readonly onMaskedLine: ClusterConfig['onMaskedLine'];
};

/** Gives the nodes of a running cluster new containers, for upgrades and replacements. */
export class Recreation {
  readonly #parts: ClusterParts;
  readonly #running: RunningCluster;
  readonly #logs: LogOptions;
  readonly #changes = new Map<NodeId, ContainerChanges>();

  constructor(parts: ClusterParts, running: RunningCluster, logs: LogOptions) {
    this.#parts = parts;
    this.#running = running;
    this.#logs = logs;
  }

  /**
   * Creates the container of a node again, and leaves it down. The node keeps its holder, its
   * volumes, its log and its earlier changes.
   *
   * @param wiped its disk, if it is to lose its data
   * @throws HarnessError if the engine fails
   */
  async recreate(node: NodeId, changes: ContainerChanges, wiped?: NodeDisk): Promise<void> {
    const { layout, processes, containers } = this.#parts;
    const { nodesFolder, onMaskedLine } = this.#logs;
    const all = { ...this.#changes.get(node), ...changes };
    this.#changes.set(node, all);
    await processes.stop(node, 'crash', async () => {
      if (processes.isClosed) return;
      // The pages of a failed sync are settled while their files still exist.
      await processes.beforeStart?.(node);
      await wiped?.wipe();
      const log = join(nodesFolder, `${node}.log`);
      await keepLog(nodeContainer(layout, node), log, onMaskedLine);
      await containers.recreate(node, () => this.#running.project.createNode(node, all));
    });
  }

  /** As `Cluster.replaceNode`. */
  async replace(node: NodeId, disk: NodeDisk, orders: ReplacementOrders): Promise<Replacement> {
    const { clock, clients, processes } = this.#parts;
    const { observer, control } = this.#running;
    return await replaceNode({
      ...orders,
      node,
      clock,
      hindrances: processes.hindrances,
      listPeers: () =>
        this.#replicas.filter((replica) => replica !== node && observer.isListening(replica)),
      ask: async (step, peer) => {
        const [asked, replaced] = [control.get(peer), control.get(node)];
        const reply = asked && replaced && (await clients.askToReplace?.(step, asked, replaced));
        return reply ?? { isDone: false, reason: 'is missing', isDefinite: true };
      },
      renew: (variables) => this.recreate(node, { variables }, disk),
    });
  }

  /**
   * Watches where the replicas put a write.
   *
   * @throws UsageError if one changes a file that would go with its container
   */
  async checkFiles(write: () => Promise<void>): Promise<void> {
    const { layout } = this.#parts;
    const since = (await runIn(networkContainer(layout, 1), 'date +%s.%N')).trim();
    await write();
    for (const node of this.#replicas) {
      const [path] =
        (await findUncutFiles(layout, node, { ...this.#running.project.helper, since })) ?? [];
      if (path === undefined) continue;
      throw new UsageError(
        `an upgrade gives ${layout.services.get(node)} a new container, so it would lose ${path}, which changed during a write. Mount a volume at that folder, or a tmpfs if it holds no data.`,
      );
    }
  }

  get #replicas(): readonly NodeId[] {
    return listReplicas(this.#parts.definition, this.#parts.layout.nodes);
  }
}
