/**
 * Counts the quiet nights, which could have shown a bug but did not. They close a doubt, or a bug
 * whose fix no scenario can verify.
 */
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { type Claim, findSuccessors } from '../claims/claim.ts';
import type { Bug, FailedRun, Ledger, NightEntry, NightRecord, Reproducer } from '../records.ts';
import { countExposure, gatherRuns } from './evidence.ts';
import { listNeeds, type Need, nameNeed } from './exposure.ts';
import { isScenario } from './reproducers.ts';

/** The progress towards closing a bug, in the nights since it was last seen. */
export interface QuietWait {
  readonly quietNights: number;
  /** The random runs of those nights that could have shown it. */
  readonly passed: number;
  /**
   * The faults that the last of the nights still needs to count as quiet; null if it needs no
   * further run.
   */
  readonly lacking: Need | null;
}

/** For each need of a bug: how many of a night's runs of its claims met the need and passed. */
export function countPassesByNeed(
  bug: Bug,
  { version, counts }: Pick<NightRecord, 'version' | 'counts'>,
): Readonly<Record<string, number>> {
  if (bug.doubt && bug.reproducers.some((reproducer) => owesPass(bug, reproducer, counts)))
    return {};
  const tonight = gatherRuns({ ...bug, samples: [] }, { [version]: counts });
  const claims = tonight.reproducers.filter((reproducer) => !isScenario(reproducer));
  const countPasses = (need: Need) =>
    claims.reduce((sum, claim) => sum + countExposure(tonight, claim, [version], [need]).runs, 0);
  const passes = listQuietNeeds(bug, bug.failedRuns ?? []).map(
    (need) => [nameNeed(need), countPasses(need)] as const,
  );
  return Object.fromEntries(passes.filter(([, runs]) => runs > 0));
}

/**
 * If a doubt's scenario has reproduced the doubt, each quiet night needs a pass of that scenario.
 */
export function owesPass(doubt: Bug, scenario: Reproducer, counts: NightRecord['counts']): boolean {
  return (
    isScenario(scenario) &&
    doubt.samples.some(({ reproducer, failed }) => reproducer === scenario.id && failed > 0) &&
    !counts.some(({ reproducer, passed }) => reproducer === scenario.id && passed > 0)
  );
}

/** Any fault before a failure without a scenario may have caused it, so each kind is a need. */
function listQuietNeeds(bug: Bug, runs: readonly FailedRun[]): readonly Need[] {
  const kinds = new Set(runs.flatMap(({ faults }) => faults));
  return [...listNeeds(bug), ...[...kinds].map((kind) => [kind])];
}

/**
 * Each need of a bug must have its quiet nights, so the one with the fewest decides.
 *
 * @param unexplained the failures that the bug's scenarios cannot explain
 */
export function measureWait(
  bug: Bug,
  nights: readonly NightEntry[],
  unexplained: readonly FailedRun[] = [],
): QuietWait {
  const needs = listQuietNeeds(bug, unexplained).map((need) => {
    const passes = nights.map(({ quiet }) => quiet?.[bug.id]?.[nameNeed(need)] ?? 0);
    const quietNights = Math.min(QUIET_NIGHTS, passes.filter((runs) => runs > 0).length);
    const passed = passes.reduce((sum, runs) => sum + runs, 0);
    return { need, quietNights, passed, isLacking: passes.at(-1) === 0 };
  });
  const lacking = needs.filter((need) => need.isLacking && need.quietNights < QUIET_NIGHTS);
  return {
    quietNights: Math.min(...needs.map(({ quietNights }) => quietNights)),
    passed: Math.min(...needs.map(({ passed }) => passed)),
    lacking: lacking.length === 0 ? null : lacking.flatMap(({ need }) => need),
  };
}

/** A doubt needs no change of the code, so all nights after its last sighting count. */
export function measureDoubt(doubt: Bug, nights: readonly NightEntry[]): QuietWait {
  const last = nights.findLastIndex(({ name }) => name === doubt.examples[0]?.night);
  return measureWait(doubt, nights.slice(last + 1));
}

export function isQuiet(wait: QuietWait | null): boolean {
  return wait?.quietNights === QUIET_NIGHTS;
}

/**
 * The doubts that the runs of these claims can settle. A claim may have been renamed or edited
 * since.
 */
export function selectDoubts(doubts: Ledger['doubts'], claims: readonly Claim[]): readonly Bug[] {
  const own = claims.filter(({ hasPlantedBug }) => !hasPlantedBug);
  return doubts.filter(({ reproducers }) =>
    reproducers.some(
      ({ claim, conditions }) =>
        own.some(({ name }) => name === claim) || findSuccessors(own, claim, conditions).length > 0,
    ),
  );
}
