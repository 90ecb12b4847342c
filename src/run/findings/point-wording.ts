import { plural } from '../../../checker/plural.ts';
import type { PointCounts } from '../../contract/crash-points.ts';

const MAX_NAMED = 5;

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
