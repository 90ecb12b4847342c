import type { Operation } from '../../core/history/operation.ts';
import { recordedId, toRecordedIds } from '../../core/history/sub-operations.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { visible } from '../../core/history/visible.ts';
import type { Model } from '../../core/models/model.ts';
import { askModel, printPhrase } from '../../core/models/phrase.ts';
import type { StepBudget } from '../../core/search/budget.ts';
import { recallDeadline } from '../../core/search/deadline.ts';
import { isAnswered, type MustContain, replay } from '../../replay.ts';
import type { Counterexample } from '../../result.ts';
import type {
  ProvenRefutation,
  Refutation,
  RefutationPoint,
  Task,
} from '../strategies/strategy.ts';
import { type ConfirmedCulprits, confirm } from './confirm.ts';
import { type Explanation, explainViolation } from './explain.ts';
import { createBudget, findEarliestRefutation, findFirstViolation } from './first-violation.ts';
import { acceptPendingAnswers, findLastReturn, takePrefix } from './history-until.ts';
import { minimize } from './minimize.ts';
import { blames, chooseBlamed, followExplanation, refuteUntil } from './one-blame.ts';
import { type FirstViolation, isRefuted, type RefuteContext } from './refute.ts';
import { removeSpares } from './spares.ts';
import { recallStatement, toStatement } from './statement.ts';
import { keepOnly } from './units.ts';

/**
 * The memory limit of each search while minimizing. A counterexample that needs more memory to
 * check would be too hard for a person to follow.
 */
const MAX_MEMORY_BYTES = 64 * 1024 ** 2;
/** The fraction of `minimizingMs` that is spent on minimizing. The rest is for confirming. */
const MINIMIZING_SHARE = 0.7;

const FIRST_WINDOW_SIZE = 8;
const WINDOW_GROWTH = 4;

/** The limits of a check that also apply to building a counterexample. */
export interface CounterexampleLimits {
  readonly memoryLimitBytes: number;
  /** True until the time limit of the check is reached. */
  readonly hasTime: () => boolean;
  /** True until the fraction `share` (0 to 1) of the time for minimizing is used up. */
  readonly canContinue: (share: number) => boolean;
}

/**
 * Builds the counterexample of an object that has no linearization. It finds the first wrong
 * answer, and removes as many operations as time allows. Then it confirms that the remaining
 * operations (the culprits) are still a violation.
 *
 * @param known set if `found` is a proof about the history until this answer
 * @throws ContradictionError if the culprits turn out to be linearizable
 */
export function buildCounterexample(
  task: Task,
  found: ProvenRefutation,
  limits: CounterexampleLimits,
  known?: KnownViolation,
): Counterexample {
  const { subject, rows } = task;
  const { engines } = task.context;
  const memoryLimitBytes = Math.min(MAX_MEMORY_BYTES, limits.memoryLimitBytes);
  const createContext = (model: Model, share = 1): RefuteContext => {
    return {
      model,
      engines,
      subject,
      memoryLimitBytes,
      hasTime: limits.hasTime,
      canContinue: () => limits.canContinue(share),
    };
  };
  // Read the clock before minimizing, so that slow minimizing does not change the explanation.
  const hasTime = limits.canContinue(1);
  const budget = createBudget(rows.length, limits.hasTime);
  const whole = createContext(acceptPendingAnswers(task.context.model));
  const refutation = known ? found : findEarliestRefutation(task, found, whole, budget);
  const { operations, violation, window } = refutation;
  // A window need not start in the object's initial state, so it has its own model.
  const context = window ? createContext(acceptPendingAnswers(window.model)) : whole;
  const place = known ?? locateFirstViolation(task, refutation, { whole, context, budget });

  const minimizing = createContext(context.model, MINIMIZING_SHARE);
  const fewest =
    window === undefined
      ? minimize(reduceToWindow(operations, place.violatingOperation, minimizing), minimizing)
      : { operations, minimal: window.minimal };
  const confirmed = confirm(operations, fewest, violation?.engine ?? 'search', context);
  const proven = window === undefined ? confirmed : { ...confirmed, operations: window.culprits };

  const isBlamed = blames(proven.operations, place.violatingOperation, refutation, context);
  if (!isBlamed && known === undefined && place.latestAt === undefined) {
    const earlier = refuteUntil(task, place.violatingOperation, whole);
    if (earlier !== null) return buildCounterexample(task, earlier, limits, place);
  }
  const blamed = chooseBlamed(proven.operations, place.violatingOperation);
  const first =
    blamed === place.violatingOperation
      ? place
      : { violatingOperation: blamed, prefix: place.prefix, earliest: false };
  const named = followExplanation(task, proven, first.violatingOperation, refutation, whole);
  const few = named ?? proven;
  // A window has already dropped every answer that its proof does not need.
  const culprits = window && !named ? few : removeSpares(few, first.violatingOperation, whole);

  const explain = () => {
    const history = { key: subject.key, clock: subject.clock, operations: rows.list };
    const decision = violation?.decision;
    return explainViolation(
      { history, decision, culprits, first, isEarliest: first.earliest, hasTime },
      whole,
    );
  };
  const prefix = toRecordedIds(first.prefix, rows);
  return new LazyCounterexample(subject.key, { ...first, prefix }, culprits, explain);
}

