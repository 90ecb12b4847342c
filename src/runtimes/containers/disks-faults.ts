import { SIGKILL_EXIT_CODE } from '../../base/exits/judge-exit.ts';
import type { NodeId } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import type { Disks } from './disks.ts';
import type { Listener } from './listener.ts';
import type { NodeProcesses } from './node-processes.ts';

/**
 * Ties what the disks lose to the lives of the nodes.
 *
 * The pages of a failed sync stay lost only if the process that got the error goes on until a fault
 * kills it. Its successor never finds them in the cache. So no store is blamed for trusting what it
 * reads at its start.
 */
export class DiskFaults {
  readonly #disks: Disks;
  readonly #listeners: ReadonlyMap<NodeId, Listener>;
  readonly #processes: NodeProcesses;

  constructor(disks: Disks, listeners: ReadonlyMap<NodeId, Listener>, processes: NodeProcesses) {
    this.#disks = disks;
    this.#listeners = listeners;
    this.#processes = processes;
    for (const listener of listeners.values()) listener.dropPages = (file) => disks.dropPages(file);
    processes.beforeStart = async (node) => {
      if (await this.#settleFailedSync(node)) await disks.forgetDropped(node);
    };
  }

  /**
   * As `Disks.cutPower`. All processes of the node are gone first, so none can see its disk fail.
   */
  async cutPower(node: NodeId, tearSeed?: number): Promise<readonly TornFile[]> {
    let torn: readonly TornFile[] = [];
    await this.#processes.stop(node, 'power cut', async () => {
      await this.#settleFailedSync(node);
      torn = await this.#disks.cutPower(node, tearSeed);
    });
    return torn;
  }

  /** Returns whether pages stay lost. The node must be down. */
  async #settleFailedSync(node: NodeId): Promise<boolean> {
    const listener = this.#listeners.get(node);
    // Its last reports may still be on their way.
    await listener?.update();
    if (!listener?.hasFailedSync) return false;
    const isLost =
      listener.isAnswerable && this.#processes.lastExitCode(node) === SIGKILL_EXIT_CODE;
    if (!isLost) await this.#disks.restoreDropped(node);
    return isLost;
  }
}
