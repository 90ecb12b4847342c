import { countLeading } from '../engines/count-leading.ts';
import { type EngineViolation, restrictCulprits } from '../engines/engine.ts';
import { askEngines } from '../engines/index.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import { type Partition, type SearchPhase, selectCandidates } from '../partition/partition.ts';
import { beginSearch } from '../search/begin-search.ts';
import type { Search } from '../search/search.ts';
import type { RefutedWindow } from '../shortcuts/windows.ts';
import { historyUntil } from './history-until.ts';
import type { RefuteContext } from './refute.ts';
import type { StepBudget } from './step-budget.ts';

/** Only this many operations of a history are examined again, because each needs an object. */
const MAX_OPERATIONS = 1_000_000;
/** Each beginning that is tried is this many times as long as the last one that had an order. */
const GROWTH = 4;

/** Operations that have no order. */
interface Refutation {
  /** In the order of their calls. May have only the values that the violation is about. */
  readonly operations: readonly Operation[];
  /** The search that refuted them. */
  readonly search: Search;
  /** Set if an engine found them. */
  readonly violation?: EngineViolation;
  /** Set if they are a window. */
  readonly window?: RefutedWindow;
  /** Whether the object may have an earlier violation than any among these operations. */
  readonly mayBeLate?: boolean;
}

/** Finds the earliest violation that the budget allows. @param phase its search ended `refuted` */
export function findRefutation(
  partition: Partition,
  phase: SearchPhase,
  context: RefuteContext,
  budget: StepBudget,
): Refutation {
  const { search } = phase;
  if (phase.kind === 'searching') {
    const all = partition.subject.operations;
    return { operations: historyUntil(all, search.refutedAt, context.model), search };
  }
  if (phase.kind === 'verifying') {
    const found = { operations: phase.culprits, search, violation: phase.violation };
    return findEarliest(partition, found, context, budget);
  }
  const { window, orderedUntil } = phase;
  const found = { operations: window.operations, search, window };
  // A window may come after answers that the search had not reached.
  const mayHaveSkipped = window.isSimplified !== true && search.refutedAt > orderedUntil;
  return mayHaveSkipped ? findEarliest(partition, found, context, budget) : found;
}

/**
 * An engine or a window finds some violation, not always the first. So this looks for the shortest
 * prefix of the history that has one. The violation that was found often is the first, so that is
 * tested first. Then it continues from the front, where attempts are cheap.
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
    const refuted = refuteUntil(moments[next] as number, all, context, share);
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

/** Refutes the history until a moment. @returns null if the budget runs out before it is decided */
function refuteUntil(
  moment: number,
  all: readonly Operation[],
  { model, engines, subject, memoryLimitBytes }: RefuteContext,
  budget: StepBudget,
): Refutation | 'none' | null {
  const called = countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  if (!budget.take(called)) return null;
  const before = historyUntil(all.slice(0, called), moment, model);
  const decided = askEngines({ ...subject, operations: before }, model, engines);
  const runSearch = (operations: readonly Operation[]) =>
    budget.run(beginSearch(operations, model, new Memory(memoryLimitBytes)));
  if (decided === null) {
    const search = runSearch(before);
    if (search.status !== 'refuted') return search.status === 'found' ? 'none' : null;
    return { operations: historyUntil(before, search.refutedAt, model), search };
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
