import { UsageError } from '../../base/errors.ts';
import type { System } from '../../contract/system.ts';
import { type ByKind, type FaultKind, getKind } from '../../nemesis/faults/list.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { Claim } from '../claims/claim.ts';
import { toRunOptions, withOwnKinds } from '../claims/read-claims.ts';

/** So many seeds are compared for one run. */
const MAX_SEEDS = 24;

/** A usual run of a claim that has no seed yet. */
export interface SeedRequest {
  readonly system: System;
  readonly claim: Claim;
  readonly durationMs: number;
  /** How many faults of each kind it should have. A fraction asks for one, with less weight. */
  readonly wanted: ByKind<number>;
}

/**
 * Finds the first seed of a series that draws the wanted faults, or else the one that comes closest.
 * The seed still decides the whole run, so its command repeats it, and it has other kinds as well.
 *
 * @returns its position in the series
 */
export function chooseSeed(request: SeedRequest, seedAt: (position: number) => number): number {
  const wanted = Object.entries(request.wanted);
  const total = wanted.reduce((sum, [, count]) => sum + count, 0);
  let best = { position: 0, score: 0 };
  for (let position = 0; position < MAX_SEEDS && best.score < total; position++) {
    const kinds = listPlannedFaults(request, seedAt(position));
    const score = wanted.reduce(
      (sum, [kind, count]) => sum + Math.min(count, kinds.filter((one) => one === kind).length),
      0,
    );
    if (score > best.score) best = { position, score };
  }
  return best.position;
}

/** The kind of each fault that a run has time for, even if its store is slow to recover. */
function listPlannedFaults(
  { system, claim, durationMs }: Omit<SeedRequest, 'wanted'>,
  seed: number,
): readonly FaultKind[] {
  try {
    const options = toRunOptions(withOwnKinds(claim, system, { seed, durationMs }));
    const { scenario, config } = planRun({ seed, system, durationMs, ...options });
    const { faultsMs } = planPhases(durationMs);
    const steps = scenario.steps.filter(({ atMs }) => (atMs ?? 0) < faultsMs);
    const moves = config.upgrade === undefined ? [] : config.nodes.map(() => 'upgrade-node');
    return [...faultActions({ ...scenario, steps }).map(({ fault }) => getKind(fault)), ...moves];
  } catch (error) {
    // The run itself reports that.
    if (error instanceof UsageError) return [];
    throw error;
  }
}
