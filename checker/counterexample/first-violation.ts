import type { Operation } from '../history/operation.ts';
import { compareRecorded } from '../history/sub-operations.ts';
import { Memory } from '../memory.ts';
import { beginSearch } from '../search/begin-search.ts';
import { historyUntil } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

/** Where a history stops being linearizable. */
export interface FirstViolation {
  /**
   * The first operation, by time of return, until whose return the history has no linearization.
   */
  readonly violatingOperation: Operation;
  /** Ids of the operations in a linearization of what had returned before. */
  readonly prefix: readonly number[];
  /**
   * Set if the budget ran out. Then `violatingOperation` may be too early: the first violation is
   * between its return and this moment.
   */
  readonly latestAt?: number;
}

/**
 * Finds the first violation by binary search. This is needed because a search that looks ahead may
 * stop before it.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @param found where the search stopped; null if only the end is known, and the violation is probably near it
 * @returns as much as is known when the budget runs out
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
  // The first `valid` returns have an order, the first `invalid` returns have none.
  let valid = found === null ? 0 : returned.indexOf(found.violatingOperation);
  let invalid = returned.length;
  let stride = found === null ? 1 : Number.POSITIVE_INFINITY;
  while (invalid - valid > 1) {
    const middle = Math.max((valid + invalid) >>> 1, invalid - stride);
    stride *= 2;
    const order = orderUntil(operations, returned.slice(0, middle), context, budget);
    if (order === null) break;
    if (order === 'none') invalid = middle;
    else [valid, prefix] = [middle, order];
  }
  const violatingOperation = returned[valid] as Operation;
  if (invalid - valid <= 1) return { violatingOperation, prefix };
  return { violatingOperation, prefix, latestAt: (returned[invalid - 1] as Operation).returnAt };
}

/** An order of the history until the last of these returns. @returns null if the budget runs out */
function orderUntil(
  operations: readonly Operation[],
  returned: readonly Operation[],
  { model, memoryLimitBytes }: RefuteContext,
  budget: StepBudget,
): readonly number[] | 'none' | null {
  if (!budget.take(returned.length)) return null;
  const hasReturned = new Set(returned);
  const until = returned.at(-1)?.returnAt ?? 0;
  const history = historyUntil(operations, until, model, (one) => hasReturned.has(one));
  const search = beginSearch(history, model, new Memory(memoryLimitBytes), { hardAfter: 1 });
  const { status } = budget.run(search);
  return status === 'found' ? search.order : status === 'refuted' ? 'none' : null;
}
