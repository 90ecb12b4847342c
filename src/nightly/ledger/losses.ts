import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import type { Ledger, LostKnowledge } from '../records.ts';

/** Records that were lost after one night. */
interface Loss extends LostKnowledge {
  /** The name of that night's folder. */
  readonly night: string;
  /** The later nights that have tested all claims. */
  readonly nightsSince: number;
}

/**
 * The losses that may still hide an open bug. Like a bug without a scenario, each counts until
 * three nights have had the chance to find that bug again.
 */
export function listLosses({ nights }: Ledger): readonly Loss[] {
  return nights.flatMap(({ name, lost }, at) => {
    if (lost === undefined) return [];
    const nightsSince = nights
      .slice(at + 1)
      .filter(({ pending, runs, onlyClaim }) => pending !== null && runs > 0 && !onlyClaim).length;
    return nightsSince < QUIET_NIGHTS ? { ...lost, night: name, nightsSince } : [];
  });
}
