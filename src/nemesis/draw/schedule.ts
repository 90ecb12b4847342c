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
  for (;;) {
    const group = draw();
    const all = [...groups, group];
    if (Math.max(averageMs(all, timing), leastMs(all, timing)) > faultPhaseMs) return;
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
