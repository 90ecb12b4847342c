import type { Machine } from '../base/machine.ts';
import type { Cluster } from '../contract/system.ts';

/** The load of this machine at the end of a run in real time. */
export interface MachineRecord {
  /** The longest time for which splitbrain had to wait for a processor after the faults. */
  readonly longestDelayMs: number;
  /** Processes that were running or waiting, for each core, in the last minute. */
  readonly loadPerCore: number;
  /** The sum of splitbrain's long delays in the last minutes. Missing in runs of older versions. */
  readonly lostMs?: number;
}

const MAX_DELAY_MS = 500;
const MAX_LOAD = 1;
/** The shortest deadline of a run. If less time was lost, the extended wait has made up for it. */
const MAX_LOST_MS = 10_000;
/** Any wait that ends in a finding began at most this long ago. */
const RECENT_MS = 180_000;
/** On a busy machine, the store's deadlines are multiplied by this factor. */
export const BUSY_WAITS = 3;

/** Notes when a run had to wait for a processor, so that the store is not blamed for that time. */
export class MachineWatch {
  readonly end: () => void;
  readonly #machine: Machine;
  readonly #cluster: Pick<Cluster, 'loadPerCore'>;
  readonly #delays: { readonly atMs: number; readonly delayMs: number }[] = [];
  #healedMs = Infinity;

  constructor(machine: Machine, cluster: Pick<Cluster, 'loadPerCore'>) {
    this.#machine = machine;
    this.#cluster = cluster;
    this.end = machine.watchDelays((delayMs) => {
      if (delayMs > MAX_DELAY_MS) this.#delays.push({ atMs: machine.nowMs(), delayMs });
    });
  }

  /** Call it when all faults have healed. */
  noteHealing(): void {
    this.#healedMs = this.#machine.nowMs();
  }

  read(): MachineRecord {
    const listSince = (sinceMs: number) =>
      this.#delays.flatMap(({ atMs, delayMs }) => (atMs >= sinceMs ? delayMs : []));
    const recent = listSince(this.#machine.nowMs() - RECENT_MS);
    return {
      longestDelayMs: Math.max(0, ...listSince(this.#healedMs)),
      // The nodes may have a machine of their own.
      loadPerCore: Math.max(this.#machine.measureLoad(), this.#cluster.loadPerCore ?? 0),
      lostMs: recent.reduce((sum, delayMs) => sum + delayMs, 0),
    };
  }
}

/** Whether the machine may be the reason why a store was slow. */
export function wasBusy(record: MachineRecord | undefined): boolean {
  const { longestDelayMs = 0, loadPerCore = 0 } = record ?? {};
  return longestDelayMs > MAX_DELAY_MS || loadPerCore > MAX_LOAD || wasStarved(record);
}

/** Whether the machine took so much time from a run that a correct store may miss any deadline. */
export function wasStarved(record: MachineRecord | undefined): boolean {
  return (record?.lostMs ?? 0) >= MAX_LOST_MS;
}
