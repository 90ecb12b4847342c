/** The result of the `list` function of a kind of goal. */
import type { Goal } from '../state/night-state.ts';

/** A goal without the fields that its row in `kinds.ts` adds. */
export interface GoalDraft extends Pick<Goal, 'subject' | 'progress'> {
  /** Set if this goal blocks no pass, although others of its kind do. */
  readonly isOptional?: boolean;
  /** Missing if no run can meet the goal. */
  readonly nextJob?: Goal['nextJob'];
}

/**
 * The progress of a goal that is known not to be met, so the result is never 1. A complete count
 * gives 0, because something else must be missing and the count is meaningless.
 */
export function measureUnmet(count: number, needed: number): number {
  return count < needed ? count / needed : 0;
}
