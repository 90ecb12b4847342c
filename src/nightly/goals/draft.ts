/** What the function of a kind of goal returns. */
import type { Goal } from '../state/night-state.ts';

/** A goal before its row in the table has added the rest. */
export interface GoalDraft extends Pick<Goal, 'subject' | 'progress'> {
  /** Set if this goal blocks no pass, although others of its kind do. */
  readonly isOptional?: boolean;
  /** Missing if no run can meet the goal. */
  readonly nextJob?: Goal['nextJob'];
}

/**
 * The progress of a goal that is known not to be met, so it is never 1. If its count is complete,
 * something else is missing, and the count says nothing.
 */
export function measureUnmet(count: number, needed: number): number {
  return count < needed ? count / needed : 0;
}
