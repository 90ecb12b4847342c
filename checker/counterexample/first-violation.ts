import type { Operation } from '../history/operation.ts';
import { compareRecorded } from '../history/sub-operations.ts';
import { Memory } from '../memory.ts';
import { beginSearch } from '../search/begin-search.ts';
import { takePrefix } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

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

/**
 * Finds the first wrong answer, by bisecting over prefixes of the history. One search is not
 * enough, because the search looks ahead: a wrong 9th answer can make it get stuck at the 5th.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @param found where the search got stuck. If null, the violation is assumed to be near the end.
 * @returns the violation, or an interval that contains it if the budget runs out
 */
export function findFirstViolation(
  operations: readonly Operation[],
  found: FirstViolation | null,
  context: RefuteContext,
  budget: StepBudget,
): FirstViolation {
  const returned = operations
    .filter(({ returnAt }) => returnAt !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.returnAt - b.returnAt || compareRecorded(a, b));
  let prefix = found?.prefix ?? [];
  // Binary search over the number of answers. The history is linearizable up to answer number
  // `valid`, but not up to answer number `invalid`.
  let valid = found === null ? 0 : returned.indexOf(found.violatingOperation);
  let invalid = returned.length;
  let stride = found === null ? 1 : Number.POSITIVE_INFINITY;
  while (invalid - valid > 1) {
    const middle = Math.max((valid + invalid) >>> 1, invalid - stride);
    stride *= 2;
    const order = linearizePrefix(operations, returned.slice(0, middle), context, budget);
    if (order === null) break;
    if (order === 'none') invalid = middle;
    else [valid, prefix] = [middle, order];
  }
  const violatingOperation = returned[valid] as Operation;
  if (invalid - valid <= 1) return { violatingOperation, prefix };
  return { violatingOperation, prefix, latestAt: (returned[invalid - 1] as Operation).returnAt };
}

/**
 * Finds a linearization for a prefix of the history.
 *
 * @param returned the operations that complete within the prefix, sorted by return time
 * @returns the order; 'none' if there is no order; null if the budget runs out
 */
function linearizePrefix(
  operations: readonly Operation[],
  returned: readonly Operation[],
  { model, memoryLimitBytes }: RefuteContext,
  budget: StepBudget,
): readonly number[] | 'none' | null {
  if (!budget.take(returned.length)) return null;
  const hasReturned = new Set(returned);
  const until = returned.at(-1)?.returnAt ?? 0;
  const history = takePrefix(operations, until, model, (one) => hasReturned.has(one));
  const search = beginSearch(history, model, new Memory(memoryLimitBytes), { hardAfter: 1 });
  const { status } = budget.run(search);
  return status === 'found' ? search.order : status === 'refuted' ? 'none' : null;
}
