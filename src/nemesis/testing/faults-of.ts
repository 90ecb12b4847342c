import type { Fault } from '../faults/list.ts';
import type { Scenario } from '../scenario/scenario.ts';

/**
 * The faults of a scenario with fixed times. A fault that waits for a moment gets its latest
 * possible time.
 */
export function faultsOf({ steps }: Scenario): readonly Fault[] {
  return steps
    .map(({ atMs, limitMs = 0, action }) => {
      if (action?.type !== 'fault' || atMs === undefined || action.forMs === undefined) {
        throw new Error('a step has no fault, or no fixed time');
      }
      return { ...action.fault, id: action.id, atMs: atMs + limitMs, forMs: action.forMs };
    })
    .sort((a, b) => a.atMs - b.atMs);
}
