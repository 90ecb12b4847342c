import type { Operation } from '../history/operation.ts';
import { toRecordedIds } from '../history/sub-operations.ts';
import type { Rows } from '../history/table/rows.ts';
import type { Model } from '../models/model.ts';
import type { Limits } from '../partition/object-result.ts';
import type { Partition } from '../partition/partition.ts';
import { isAnswered, type MustContain, replay } from '../replay.ts';
import type { Counterexample } from '../result.ts';
import type { Search } from '../search/search.ts';
import { StepCache } from '../search/step-cache.ts';
import { confirm } from './confirm.ts';
import { explainCulprits } from './explain-culprits.ts';
import { STOPPED_EARLY } from './explain-search.ts';
import { type FirstViolation, findFirstViolation } from './first-violation.ts';
import { historyUntil, keepingAnswers } from './history-until.ts';
import { LazyCounterexample } from './lazy-counterexample.ts';
import { minimize } from './minimize.ts';
import { reduceToWindow } from './reduce-to-window.ts';
import { refutationOf } from './refutation.ts';
import type { RefuteContext } from './refute.ts';
import { StepBudget } from './step-budget.ts';

/** Operations that need more memory to refute make a poor counterexample. */
const MAX_MEMORY_BYTES = 64 * 1024 ** 2;
/** The share of the time after which minimizing ends. The rest is for refuting the culprits again. */
const MINIMIZING_SHARE = 0.7;

/**
 * Makes the counterexample of an object that has no linearization. It reduces the operations to as few
 * culprits as it can find in time, and refutes these again.
 *
 * @param refuting one that ended `refuted`
 * @throws Error if the order before the violation is wrong, or the culprits have an order; both are bugs in
 *   this checker
 */
export function counterexampleOf(
  partition: Partition,
  refuting: Search,
  limits: Limits,
): Counterexample {
  const { subject } = partition;
  const { engines } = partition.context;
  const own = keepingAnswers(partition.context.model);
  const memoryLimitBytes = Math.min(MAX_MEMORY_BYTES, limits.memoryLimitBytes);
  const isSearched = partition.decided === null;
  let model = own;
  // Not by spreading, which is slow for many small histories.
  const contextFor = (share: number, cache?: StepCache): RefuteContext => {
    const goOn = () => limits.goOn(share);
    return { model, engines, subject, memoryLimitBytes, isSearched, cache, goOn };
  };
  // Asked at the start, so that it does not depend on how long minimizing takes.
  const hasTime = limits.goOn(1);
  const budget = new StepBudget(partition.rows.length, limits.hasTime);
  const found = refutationOf(partition, refuting, contextFor(1), budget);
  // A window counts only if no earlier violation was found.
  const refuted = found.search === refuting ? partition.refuted : null;
  if (refuted !== null) model = keepingAnswers(refuted.model);
  const { decided, operations: among, search } = found;
  const cache = new StepCache(model, among, memoryLimitBytes);
  const context = contextFor(1, cache);
  // What was simplified says less about the first violation than what was recorded.
  const recorded =
    refuted?.isSimplified === true ? recordedUntil(partition, refuted.culprits) : null;
  const ofFirst = recorded === null ? model : own;
  const first =
    recorded === null
      ? firstViolationOf(search, among, context, budget)
      : findFirstViolation(recorded, null, { ...context, model: own }, budget);
  const isWhole = decided === null && refuted === null;
  expectOrder(first, isWhole ? partition.rows : (recorded ?? among), ofFirst);
  const early = contextFor(MINIMIZING_SHARE, cache);
  const fewest =
    refuted === null
      ? minimize(reduceToWindow(among, first.violatingOperation, early), early)
      : { operations: among, minimal: refuted.minimal };
  const confirmed = confirm(among, fewest, decided?.engine ?? 'search', context);
  const culprits = refuted === null ? confirmed : { ...confirmed, operations: refuted.culprits };
  const earliest = first.latestAt === undefined && found.mayBeLate !== true;
  const explain = () => {
    const reason = explainCulprits(partition, decided, culprits, first, {
      ...context,
      model: ofFirst,
      hasTime,
    });
    return earliest || reason.includes(STOPPED_EARLY)
      ? reason
      : `${reason} ${STOPPED_EARLY}, so it may be another one.`;
  };
  const prefix = toRecordedIds(first.prefix, partition.rows);
  return new LazyCounterexample(subject.key, { ...first, prefix, earliest }, culprits, explain);
}

/** Everything until the last answer that the culprits need. */
function recordedUntil(
  { subject, context }: Partition,
  culprits: readonly Operation[],
): readonly Operation[] {
  const answers = culprits.map(({ returnAt }) => returnAt).filter(Number.isFinite);
  return historyUntil(
    subject.operations,
    answers.reduce((a, b) => Math.max(a, b)),
    context.model,
  );
}

/** @throws Error if the order of what had returned before the violation is wrong */
function expectOrder(
  { prefix, violatingOperation }: FirstViolation,
  rows: Rows | readonly Operation[],
  model: Model,
): void {
  const violationAt = violatingOperation.returnAt;
  const isBefore: MustContain = (rows, position) =>
    isAnswered(rows, position) && (rows.returnsAt[position] as number) < violationAt;
  const problem = replay(rows, prefix, model, isBefore);
  if (problem === null) return;
  throw new Error(
    `internal error: the order before the violating operation does not replay: ${problem}`,
  );
}

function firstViolationOf(
  search: Search,
  among: readonly Operation[],
  context: RefuteContext,
  budget: StepBudget,
): FirstViolation {
  const violatingOperation = among.find(({ id }) => id === search.violatingOperation);
  if (violatingOperation === undefined)
    throw new Error('internal error: a violation without a violating operation');
  const found = { violatingOperation, prefix: search.longestOrder };
  return search.mayStopEarly ? findFirstViolation(among, found, context, budget) : found;
}
