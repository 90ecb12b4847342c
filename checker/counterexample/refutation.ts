import { countLeading } from '../engines/count-leading.ts';
import { type EngineViolation, restrictCulprits } from '../engines/engine.ts';
import { askEngines } from '../engines/index.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import { type Partition, type SearchPhase, selectCandidates } from '../partition/partition.ts';
import { beginSearch } from '../search/begin-search.ts';
import type { Search } from '../search/search.ts';
import type { RefutedWindow } from '../shortcuts/windows.ts';
import { takePrefix } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

/** `findEarliest` checks at most this many operations of a history, to limit memory use. */
const MAX_OPERATIONS = 1_000_000;
/**
 * The maximum factor by which the checked prefix of the history grows in one step. If a prefix of
 * 100 answers is linearizable, `findEarliest` next checks about 400 at most.
 */
const PREFIX_GROWTH = 4;

/** A set of operations that has no linearization, and how that was found. */
interface Refutation {
  /**
   * The operations in call order. A read of a set or list may have been reduced to the elements
   * that show the violation.
   */
  readonly operations: readonly Operation[];
  /** The search that proved that the operations have no linearization. */
  readonly search: Search;
  /** Set only if an engine (a fast checker for one model) found the violation. */
  readonly violation?: EngineViolation;
  /** Set only if the violation was found in a window: a short run of consecutive operations. */
  readonly window?: RefutedWindow;
  /** True if this violation may not be the earliest one in the history. */
  readonly mayBeLate?: boolean;
}

/**
 * Returns operations that show the object's earliest violation. If the budget runs out, they may
 * show a later violation.
 *
 * @param phase the phase of the check that proved the violation
 */
export function findRefutation(
  partition: Partition,
  phase: SearchPhase,
  context: RefuteContext,
  budget: StepBudget,
): Refutation {
  const { search } = phase;
  if (phase.kind === 'searching') {
    const all = partition.subject.operations;
    return { operations: takePrefix(all, search.refutedAt, context.model), search };
  }
  if (phase.kind === 'verifying') {
    const found = { operations: phase.culprits, search, violation: phase.violation };
    return findEarliest(partition, found, context, budget);
  }
  const { window, orderedUntil } = phase;
  const found = { operations: window.operations, search, window };
  // The history is known to be linearizable only up to the time `orderedUntil`. If the known
  // violation comes after that time, another violation may lie in between.
  const mayHaveSkipped = window.isSimplified !== true && search.refutedAt > orderedUntil;
  return mayHaveSkipped ? findEarliest(partition, found, context, budget) : found;
}

/**
 * Returns the earliest violation, by checking prefixes of the history. `found` is usually the
 * earliest violation already. So the first prefix to be checked ends just before `found`.
 */
function findEarliest(
  { subject, rows }: Partition,
  found: Refutation,
  context: RefuteContext,
  budget: StepBudget,
): Refutation {
  const { refutedAt } = found.search;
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
      wrong = countLeading(next, (at) => (moments[at] as number) < refuted.search.refutedAt);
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
  { model, engines, subject, memoryLimitBytes }: RefuteContext,
  budget: StepBudget,
): Refutation | 'none' | null {
  const called = countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  if (!budget.take(called)) return null;
  const before = takePrefix(all.slice(0, called), moment, model);
  const decided = askEngines({ ...subject, operations: before }, model, engines);
  const runSearch = (operations: readonly Operation[]) =>
    budget.run(beginSearch(operations, model, new Memory(memoryLimitBytes)));
  if (decided === null) {
    const search = runSearch(before);
    if (search.status !== 'refuted') return search.status === 'found' ? 'none' : null;
    return { operations: takePrefix(before, search.refutedAt, model), search };
  }
  const { engine, decision } = decided;
  if (decision.verdict === 'valid') return 'none';
  const ids = new Set(decision.culprits);
  const culprits = before.filter(({ id }) => ids.has(id));
  const operations = restrictCulprits(culprits, decision, model);
  const search = runSearch(operations);
  if (search.status !== 'refuted') return null;
  return { operations, search, violation: { engine, decision } };
}
