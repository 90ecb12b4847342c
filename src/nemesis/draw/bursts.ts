import type { Random } from '../../base/random.ts';
import { getFaultType } from '../faults/list.ts';
import { type ClientsAction, findEndMs, type Step } from '../scenario/scenario.ts';

/** Operations per second. Few clients reach it, so each works without a pause. */
const BURST_RATE = 1000;
const BURST_PERCENT = 10;

/**
 * Lets clients work as fast as they can during some outages, so that more is under way when the store
 * reacts. A node that is away for a number of writes always gets a burst.
 *
 * @param steps in the order of their times
 * @param usual what clients do otherwise
 * @param canOnlyWrite whether the workload goes on if its clients never read
 */
export function addBursts(
  random: Random,
  steps: readonly Step[],
  usual: ClientsAction,
  canOnlyWrite: boolean,
): readonly Step[] {
  const bursts = steps.flatMap((step): readonly Step[] => {
    const { atMs, action } = step;
    if (action?.type !== 'fault' || getFaultType(action.fault).drawing.schedule !== 'outages')
      return [];
    const needsWrites = typeof action.until === 'object';
    if (!needsWrites && !(action.until && random.chance(BURST_PERCENT))) return [];
    const mix = needsWrites && canOnlyWrite && { readers: 0, writers: 100 };
    return [
      { atMs, action: { ...usual, ...mix, rate: BURST_RATE } },
      { atMs: findEndMs(step), action: usual },
    ];
  });
  return [...steps, ...bursts].sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
}
