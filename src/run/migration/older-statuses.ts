/** Completes the statuses of runs that have recorded only elsewhere who leads. */
import type { RunObservation, StatusRecord } from '../records/records.ts';

/**
 * Such a run does not say whether its terms are the store's own, or were counted by splitbrain.
 * With counted terms, no follower is ever behind, so only a run with such a follower gets `leads`.
 *
 * @param statuses oldest first
 */
export function recallLeaders(
  statuses: readonly StatusRecord[],
  observations: readonly RunObservation[],
): readonly StatusRecord[] {
  const changes = observations.filter((observation) => observation.type === 'leadership');
  const recalled = statuses.map((status) => {
    const last = changes.findLast(({ node, atNs }) => node === status.node && atNs <= status.atNs);
    return { ...status, leads: last?.leads ?? false };
  });
  // The polls of one look have different times, so only a node's previous poll is surely earlier.
  const termsBefore = new Map<number, number>();
  let highest = 0;
  const hasLaggard = recalled.some(({ node, leads, term = 0 }) => {
    const isBehind = !leads && term < (termsBefore.get(node) ?? 0);
    highest = Math.max(highest, term);
    termsBefore.set(node, highest);
    return isBehind;
  });
  return hasLaggard ? recalled : statuses;
}
