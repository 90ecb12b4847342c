/** Adds `leads` to the statuses of older runs, which recorded leadership only in observations. */
import type { RunObservation, StatusRecord } from '../records/records.ts';

/**
 * An older run does not say whether its terms are the store's own or were counted by splitbrain.
 * With counted terms no follower is ever behind, so only a run with a lagging follower gets
 * `leads`.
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
  // Nodes in one polling round have different times, so only a node's previous poll is surely
  // earlier.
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
