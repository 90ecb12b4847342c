import { parseUpgrade } from '../../contract/upgrade.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { RunConfig } from '../plan/config.ts';

/** How far the upgrade of a run has come. */
export interface UpgradeProgress {
  readonly releases: readonly string[];
  /** How often a node was moved to another release, and how many moves the whole upgrade needs. */
  readonly moves: number;
  readonly needed: number;
}

/** Undefined if the run has no upgrade. */
export function measureUpgrade(
  { upgrade, nodes }: Pick<RunConfig, 'upgrade' | 'nodes'>,
  faults: readonly FaultRecord[],
): UpgradeProgress | undefined {
  if (upgrade === undefined) return undefined;
  const { releases } = parseUpgrade(upgrade);
  const moves = faults.flatMap((fault) => fault.releases ?? []).length;
  return { releases, moves, needed: nodes.length * (releases.length - 1) };
}
