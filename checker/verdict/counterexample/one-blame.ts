/** Makes the violating operation, the culprits and the explanation tell of the same violation. */

import type { Operation } from '../../core/history/operation.ts';
import { ListRows } from '../../core/history/table/rows.ts';
import { askModel, listNamed } from '../../core/models/phrase.ts';
import { limitSteps } from '../../core/search/budget.ts';
import { findSmallProof } from '../../faster/shortcuts/shortcuts.ts';
import { Memory } from '../../memory.ts';
import { decidePart } from '../strategies/searches.ts';
import type { ProvenRefutation, Task } from '../strategies/strategy.ts';
import { type ConfirmedCulprits, confirm } from './confirm.ts';
import { compareReturns, takeUntilAnswer } from './history-until.ts';
import { minimize } from './minimize.ts';
import { isRefuted, type RefuteContext } from './refute.ts';
import { MAX_FOR_ALL_ORDERS } from './try-all-orders.ts';
import { keepOnly } from './units.ts';
import { createValueLookup } from './values-used.ts';

/** The steps for a second proof. A million take under a second. */
const MAX_STEPS = 400_000;
/** A proof with more operations is slow to minimize. */
const MAX_TO_MINIMIZE = 100;
/** In a longer history of one object, the explanation takes too long to be written unasked. */
const MAX_TO_EXPLAIN = 10_000;
/** Two writes and a read. No explanation is simpler than that of so few culprits. */
const STALE_READ_CULPRITS = 3;

/**
 * Whether the culprits contradict each other as soon as `wrong` is answered, and not only later.
 */
export function blames(
  culprits: readonly Operation[],
  wrong: Operation,
  { window, violation, operations }: ProvenRefutation,
  context: RefuteContext,
): boolean {
  if (!culprits.some(({ id }) => id === wrong.id)) return false;
  const isLate = (operation: Operation) =>
    operation.outcome !== 'info' && compareReturns(operation, wrong) > 0;
  const isLateRead = (operation: Operation) => isLate(operation) && context.model.isPure(operation);
  // An engine's explanation tells of its own operations, also of those that minimizing removed.
  if ((violation?.decision.explanation ? operations : culprits).some(isLateRead)) return false;
  if (window !== undefined || !culprits.some(isLate)) return true;
  const until = takeUntilAnswer(culprits, wrong, context.model);
  return isRefuted(until, context, limitSteps(MAX_STEPS, context.hasTime)) !== false;
}

/**
 * Proves that the history until this answer has no order. Returns null if steps or time run out.
 */
export function refuteUntil(
  task: Task,
  wrong: Operation,
  { model, engines, memoryLimitBytes, hasTime }: RefuteContext,
): ProvenRefutation | null {
  if (!hasTime()) return null;
  const { key, clock } = task.subject;
  const operations = takeUntilAnswer(task.subject.operations, wrong, model);
  const context = { model, engines, memory: new Memory(memoryLimitBytes) };
  const part = {
    subject: { key, clock, operations },
    rows: new ListRows(operations),
    context,
    progress: {},
    hasTime,
  };
  const outcome = decidePart(part, operations, limitSteps(MAX_STEPS, hasTime));
  const proof = outcome?.kind === 'proof' ? outcome : null;
  if (proof?.violation || operations.length <= MAX_FOR_ALL_ORDERS || !hasTime()) return proof;
  const small = findSmallProof(part, wrong.id, wrong.returnAt);
  const culprits = small?.window?.culprits ?? small?.operations;
  return culprits?.some(({ id }) => id === wrong.id) ? small : proof;
}

/**
 * Returns `wrong` if it is a culprit. Otherwise these show a later violation, at their last answer.
 */
export function chooseBlamed(culprits: readonly Operation[], wrong: Operation): Operation {
  if (culprits.some(({ id }) => id === wrong.id)) return wrong;
  const answered = culprits.filter(({ outcome }) => outcome !== 'info');
  return answered.reduce((last, operation) =>
    compareReturns(operation, last) > 0 ? operation : last,
  );
}

/**
 * Several sets of culprits can prove one wrong answer of a register. This looks for the set that
 * the model's explanation tells of, such as a write, the write that replaced it, and the stale
 * read.
 *
 * @returns null if `proven` is as good
 */
export function followExplanation(
  { subject, rows }: Task,
  proven: ConfirmedCulprits,
  violatingOperation: Operation,
  { window }: ProvenRefutation,
  context: RefuteContext,
): ConfirmedCulprits | null {
  const { model } = context;
  if (window === undefined && proven.operations.length <= STALE_READ_CULPRITS) return null;
  if (model.holding === undefined || rows.length > MAX_TO_EXPLAIN || !context.canContinue())
    return null;
  const wrong = rows.list.find(({ id }) => id === violatingOperation.id) as Operation;
  const violation = { operations: rows.list, clock: subject.clock, violatingOperation: wrong };
  const text = askModel(model, violation);
  const named = listNamed(text ?? []);
  const ids = new Set(named.filter(({ callAt }) => callAt <= wrong.returnAt).map(({ id }) => id));
  const pickNamed = (operations: readonly Operation[]) =>
    operations.filter(({ id }) => ids.has(id));
  if (!text || (window === undefined && pickNamed(proven.operations).length === ids.size))
    return null;
  const until = takeUntilAnswer(subject.operations, wrong, model);
  if (createValueLookup(model, until) === null) return null;
  const kept = pickNamed(until);
  const related = keepOnly(until, new Set(kept), model);
  if (related.length > MAX_TO_MINIMIZE || isRefuted(related, context) !== true) return null;
  const fewest = minimize(minimize(related, context, kept).operations, context);
  const isFew =
    fewest.operations.length <= Math.max(proven.operations.length, STALE_READ_CULPRITS) + 1;
  const isBetter = fewest.minimal && isFew && pickNamed(fewest.operations).length === ids.size;
  return isBetter ? confirm(related, fewest, 'search', context) : null;
}
