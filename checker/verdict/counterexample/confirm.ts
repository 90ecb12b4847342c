import type { Operation } from '../../core/history/operation.ts';
import { askEngines } from '../../faster/engines/index.ts';
import { ContradictionError } from '../strategies/strategy.ts';
import type { Culprits } from './minimize.ts';
import { type RefuteContext, searchSubset } from './refute.ts';
import { hasNoOrder, MAX_FOR_ALL_ORDERS } from './try-all-orders.ts';

/** The operations of a counterexample, after a second check confirmed that they are a violation. */
export interface ConfirmedCulprits extends Culprits {
  /** What confirmed the violation: `brute force`, `search`, `numbers`, or the name of an engine. */
  readonly refutedBy: string;
}

/**
 * Checks again that the minimized operations have no linearization: a few by brute force, more by
 * another method than the one that found the violation, if possible.
 *
 * @param among the operations before minimizing. They are returned instead if time runs out.
 * @param foundBy the method that found the violation: `search` or the name of an engine
 * @throws ContradictionError if the minimized operations are linearizable
 */
export function confirm(
  among: readonly Operation[],
  smallest: Culprits,
  foundBy: string,
  context: RefuteContext,
): ConfirmedCulprits {
  const { operations, minimal } = smallest;
  const by = (refutedBy: string) => ({ operations, minimal, refutedBy });
  if (operations.length <= MAX_FOR_ALL_ORDERS) {
    if (hasNoOrder(operations, context.model, context.hasTime)) return by('brute force');
    if (context.hasTime()) throw contradictionError(operations, 'brute force');
  }
  if (foundBy !== 'search' && context.model.findImpossibleAnswer?.(operations))
    return by('numbers');
  // If time ran out before anything was removed, rely on the search that found the violation.
  if (operations.length === among.length && !context.canContinue()) return by('search');
  const decided = askEngines(
    { ...context.subject, operations },
    context.model,
    context.engines,
    context.hasTime,
  );
  if (decided?.decision.verdict === 'valid') throw contradictionError(operations, decided.engine);
  if (decided !== null && foundBy === 'search') return by(decided.engine);
  const { status } = searchSubset(operations, context);
  if (status === 'found') throw contradictionError(operations, 'search');
  if (status === 'refuted') return by('search');
  return { operations: among, minimal: false, refutedBy: 'search' };
}

function contradictionError(operations: readonly Operation[], by: string): Error {
  const ids = operations.map(({ id }) => id).join(', ');
  return new ContradictionError(`operations ${ids} were refuted, but not by ${by}`);
}