/** The first wrong answer that a proof shows. */
interface KnownViolation extends FirstViolation {
  /** True if it is proven that no earlier answer of the object is wrong. */
  readonly earliest: boolean;
}

/**
 * @param checks `whole` starts in the object's initial state, and `context` where the proof does
 */
function locateFirstViolation(
  task: Task,
  refutation: ProvenRefutation & { readonly mayBeLate?: boolean },
  checks: {
    readonly whole: RefuteContext;
    readonly context: RefuteContext;
    readonly budget: StepBudget;
  },
): KnownViolation {
  const { operations, proof, violation, window, mayBeLate } = refutation;
  const { whole, context, budget } = checks;
  // In a simplified history, `append(3)` has become `cas([2], [3])`. That relies on later answers,
  // so the first wrong one is looked for in the recorded operations.
  const recorded = window?.isSimplified
    ? takePrefix(task.subject.operations, findLastReturn(window.culprits), whole.model)
    : null;
  const first = recorded
    ? findFirstViolation(recorded, findStuckOrder(task, recorded), whole, budget)
    : locateViolation(proof, operations, context, budget);
  const ordered = violation || (window && !recorded) ? operations : task.rows;
  expectOrder(first, ordered, (recorded ? whole : context).model);
  return { ...first, earliest: first.latestAt === undefined && mayBeLate !== true };
}

/** The counterexample of a violation that is certain, but could not be explained. */
export function buildBareCounterexample(
  { subject, rows, context }: Task,
  found: Refutation,
  error: unknown,
): Counterexample {
  const all = found.kind === 'proof' ? (found.window?.culprits ?? found.operations) : [];
  const stuckAt =
    found.kind === 'proof'
      ? (subject.operations.find(({ id }) => id === found.proof.violatingOperation) as Operation)
      : found.kind === 'regression'
        ? found.lower
        : found.operation;
  // Arithmetic can refute an answer although no order of the answers before it is known.
  const isCounted = found.kind === 'proof' && found.violation && context.model.findImpossibleAnswer;
  const explain = () => {
    const violation = { operations: rows.list, clock: subject.clock, violatingOperation: stuckAt };
    const reason = isCounted ? askModel(context.model, violation) : null;
    if (!reason) return { text: describeFailure(error), statement: {} };
    const doubt = 'An earlier answer may be wrong too';
    const statement = { ...toStatement(reason, stuckAt), doubt };
    return { text: `${printPhrase(reason)}. ${doubt}.`, statement };
  };
  return new LazyCounterexample(
    subject.key,
    { violatingOperation: stuckAt, prefix: [], earliest: false },
    { operations: all, minimal: false, refutedBy: 'search' },
    explain,
  );
}

function describeFailure(error: unknown): string {
  const reason = error instanceof Error ? error.message : String(error);
  return `no order explains the answers. The violation is certain, but explaining it failed: ${reason}`;
}

