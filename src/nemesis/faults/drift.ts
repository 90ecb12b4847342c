/** How far splitbrain lets the clocks of a store drift, unless a user's scenario sets a rate. */
import { getTraits } from '../../contract/runtime.ts';
import type { SystemTraits } from './fault-type.ts';

/** About the most that chrony slews a real clock by default. */
export const USUAL_DRIFT_PERCENT = 8;
/** Real clocks are read with a delay of some ms, which hides a smaller drift. */
export const MIN_MEASURABLE_PERCENT = 1;

/** The largest drift of random faults and classics, in percent. 0 if they change no rate. */
export function findMaxDriftPercent(system: SystemTraits | undefined): number {
  const percent = system?.maxClockDriftPercent ?? USUAL_DRIFT_PERCENT;
  const isMeasurable =
    system === undefined || getTraits(system).hasVirtualTime || percent >= MIN_MEASURABLE_PERCENT;
  return isMeasurable ? percent : 0;
}

/** The rate of a clock that runs `percent` percent fast, rounded to one part per million. */
export function toRate(percent: number): number {
  return Math.round(1e6 + 1e4 * percent) / 1e6;
}

/** By how many percent a clock with this rate is too fast or too slow. */
export function toDriftPercent(rate: number): number {
  return Math.round(1e6 * Math.abs(rate - 1)) / 1e4;
}
