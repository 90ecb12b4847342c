import type { Situation, Situations } from '../../contract/situations.ts';

/** What a power cut would find on a disk now. */
export interface DiskState {
  readonly hasUnsynced: boolean;
  /** Since the last power cut. */
  readonly hasFailedSync: boolean;
}

/** Notes the situations that only a cluster's own network and disks can see. */
export class Probes {
  readonly situations: Situations = {};

  /** @param hasDisks whether the disks are simulated */
  constructor(hasDisks: boolean) {
    if (hasDisks) this.notePowerCut({ hasUnsynced: false, hasFailedSync: false }, false);
  }

  note(situation: Situation, isReached: boolean): void {
    this.situations[situation] ||= isReached;
  }

  notePowerCut({ hasUnsynced, hasFailedSync }: DiskState, isStarting: boolean): void {
    this.note('unsynced-power-cut', hasUnsynced);
    this.note('recovery-power-cut', isStarting);
    this.note('failed-sync-power-cut', hasFailedSync);
  }
}