/** Throws unless the order `prefix` explains every answer before the first wrong answer. */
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

/** How far the search of the whole object has explained these operations. */
function findStuckOrder(
  { progress: { search } }: Task,
  among: readonly Operation[],
): FirstViolation | null {
  const stuckId = search?.violatingOperation;
  const stuck = among.find(({ id, outcome }) => id === stuckId && outcome !== 'info');
  return search && stuck ? { violatingOperation: stuck, prefix: search.longestOrder } : null;
}

function locateViolation(
  proof: RefutationPoint,
  among: readonly Operation[],
  context: RefuteContext,
  budget: StepBudget,
): FirstViolation {
  const violatingOperation = among.find(({ id }) => id === proof.violatingOperation);
  if (violatingOperation === undefined)
    throw new Error('internal error: a violation without a violating operation');
  const found = { violatingOperation, prefix: proof.longestOrder };
  return proof.mayStopEarly ? findFirstViolation(among, found, context, budget) : found;
}

/** A counterexample whose `explanation` is computed only when that property is first read. */
export class LazyCounterexample implements Counterexample {
  /**
   * The getter for `explanation`, shared by all counterexamples. Creating a new getter for each one
   * doubled the time to check many short histories.
   */
  static readonly #EXPLANATION: PropertyDescriptor & ThisType<LazyCounterexample> = {
    configurable: true,
    enumerable: true,
    get() {
      return visible(this.explain().text);
    },
  };

  declare readonly key: string | null;
  declare readonly explanation: string;
  declare readonly linearizedPrefix: readonly number[];
  declare readonly violatingOperation: number;
  declare readonly culprits: readonly number[];
  declare readonly earliest: boolean;
  declare readonly minimal: boolean;
  declare readonly refutedBy: string;
  #explanation: Explanation | (() => Explanation);

  constructor(
    key: string | null,
    { violatingOperation, prefix, earliest }: KnownViolation,
    { operations, minimal, refutedBy }: ConfirmedCulprits,
    explain: () => Explanation,
  ) {
    this.#explanation = explain;
    this.key = key;
    Object.defineProperty(this, 'explanation', LazyCounterexample.#EXPLANATION);
    this.linearizedPrefix = prefix;
    this.violatingOperation = recordedId(violatingOperation);
    this.earliest = earliest;
    this.culprits = [...new Set(operations.map(recordedId))];
    this.minimal = minimal;
    this.refutedBy = refutedBy;
  }

  explain(): Explanation {
    try {
      if (typeof this.#explanation === 'function')
        this.#explanation = recallDeadline(this).spend(this.#explanation);
    } catch (error) {
      this.#explanation = { text: describeFailure(error), statement: {} };
    }
    return this.#explanation;
  }
}

/** The explanation with its parts. A copy of a counterexample has only the text. */
export function getExplanation(counterexample: Counterexample): Explanation {
  if (counterexample instanceof LazyCounterexample) return counterexample.explain();
  return {
    text: counterexample.explanation,
    statement: recallStatement(counterexample) ?? { proof: counterexample.explanation },
  };
}

/**
 * Looks for a violation in a small window, which is much faster to check than the whole history.
 * The window has the last few operations before the wrong answer, plus all operations on the same
 * values. The window grows until it contains a violation.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @returns a subset that has no linearization, or `operations` if none was found
 */
function reduceToWindow(
  operations: readonly Operation[],
  violatingOperation: Operation,
  context: RefuteContext,
): readonly Operation[] {
  if (!context.canContinue()) return operations;
  const before = operations.filter(({ callAt }) => callAt <= violatingOperation.returnAt);
  for (
    let size = FIRST_WINDOW_SIZE;
    size < operations.length && context.canContinue();
    size *= WINDOW_GROWTH
  ) {
    const window = new Set([...before.slice(-size), violatingOperation]);
    const some = keepOnly(operations, window, context.model);
    if (some.length > operations.length / 2) break;
    if (isRefuted(some, context) === true) return some;
  }
  return operations;
}
