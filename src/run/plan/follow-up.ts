import type { RunObservation } from '../records/records.ts';
import { findLast } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';
import type { PlannedRun } from './plan.ts';

/**
 * Plans the run that replaces a finished run whose only finding is that it lacked the faults that
 * its system had held back. Null otherwise: a run with any other finding keeps its verdict.
 */
export function planFollowUp(
  { planForActivity }: Pick<PlannedRun, 'planForActivity'>,
  { findings = [] }: VerdictFile,
  observations: readonly RunObservation[],
): PlannedRun | null {
  const late = findLast(observations, 'late activity');
  const isOnlyGap = findings.length === 1 && findings[0]?.kind === 'untested activity';
  return late && isOnlyGap && planForActivity ? planForActivity(late.activity) : null;
}
