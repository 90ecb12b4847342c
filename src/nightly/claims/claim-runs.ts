import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../base/errors.ts';
import { CLAIM_ROLES, pickByRole } from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Settings, System } from '../../contract/system.ts';
import type { TourOrders } from '../../contract/tried.ts';
import { listReleaseSettings } from '../../contract/upgrade.ts';
import { listClassics } from '../../nemesis/classics/library.ts';
import { possibleFaults } from '../../nemesis/needs.ts';
import { chooseDurationMs, findTrueElectionMs } from '../../run/plan/duration.ts';
import { withScenario } from '../../run/plan/options.ts';
import { MIN_DURATION_MS, planPhases } from '../../run/plan/phases.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import type { Claim } from './claim.ts';

/**
 * Makes sure that each claim's faults fit into its runs.
 *
 * @param isChosen whether the user chose this length. Otherwise runs are made longer where they
 *   must be
 * @throws UsageError if the user's length is too short
 */
export function fitClaims(
  claims: readonly Claim[],
  system: System,
  { durationMs, isChosen }: { readonly durationMs: number; readonly isChosen: boolean },
): readonly Claim[] {
  planPhases(durationMs);
  return claims.map((claim) => {
    if (isSelfTest(claim, system)) return { ...claim, durationMs: MIN_DURATION_MS };
    // Some runs of each night use normal speed.
    const options = { seed: 1, system: { ...system, speed: 1 }, ...toRunOptions(claim) };
    if (!isChosen && claim.scenario === undefined) {
      const neededMs = chooseDurationMs(durationMs, findTrueElectionMs(system), claim.faults);
      return { ...claim, durationMs: neededMs };
    }
    try {
      planRun({ ...options, durationMs });
      return claim;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (isChosen) throw new UsageError(`the claim '${claim.name}': ${error.message}`);
      return { ...claim, durationMs: planRun(options).config.durationMs };
    }
  });
}

/**
 * The planted bug is in the clients, so outside the simulator it gets the shortest possible run,
 * without faults.
 */
function isSelfTest({ hasPlantedBug = false }: Claim, system: System): boolean {
  return hasPlantedBug && !getTraits(system).hasVirtualTime;
}

/**
 * The claim for one run. If the claim was restored from a time when the store listed other kinds of
 * fault, the seed draws from those kinds, so that removing a kind is not mistaken for a fix.
 */
export function withOwnKinds(
  claim: Claim,
  system: System,
  { seed, durationMs }: { readonly seed: number; readonly durationMs: number },
): Claim {
  if (isSelfTest(claim, system)) return { ...claim, faults: [] };
  const { faults, scenario, drawnFrom } = claim;
  const isCurrent = isDeepStrictEqual(drawnFrom, system.faultList?.kinds.toSorted());
  if (faults !== undefined || scenario !== undefined || isCurrent) return claim;
  const faultList = drawnFrom && {
    kinds: possibleFaults(system).filter((kind) => drawnFrom.includes(kind)),
    error: (_: number, message: string) => new UsageError(message),
  };
  const { config } = planRun({ seed, durationMs, system: { ...system, faultList } });
  return { ...claim, faults: config.faults };
}

/** The settings of each release in the upgrades of these claims, and of their scenarios. */
export function listReleases(claims: readonly Claim[], system: System): readonly Settings[] {
  if (!system.canUpgrade) return [];
  return claims.flatMap((claim) => {
    const { upgrade, settings = {} } = withScenario({ seed: 1, system, ...toRunOptions(claim) });
    if (upgrade === undefined) return [];
    return listReleaseSettings({ settings, upgrade }).map((release) =>
      system.chooseSettings(release),
    );
  });
}

/** What a claim decides about each of its runs. */
export function toRunOptions(claim: Claim): Omit<RunOptions, 'seed' | 'system' | 'durationMs'> {
  const { settings, faults, scenario, expect, guarantee } = claim;
  return {
    settings,
    ...pickByRole(claim, ...CLAIM_ROLES),
    ...(faults !== undefined && { faults }),
    ...(scenario !== undefined && { scenario }),
    // One expected violation is enough. A guarantee is checked only at the end.
    ...(expect === 'violation' && guarantee === undefined && { stopOnViolation: true }),
  };
}

/**
 * Like `toRunOptions`, for a run of the tour. The numbers of clients and keys suit all classics,
 * unless the run plays only one.
 */
export function toTourOptions(
  claim: Claim,
  { classics }: TourOrders,
): ReturnType<typeof toRunOptions> {
  const [only, ...others] = listClassics().filter(({ name }) => classics.includes(name));
  const { concurrency = 24, keys = 5 } = (others.length === 0 && only?.run) || {};
  return { concurrency, keys, ...toRunOptions(claim) };
}
