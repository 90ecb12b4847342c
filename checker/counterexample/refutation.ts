import { countLeading } from '../engines/count-leading.ts';
import { askEngines, type EngineDecision } from '../engines/index.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import { type Partition, selectCandidates } from '../partition/partition.ts';
import { restrictCulprits } from '../partition/restrict-culprits.ts';
import { beginSearch } from '../search/begin-search.ts';
import type { Search } from '../search/search.ts';
import { historyUntil } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

/** Of a longer history only so many operations are looked at again, because each needs an object in memory. */
const MAX_OPERATIONS = 1_000_000;
/** Each beginning that is tried is this many times as long as the last one that had an order. */
const GROWTH = 4;

/** Operations that have no order. */
export interface Refutation {
  /** The engine that found them; null if the search did. */
  readonly decided: EngineDecision | null;
  /** In the order of their calls. May have only the values that the violation is about. */
  readonly operations: readonly Operation[];
  /** The search that refuted them. */
  readonly search: Search;
  /** Whether the object may have an earlier violation than any among these operations. */
  readonly mayBeLate?: boolean;
}

/** The earliest violation that can be found within the budget. */
export function refutationOf(
  partition: Partition,
  search: Search,
  context: RefuteContext,
  budget: StepBudget,
): Refutation {
  const { subject, decided, refuted, engineCulprits } = partition;
  if (engineCulprits === null) {
    const operations =
      refuted?.operations ?? historyUntil(subject.operations, search.refutedAt, context.model);
    const found = { decided: null, operations, search };
    // A window may lie behind answers that the search had not reached.
    const isBehind = refuted?.isSimplified !== true && search.refutedAt > partition.orderedUntil;
    return refuted !== null && isBehind ? findEarliest(partition, found, context, budget) : found;
  }
  const operations = restrictCulprits(engineCulprits, decided, context.model);
  return findEarliest(partition, { decided, operations, search }, context, budget);
}

/**
 * An engine or a window finds some violation, not always the first one. So this looks for the shortest beginning of the history that
 * has one. Often the engine was right, so that is tried first. Then it goes on from the front, where tries are cheap.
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
  // There is a violation until `moments[wrong]`, and none until `moments[right]`.
  let [right, wrong] = [-1, moments.length];
  let mayTryLast = true;
  while (wrong - right > 1) {
    const next = mayTryLast ? wrong - 1 : Math.min((right + wrong) >> 1, (right + 1) * GROWTH);
    // An undecided try must leave steps for the short ones.
    const share = mayTryLast ? budget.half() : budget;
    const refuted = refutationUntil(moments[next] as number, all, context, share);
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

/** A violation in the history until a moment; null if the budget does not suffice to tell whether there is one. */
function refutationUntil(
  moment: number,
  all: readonly Operation[],
  { model, engines, subject, memoryLimitBytes }: RefuteContext,
  budget: StepBudget,
): Refutation | 'none' | null {
  const called = countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  if (!budget.take(called)) return null;
  const before = historyUntil(all.slice(0, called), moment, model);
  const decided = askEngines({ ...subject, operations: before }, model, engines);
  if (decided?.decision.verdict === 'valid') return 'none';
  const ids = new Set(decided?.decision.culprits);
  const culprits = before.filter(({ id }) => decided === null || ids.has(id));
  const operations = restrictCulprits(culprits, decided, model);
  const search = budget.run(beginSearch(operations, model, new Memory(memoryLimitBytes)));
  if (search.status === 'found' && decided === null) return 'none';
  if (search.status !== 'refuted') return null;
  const needed = decided === null ? historyUntil(before, search.refutedAt, model) : operations;
  return { decided, operations: needed, search };
}
