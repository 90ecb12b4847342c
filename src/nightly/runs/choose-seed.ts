import { UsageError } from '../../base/errors.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import { type ByKind, type FaultKind, getKind, listByKind } from '../../nemesis/faults/list.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { planPhases } from '../../run/plan/phases.ts';
import { type PlannedRun, planRun } from '../../run/plan/plan.ts';
import type { Claim } from '../claims/claim.ts';
import { toRunOptions, withOwnKinds } from '../claims/claim-runs.ts';

/** The maximum number of seeds that are compared for one run. */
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
 * Finds the seed of a series that comes closest to the wanted faults.
 *
 * @returns its position in the series
 */
export function chooseSeed(request: SeedRequest, seedAt: (position: number) => number): number {
  const wanted = listByKind(request.wanted);
  const total = wanted.reduce((sum, [, count]) => sum + count, 0);
  let best = { position: 0, score: 0 };
  for (let position = 0; position < MAX_SEEDS && best.score < total; position++) {
    const plan = tryPlan(request, seedAt(position));
    const score = wanted.reduce(
      (sum, [kind, count]) => sum + Math.min(count, plan ? countFaults(plan, kind) : 0),
      0,
    );
    if (score > best.score) best = { position, score };
  }
  return best.position;
}

/** Whether the run chooses its faults as it goes, so that the night can request specific faults. */
export function playsChains(request: SeedRequest): boolean {
  return (
    getTraits(request.system).usesContainers && tryPlan(request, 1)?.scenario.chains !== undefined
  );
}

/** How many faults of a kind a run can have. */
function countFaults({ scenario, config }: PlannedRun, kind: FaultKind): number {
  if (kind === 'upgrade-node' && config.upgrade !== undefined) return config.nodes.length;
  if (scenario.chains) return config.faults.includes(kind) ? Infinity : 0;
  const { faultsMs } = planPhases(config.durationMs);
  const steps = scenario.steps.filter(({ atMs }) => (atMs ?? 0) < faultsMs);
  return faultActions({ steps }).filter(({ fault }) => getKind(fault) === kind).length;
}

function tryPlan({ system, claim, durationMs }: SeedRequest, seed: number): PlannedRun | null {
  try {
    const options = toRunOptions(withOwnKinds(claim, system, { seed, durationMs }));
    return planRun({ seed, system, durationMs, ...options });
  } catch (error) {
    // The run itself reports this error.
    if (error instanceof UsageError) return null;
    throw error;
  }
}
