import { isVolatile } from '../../base/roles.ts';
import {
  addPointCounts,
  countSyncs,
  type PointCounts,
  type SyncCounts,
} from '../../contract/crash-points.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { CrashPointsPart, FaultsPart, PhaseRecord } from '../records/verdict-parts/faults.ts';

/** Counts the calls that the nodes made to their disks, if the run has watched them. */
export function summarizeCrashPoints(
  records: RunRecords,
  { phases, faults }: FaultsPart,
): CrashPointsPart {
  const fewSyncs = findFewSyncs(records, phases);
  const crashPoints = countPoints(records, faults);
  return {
    ...(fewSyncs && { fewSyncs }),
    ...(crashPoints && { crashPoints }),
  };
}

/** Each client waits for its answer, so one sync can cover at most one write per client. */
function findFewSyncs(
  { run: { config }, observations }: RunRecords,
  phases: readonly PhaseRecord[],
): SyncCounts | undefined {
  const calls = findLast(observations, 'crash points')?.calls;
  if (calls === undefined || isVolatile(config.system, config.nodes)) return undefined;
  const counts = {
    writes: phases.reduce((sum, { okWrites }) => sum + okWrites, 0),
    syncs: countSyncs(calls),
  };
  return counts.writes > counts.syncs * config.concurrency ? counts : undefined;
}

function countPoints(
  { observations }: RunRecords,
  faults: FaultsPart['faults'],
): PointCounts | undefined {
  const seen = findLast(observations, 'crash points')?.calls;
  const struck = faults.flatMap(({ strikes = [] }) => strikes);
  return (
    seen &&
    addPointCounts([
      ...seen.map(([point, calls]) => ({ [point]: { calls, strikes: 0 } })),
      ...struck.map(({ point }) => ({ [point]: { calls: 0, strikes: 1 } })),
    ])
  );
}
