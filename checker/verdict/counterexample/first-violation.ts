import type { Operation } from '../../core/history/operation.ts';
import { limitSteps, type StepBudget } from '../../core/search/budget.ts';
import { countLeading } from '../../count-leading.ts';
import { Memory } from '../../memory.ts';
import { selectCandidates } from '../partition/partition.ts';
import { decidePart } from '../strategies/searches.ts';
import type { ProvenRefutation, Task } from '../strategies/strategy.ts';
import { compareReturns, takePrefix, takeUntilAnswer } from './history-until.ts';
import type { FirstViolation, RefuteContext } from './refute.ts';

/**
 * Only so many operations of an object are searched for an earlier violation, to limit memory use.
 */
const MAX_OPERATIONS = 1_000_000;
/**
 * If 100 answers have an order, at most 400 are tried next, because long prefixes are expensive.
 */
const PREFIX_GROWTH = 4;
/** No budget suffices to bisect among longer prefixes. */
const MAX_ANSWERS_TO_BISECT = 250_000;
/** The steps for the longest prefix. All shorter ones together get as many again. */
const STEPS_FOR_LONGEST = { each: 500_000, perOperation: 15 };

/** The first `valid` answers have the order `prefix`. The first `invalid` answers have none. */
interface Bounds {
  valid: number;
  prefix: readonly number[];
  invalid: number;
  refutation?: ProvenRefutation;
}

/** Counts steps, so that a busy machine names the same answer. A million take under a second. */
export function createBudget(operations: number, hasTime: () => boolean): StepBudget {
  return limitSteps(2 * countStepsForLongest(operations), hasTime);
}

function countStepsForLongest(operations: number): number {
  return Math.min(STEPS_FOR_LONGEST.each + STEPS_FOR_LONGEST.perOperation * operations, 3_000_000);
}

/**
 * Returns operations that show the object's earliest violation, because an engine or a window may
 * have skipped one. If the budget runs out, they may show a later violation.
 */
export function findEarliestRefutation(
  { subject, rows }: Task,
  found: ProvenRefutation,
  context: RefuteContext,
  budget: StepBudget,
): ProvenRefutation & { readonly mayBeLate?: boolean } {
  const { violation, window, proof, orderedUntil = Number.POSITIVE_INFINITY } = found;
  if (violation === undefined && window === undefined) return cutAtViolation(found, context);
  if (window !== undefined && (window.isSimplified || proof.refutedAt <= orderedUntil))
    return found;
  const isLong = rows.length > MAX_OPERATIONS;
  const first = isLong && rows.pick(Int32Array.from({ length: MAX_OPERATIONS }, (_, at) => at));
  const all = first ? selectCandidates(first.list, context.model) : subject.operations;
  const endAt = Math.min(proof.refutedAt, first ? rows.at(MAX_OPERATIONS).callAt : Infinity);
  const answers = sortAnswers(all, endAt);
  const bounds = { valid: 0, prefix: [], invalid: answers.length + 1 };
  const { valid, invalid, refutation } = bisect(all, answers, bounds, context, budget);
  const mayBeLate = invalid - valid > 1 || (!refutation && endAt < proof.refutedAt);
  const isSearched = refutation !== undefined && refutation.violation === undefined;
  return {
    ...(isSearched ? cutAtViolation(refutation, context) : (refutation ?? found)),
    mayBeLate,
  };
}

function cutAtViolation(found: ProvenRefutation, { model }: RefuteContext): ProvenRefutation {
  return { ...found, operations: takePrefix(found.operations, found.proof.refutedAt, model) };
}

/**
 * Finds the first wrong answer. One search is not enough, because it looks ahead: a wrong 9th
 * answer can make it get stuck at the 5th.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @param found where a search got stuck
 */
export function findFirstViolation(
  operations: readonly Operation[],
  found: FirstViolation | null,
  context: RefuteContext,
  budget: StepBudget,
): FirstViolation {
  const answers = sortAnswers(operations, Number.POSITIVE_INFINITY);
  const stuck = found === null ? 0 : answers.indexOf(found.violatingOperation);
  const bounds = { valid: stuck, prefix: found?.prefix ?? [], invalid: answers.length };
  const { valid, prefix, invalid } = bisect(operations, answers, bounds, context, budget);
  const violatingOperation = answers[valid] as Operation;
  if (invalid - valid <= 1) return { violatingOperation, prefix };
  return { violatingOperation, prefix, latestAt: (answers[invalid - 1] as Operation).returnAt };
}

/**
 * Narrows the bounds until they meet, or the budget runs out. The known violation is usually the
 * first, so the longest prefix is tried first, with half of the budget.
 */
function bisect(
  operations: readonly Operation[],
  answers: readonly Operation[],
  bounds: Bounds,
  { model, engines, subject, memoryLimitBytes, hasTime }: RefuteContext,
  budget: StepBudget,
): Bounds {
  const half = limitSteps(countStepsForLongest(operations.length), hasTime);
  for (let isFirst = true; bounds.invalid - bounds.valid > 1; isFirst = false) {
    const { valid, invalid } = bounds;
    const middle = Math.min((valid + invalid) >> 1, (valid + 1) * PREFIX_GROWTH);
    const count = isFirst ? invalid - 1 : middle;
    if (!isFirst && count > MAX_ANSWERS_TO_BISECT) break;
    const share: StepBudget = isFirst ? (steps) => budget(steps) && half(steps) : budget;
    const last = answers[count - 1] as Operation;
    const before = share(count) && takeUntilAnswer(operations, last, model);
    const context = { model, engines, memory: new Memory(memoryLimitBytes) };
    const outcome = before ? decidePart({ subject, context, hasTime }, before, share) : null;
    if (outcome?.kind === 'order') Object.assign(bounds, { valid: count, prefix: outcome.order });
    else if (outcome?.kind === 'proof') {
      const { refutedAt } = outcome.proof;
      bounds.invalid = countLeading(
        count,
        (at) => (answers[at] as Operation).returnAt <= refutedAt,
      );
      bounds.refutation = outcome;
    } else if (!isFirst) break;
  }
  return bounds;
}

function sortAnswers(operations: readonly Operation[], endAt: number): Operation[] {
  return operations.filter(({ returnAt }) => returnAt < endAt).sort(compareReturns);
}
