import { findLast, type RunRecords } from '../records/records.ts';
import type { HarnessErrorPart, Verdict } from '../records/verdict-parts/judgement.ts';

/**
 * Says whether the user's files or the machine have ended a run.
 *
 * @param isMistake whether the user's own code is to blame for the failure of the run
 */
export function summarizeHarnessError(
  { observations }: RunRecords,
  verdict: Verdict,
  isMistake: boolean,
): HarnessErrorPart {
  const end = findLast(observations, 'end');
  return {
    ...(verdict === 'error' && isMistake && { isMistake }),
    ...(end?.isShortage && end.failure !== null && { shortage: end.failure }),
  };
}
