/** Generates flaws that show only if several things happen close together. */
import type { Random } from '../../src/base/random.ts';
import { ACTIVITIES, BLOWS, type Happening, type What } from './happenings.ts';

/** An activity of a node, and what must follow it. */
export interface Flaw {
  readonly first: What;
  readonly later: readonly Coincidence[];
}

interface Coincidence {
  readonly what: What;
  /** At the node of the first activity, or at another one. */
  readonly isAtSameNode: boolean;
  /** It begins during the happening before it, or at most so long after that. */
  readonly withinMs: number;
}

/**
 * The second thing is a race. A third one only has to come before the store repairs what that race
 * has done.
 */
const WINDOWS_MS = [
  [30, 100, 300, 1000],
  [1000, 3000, 10_000],
];

/** @param size how many things must come together: 2 or 3 */
export function generateFlaw(random: Random, size: number): Flaw {
  return {
    first: random.pick(ACTIVITIES),
    later: WINDOWS_MS.slice(0, size - 1).map((windows) => ({
      what: random.pick(BLOWS),
      isAtSameNode: random.chance(67),
      withinMs: random.pick(windows),
    })),
  };
}

/** @param all those of one cluster, in the order in which they began */
export function isReached({ first, later }: Flaw, all: readonly Happening[]): boolean {
  const goesOn = (at: number, node: number, [next, ...rest]: readonly Coincidence[]): boolean => {
    if (next === undefined) return true;
    const { fromMs, toMs } = all[at] as Happening;
    for (let i = at + 1; (all[i]?.fromMs ?? Infinity) <= toMs + next.withinMs; i++) {
      const happening = all[i] as Happening;
      const fits =
        happening.what === next.what &&
        (happening.node === node) === next.isAtSameNode &&
        happening.fromMs > fromMs;
      if (fits && goesOn(i, node, rest)) return true;
    }
    return false;
  };
  return all.some(({ what, node }, at) => what === first && goesOn(at, node, later));
}
