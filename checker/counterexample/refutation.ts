import { countLeading } from '../engines/count-leading.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import { selectCandidates } from '../partition/partition.ts';
import { findSmallProof } from '../shortcuts/shortcuts.ts';
import { decidePart, searchAll } from '../strategies/searches.ts';
import {
  finish,
  limitSteps,
  type ProvenRefutation,
  type Refutation,
  type Task,
} from '../strategies/strategy.ts';
import { findOrderBefore } from '../timeouts/timeout-searches.ts';
import { takePrefix } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

/** So few operations are quick to minimize, and need no smaller proof. */
const MAX_OPERATIONS_TO_MINIMIZE = 100;
/** The search gets this many steps to find culprits for a violation that a dive or a sweep found. */
const STEPS_FOR_CULPRITS = 400_000;
/** `findEarliest` checks at most this many operations of a history, to limit memory use. */
const MAX_OPERATIONS = 1_000_000;
/**
 * The maximum factor by which the checked prefix of the history grows in one step. If a prefix of
 * 100 answers is linearizable, `findEarliest` next checks about 400 at most.
 */
const PREFIX_GROWTH = 4;

interface EarliestRefutation extends ProvenRefutation {
  /** True if this violation may not be the earliest one in the history. */
  readonly mayBeLate?: boolean;
}

/** Returns a refutation that explains more than the one which decided the object, or else that one. */
export function improveRefutation(
  task: Task,
  found: Refutation,
  hasTime: () => boolean,
): Refutation {
  if (found.kind === 'regression') {
    return { ...found, order: findOrderBefore(task, found.lower, hasTime) };
  }
  if (found.kind === 'no order') {
    const small = findSmallProof(task, found.operation.id, found.operation.returnAt);
    if (small !== null) return small;
    const outcome = finish(searchAll(task), limitSteps(STEPS_FOR_CULPRITS, hasTime));
    return outcome?.kind === 'proof' ? improveRefutation(task, outcome, hasTime) : found;
  }
  const [{ operations, proof }, { model }] = [found, task.context];
  if (found.violation || found.window || operations.length <= MAX_OPERATIONS_TO_MINIMIZE) {
    return found;
  }
  const mayHelp = model.growth !== undefined || model.simplify?.(operations, model.init());
  return (mayHelp && findSmallProof(task, proof.violatingOperation, proof.refutedAt)) || found;
}

/**
 * Returns operations that show the object's earliest violation. If the budget runs out, they may
 * show a later violation.
 */
export function findRefutation(
  task: Task,
  found: ProvenRefutation,
  context: RefuteContext,
  budget: StepBudget,
): EarliestRefutation {
  const { violation, window, proof, orderedUntil = Number.POSITIVE_INFINITY } = found;
  if (violation === undefined && window === undefined) return cutAtViolation(found, context);
  // Another violation may lie between the part that is known to be linearizable and the window.
  const mayHaveSkipped =
    window === undefined || (window.isSimplified !== true && proof.refutedAt > orderedUntil);
  return mayHaveSkipped ? findEarliest(task, found, context, budget) : found;
}

function cutAtViolation(found: ProvenRefutation, { model }: RefuteContext): ProvenRefutation {
  return { ...found, operations: takePrefix(found.operations, found.proof.refutedAt, model) };
}

/**
 * Returns the earliest violation, by checking prefixes of the history. `found` is usually the
 * earliest violation already. So the first prefix to be checked ends just before `found`.
 */
function findEarliest(
  { subject, rows }: Task,
  found: ProvenRefutation,
  context: RefuteContext,
  budget: StepBudget,
): EarliestRefutation {
  const { refutedAt } = found.proof;
  const cutAt = rows.length > MAX_OPERATIONS ? (rows.callsAt[MAX_OPERATIONS] as number) : null;
  const all =
    cutAt === null
      ? subject.operations
      : selectCandidates(
          rows.pick(Int32Array.from({ length: MAX_OPERATIONS }, (_, at) => at)).list,
          context.model,
        );
  const endAt = Math.min(refutedAt, cutAt ?? refutedAt);
  const answers = all.map(({ returnAt }) => returnAt).filter((at) => at < endAt);
  const moments = Float64Array.from(answers).sort();
  let earliest = found;
  // Binary search. The history is linearizable up to the time `moments[right]`, but not up to
  // `moments[wrong]`. Both indexes start just outside the array.
  let [right, wrong] = [-1, moments.length];
  let mayTryLast = true;
  while (wrong - right > 1) {
    const next = mayTryLast
      ? wrong - 1
      : Math.min((right + wrong) >> 1, (right + 1) * PREFIX_GROWTH);
    // The first iteration checks the longest prefix. It gets only half the budget, so that steps
    // remain for the shorter prefixes.
    const share = mayTryLast ? budget.half() : budget;
    const refuted = refutePrefix(moments[next] as number, all, context, share);
    if (refuted === null && !mayTryLast) return { ...earliest, mayBeLate: true };
    mayTryLast = false;
    if (refuted === 'none') right = next;
    else if (refuted !== null) {
      earliest = refuted;
      wrong = countLeading(next, (at) => (moments[at] as number) < refuted.proof.refutedAt);
    }
  }
  return { ...earliest, mayBeLate: earliest === found && endAt < refutedAt };
}

/**
 * Checks the prefix of the history up to `moment`.
 *
 * @returns its violation; 'none' if it is linearizable; null if it could not be decided
 */
function refutePrefix(
  moment: number,
  all: readonly Operation[],
  context: RefuteContext,
  budget: StepBudget,
): ProvenRefutation | 'none' | null {
  const { model, engines, subject, memoryLimitBytes } = context;
  const called = countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  if (!budget.take(called)) return null;
  const whole = { subject, context: { model, engines, memory: new Memory(memoryLimitBytes) } };
  const before = takePrefix(all.slice(0, called), moment, model);
  const outcome = decidePart(whole, before, (steps) => budget.take(steps));
  if (outcome?.kind !== 'proof') return outcome && 'none';
  return outcome.violation === undefined ? cutAtViolation(outcome, context) : outcome;
}
