import type { Machine } from '../base/machine.ts';
import type { Cluster } from '../contract/system.ts';

/** The load of this machine during a run in containers. */
export interface MachineRecord {
  /** The longest time for which splitbrain itself had to wait for a processor. */
  readonly longestDelayMs: number;
  /** Processes that were running or waiting, for each core, in the last minute. */
  readonly loadPerCore: number;
}

const MAX_DELAY_MS = 500;
export const MAX_LOAD = 1;

/** Watches the machine from now on. */
export function watchMachine(
  machine: Machine,
  cluster: Pick<Cluster, 'loadPerCore'>,
): () => MachineRecord {
  const endWatch = machine.watchDelays();
  return () => ({ longestDelayMs: endWatch(), loadPerCore: measureLoad(machine, cluster) });
}

/** The load of the clients' machine or of the nodes', whichever is higher. */
export function measureLoad(machine: Machine, cluster: Pick<Cluster, 'loadPerCore'>): number {
  return Math.max(machine.measureLoad(), cluster.loadPerCore ?? 0);
}

/** Whether a store that was slow cannot blame the machine. */
export function wasIdleEnough({ longestDelayMs, loadPerCore }: MachineRecord): boolean {
  return longestDelayMs <= MAX_DELAY_MS && loadPerCore <= MAX_LOAD;
}
