import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import { limitSteps, runSearch, type StepBudget } from '../../core/search/budget.ts';
import { beginSearch, type Search } from '../../core/search/search.ts';
import type { Engine, Subject } from '../../faster/engines/engine.ts';
import { askEngines } from '../../faster/engines/index.ts';
import { Memory } from '../../memory.ts';

/** The context for checking a subset of an object's operations. */
export interface RefuteContext {
  readonly model: Model;
  readonly engines: readonly Engine[];
  readonly subject: Subject;
  readonly memoryLimitBytes: number;
  /** True until the time limit of the check. */
  readonly hasTime: () => boolean;
  /** True until the time for minimizing is over, which is no later. */
  readonly canContinue: () => boolean;
}

/** Where a history stops being linearizable. */
export interface FirstViolation {
  /** The operation whose return ends the shortest non-linearizable prefix of the history. */
  readonly violatingOperation: Operation;
  /** An order (as operation ids) that explains every answer before the first wrong one. */
  readonly prefix: readonly number[];
  /**
   * Set only if the budget ran out before the first wrong answer was found. That answer arrived
   * between the return of `violatingOperation` and this time, inclusive.
   */
  readonly latestAt?: number;
}

/** A counterexample that needs more steps to check would be too hard for a person to follow. */
const MAX_STEPS = 10_000_000;

/**
 * Checks `operations` as if they were the whole history. If an engine reports a violation, the
 * search or the model's arithmetic must confirm it.
 *
 * @returns true if they have no linearization, false if they have one, null if a budget runs out
 */
export function isRefuted(
  operations: readonly Operation[],
  context: RefuteContext,
  budget?: StepBudget,
): boolean | null {
  const { model, engines, subject, hasTime } = context;
  const decision = askEngines({ ...subject, operations }, model, engines, hasTime)?.decision;
  if (decision?.verdict === 'valid') return false;
  const culprits = decision && new Set(decision.culprits);
  const few = culprits ? operations.filter(({ id }) => culprits.has(id)) : operations;
  if (decision && model.findImpossibleAnswer?.(few)) return true;
  const { status } = searchSubset(few, context, budget);
  return status === 'refuted' ? true : status === 'found' ? false : null;
}

/** Searches for a linearization of a few operations, within a small budget. */
export function searchSubset(
  operations: readonly Operation[],
  { model, memoryLimitBytes, canContinue }: RefuteContext,
  budget: StepBudget = limitSteps(MAX_STEPS, canContinue),
): Search {
  const search = beginSearch(operations, model, new Memory(memoryLimitBytes));
  return runSearch(search, budget);
}
