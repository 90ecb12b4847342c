import { plural } from '../../../checker/plural.ts';
import type { PointCounts } from '../../contract/crash-points.ts';

/** How many crash points were seen and hit, as a phrase. */
export function describePoints(counts: PointCounts): string {
  const points = Object.keys(counts);
  if (points.length === 0) {
    return 'none seen: no node synced, renamed or removed a file in its data. Writes with O_DSYNC or io_uring have no such call';
  }
  return `${Object.values(counts).filter(({ strikes }) => strikes > 0).length} of ${plural(points.length, 'crash point')} hit`;
}
