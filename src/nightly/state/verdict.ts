/** The one rule for the verdict of a night. */
import type { Verdict } from '../../run/records/results.ts';
import type { Goal, NightState } from './night-state.ts';

/**
 * A failing bug makes a night a `violation`. Otherwise the first goal that blocks a pass gives the
 * verdict, and only a night without such a goal is `valid`.
 */
export function judgeNight({ bugs, goals }: Pick<NightState, 'bugs' | 'goals'>): Verdict {
  if (bugs.some(({ isFailing }) => isFailing)) return 'violation';
  return listBlockers(goals)[0]?.blocks ?? 'valid';
}

/** The goals that block a pass and are not met, in their order. */
export function listBlockers<G extends Pick<Goal, 'blocks' | 'progress'>>(
  goals: readonly G[],
): readonly G[] {
  return goals.filter(({ blocks, progress }) => blocks !== null && progress !== 1);
}
