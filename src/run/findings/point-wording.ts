import { plural } from '../../../checker/plural.ts';
import { formatSeconds } from '../../base/time.ts';
import type { PointCounts } from '../../contract/crash-points.ts';
import type { VerdictFile } from '../records/results.ts';
import { findFirstViolationNs } from './check-summary.ts';

const MAX_NAMED = 5;

/**
 * The last strike of an ambush before a run went wrong, and the step of a scenario that asks for it.
 * Null if the run has no violation, or none came before it.
 */
export function describeLastStrike({
  verdict,
  faults,
  check,
  invariants,
}: VerdictFile): string | null {
  if (verdict !== 'violation') return null;
  const times = [findFirstViolationNs(check), invariants?.findings[0]?.atNs];
  const failedNs = Math.min(...times.map((atNs) => atNs ?? Infinity));
  const strike = faults
    .flatMap(({ strikes = [] }) => strikes)
    .filter(({ startNs }) => startNs < failedNs)
    .sort((a, b) => a.startNs - b.startNs)
    .at(-1);
  if (strike === undefined) return null;
  const { point, how, hold, startNs } = strike;
  const when =
    failedNs === Infinity
      ? `at ${formatSeconds(startNs, 1)}`
      : `${formatSeconds(failedNs - startNs, 1)} earlier`;
  const step = `ambush: { target: all, point: '${point.replaceAll("'", "''")}', how: ${how}, hold: ${hold} }`;
  return `${when}, the last ambush ${strike.what}. To ask for that point in a scenario, write ${step}`;
}

/** How many crash points were seen and hit, as a phrase. */
export function describePoints(counts: PointCounts): string {
  const points = Object.keys(counts);
  if (points.length === 0) {
    return 'none seen: no node synced, renamed or removed a file in its data. Writes with O_DSYNC or io_uring have no such call';
  }
  return `${points.length - listUnstruck(counts).length} of ${plural(points.length, 'crash point')} hit`;
}

/** The points at which no ambush has struck, as a phrase. Null if there are none. */
export function describeUnstruck(counts: PointCounts): string | null {
  const points = listUnstruck(counts);
  const more = points.length > MAX_NAMED ? ` and ${points.length - MAX_NAMED} more` : '';
  return points.length === 0 ? null : `${points.slice(0, MAX_NAMED).join(', ')}${more}`;
}

/** The most common ones first. */
function listUnstruck(counts: PointCounts): readonly string[] {
  return Object.entries(counts)
    .filter(([, { strikes }]) => strikes === 0)
    .sort(([, a], [, b]) => b.calls - a.calls)
    .map(([point]) => point);
}
