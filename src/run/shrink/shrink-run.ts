import { join } from 'node:path';
import { withWorkFolder } from '../../base/work-folder.ts';
import type { StoreChoice } from '../../contract/store-choice.ts';
import { readScenario } from '../../nemesis/scenario/read-scenario.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { PlannedRun } from '../plan/plan.ts';
import { RUN_FILES } from '../records/folder.ts';
import type { VerdictFile } from '../records/results.ts';
import { executeRun, type RunRequest } from '../run.ts';
import { simulate } from '../simulate/simulate.ts';
import { canReplace, planReduced, stopsOnViolation } from './reductions.ts';
import { shrink } from './shrink.ts';
import { formatShrunkCommand, type ShrunkOutcome, saveShrunk } from './shrunk-folder.ts';

/** A finished run in the simulator, to shrink. */
export interface ShrinkRunRequest extends Pick<RunRequest, 'startedAt'> {
  readonly folder: string;
  readonly plan: PlannedRun;
  readonly verdict: VerdictFile;
  readonly store: StoreChoice;
  readonly stop: StopSignal;
}

/**
 * Looks in memory for the simplest run that fails like the run in a folder, and then repeats that
 * simplest run with its own records.
 *
 * @returns null if nothing simpler was found in time
 */
export async function shrinkRun(request: ShrinkRunRequest): Promise<ShrunkOutcome | null> {
  const { folder, store, startedAt, stop } = request;
  // The rounds of a classic are known only once they are played.
  const plan = request.plan.scenario.chains
    ? { ...request.plan, scenario: readScenario(join(folder, RUN_FILES.scenario)).scenario }
    : request.plan;
  // Shrinking compares symptoms, which a stored verdict may lack.
  const verdict = request.verdict.symptom ? request.verdict : await simulate(plan, stop);
  const best = await shrink({ plan, verdict, stop, simulate });
  if (best === null) return null;
  const { scenario, isMinimal } = best;
  const command = formatShrunkCommand(folder, store, stopsOnViolation(plan));
  return await withWorkFolder(join(folder, 'shrinking'), async (results) => {
    const orders = {
      results,
      command,
      store,
      startedAt,
      onProgress: () => {},
      stop: { stopped: false },
    };
    const outcome = await executeRun({ ...planReduced(scenario, plan), ...orders });
    // Trial runs end early, so more faults may follow, and later events may excuse a broken rule.
    if (!canReplace(outcome.verdict, verdict)) return null;
    const faults = {
      before: faultActions(plan.scenario).length,
      left: faultActions(scenario).length,
    };
    return saveShrunk(folder, outcome, scenario, { faults, isMinimal });
  });
}
