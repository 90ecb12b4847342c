import type { Random } from '../../base/random.ts';
import type { FaultGroup } from './fault-group.ts';
import { averageMs, layOut, leastMs, type Placed, type Timing } from './timing.ts';

/** The time for a schedule. */
export interface Phase {
  readonly faultPhaseMs: number;
  readonly timing: Timing;
}

/** Adds groups until one more of average length would not fit. */
export function fill(
  groups: FaultGroup[],
  { faultPhaseMs, timing }: Phase,
  draw: () => FaultGroup,
): void {
  let [average, least] = [averageMs(groups, timing), leastMs(groups, timing)];
  for (;;) {
    const group = draw();
    average += averageMs([group], timing) - timing.leadInMs;
    least += leastMs([group], timing) - timing.leadInMs;
    if (Math.max(average, least) > faultPhaseMs) return;
    groups.push(group);
  }
}

/** Places the groups one after the other at random times. */
export function place(
  random: Random,
  groups: readonly FaultGroup[],
  { faultPhaseMs, timing }: Phase,
): readonly Placed<FaultGroup>[] {
  return layOut(groups, faultPhaseMs, timing, (mostMs) => random.int(mostMs + 1));
}
