import type { Operation } from '../../core/history/operation.ts';
import { compareRecorded, createSuccessor } from '../../core/history/sub-operations.ts';
import { valueText } from '../../core/history/text.ts';
import type { Model } from '../../core/models/model.ts';
import { printPhrase } from '../../core/models/phrase.ts';
import { describeCall } from '../../core/models/wording.ts';
import { limitSteps, type StepBudget } from '../../core/search/budget.ts';
import { countLeading } from '../../count-leading.ts';
import { isCandidate } from '../partition/objects.ts';
import { findLastReturn, takePrefix, toPending } from './history-until.ts';
import { isRefuted, type RefuteContext } from './refute.ts';

/** The explanation names at most this many failed operations. */
const MAX_NAMED_OPERATIONS = 3;
/**
 * A cas may have failed only because the client retried it after a successful first attempt. At
 * most this many failed cas operations are tested for that.
 */
const MAX_RETRY_CANDIDATES = 16;
/**
 * The history is checked again as if a failed operation had taken effect. With more operations than
 * this, only the counterexample is checked again, and a cas is never suspected of being a retry.
 */
const MAX_OPERATIONS = 20_000;
/** The budget of one search. It lasts under a second. */
const STEPS = { each: 60_000, perOperation: 25 };
/** The budget of all searches for a retried cas. */
const STEPS_FOR_RETRIES = 300_000;

/** Operations that were recorded as `fail`, but would explain a violation. */
interface Doubt {
  readonly operations: readonly Operation[];
  /** It starts with "unless". */
  readonly clause: string;
  /** A sentence for whoever recorded the history. */
  readonly hint: string;
}

/**
 * Looks for operations that were recorded as `fail` but would explain the violation if they had
 * taken effect. It prefers the latest ones. There are two common recording mistakes:
 *
 * - A timeout is recorded as `fail`.
 * - A client retries a cas whose first attempt succeeded, and records only the failed retry.
 *
 * @param operations all operations on the object, in call order
 * @returns null if no failed operation explains the violation
 */
export function suggestFailedOperations(
  operations: readonly Operation[],
  culprits: readonly Operation[],
  context: RefuteContext,
): Doubt | null {
  const { model, hasTime } = context;
  const until = findLastReturn(culprits);
  const isLong = operations.length > MAX_OPERATIONS;
  const called = operations.filter(({ callAt }) => callAt <= until).reverse();
  const lost = called.filter(
    (operation) => isLost(operation) && canChange(model, toPending(operation)),
  );
  // Skip the counterexample's own operations: their answers are what must be explained.
  const accused = new Set(culprits.map(({ id }) => id));
  const repeated = called
    .filter(
      (operation) =>
        isRepeatable(operation) &&
        !accused.has(operation.id) &&
        canChange(model, toFirstAttempt(operation)),
    )
    .slice(0, isLong ? 0 : MAX_RETRY_CANDIDATES);
  if (lost.length === 0 && repeated.length === 0) return null;
  // Engines expect neither failed operations nor unanswered reads.
  const certain = takePrefix(isLong ? culprits : operations, until, model).filter((operation) =>
    isCandidate(operation, model),
  );
  const retries = limitSteps(STEPS_FOR_RETRIES, hasTime);
  const explains: Explains = (some, attempt) => {
    if (!hasTime() || (attempt !== undefined && !retries(0))) return false;
    const all = [...addFirstAttempt(certain, attempt), ...some.map(toPending)];
    all.sort((a, b) => a.callAt - b.callAt || compareRecorded(a, b));
    const own = limitSteps(STEPS.each + STEPS.perOperation * all.length, hasTime);
    const budget: StepBudget = (steps) => own(steps) && (attempt === undefined || retries(steps));
    return isRefuted(all, context, budget) === false;
  };
  const found =
    (lost.length > 0 && explains(lost) ? minimizeLost(lost, explains) : null) ??
    findExplainingAttempt(repeated, [], explains) ??
    (lost.length > 0 ? findExplainingAttempt(repeated, lost, explains) : null);
  if (found === null || found.length > MAX_NAMED_OPERATIONS) return null;
  return describeDoubt(found.toSorted((a, b) => a.callAt - b.callAt));
}

type Explains = (lost: readonly Operation[], attempt?: Operation) => boolean;

/**
 * Finds a failed cas that explains the violation if the client sent it twice and the first attempt
 * succeeded.
 *
 * @param repeated the failed cas operations to test, latest first
 * @param lost failed operations that may have taken effect, latest first
 * @returns that cas, plus the operations in `lost` that must also have taken effect; or null
 */
function findExplainingAttempt(
  repeated: readonly Operation[],
  lost: readonly Operation[],
  explains: Explains,
): readonly Operation[] | null {
  const attempt = repeated.find((operation) => explains(lost, operation));
  if (attempt === undefined) return null;
  const others = minimizeLost(lost, (some) => explains(some, attempt));
  return others === null ? null : [...others, attempt];
}

/**
 * Finds a minimal set of failed operations that would explain the violation if they had taken
 * effect. It prefers later operations.
 *
 * @param lost failed operations that may have taken effect, latest first
 * @returns null if more than `MAX_NAMED_OPERATIONS` are needed
 */
function minimizeLost(
  lost: readonly Operation[],
  explains: (some: readonly Operation[]) => boolean,
): readonly Operation[] | null {
  const needed: Operation[] = [];
  let left = lost;
  while (!explains(needed)) {
    const fails = (index: number) => !explains([...needed, ...left.slice(0, index + 1)]);
    const index = countLeading(left.length, fails);
    const next = left[index];
    if (next === undefined || needed.length === MAX_NAMED_OPERATIONS) return null;
    needed.push(next);
    left = left.slice(0, index);
  }
  return needed;
}

/** True if the operation's `fail` may really be a timeout, which can still take effect. */
function isLost({ f, outcome, error }: Operation): boolean {
  // Runs record this only if they never passed the operation to the client.
  if (typeof error === 'string' && error.startsWith('no connection: ')) return false;
  return outcome === 'fail' && (f !== 'cas' || error !== undefined);
}

/** True if the operation is a cas that failed because its comparison did not match. */
function isRepeatable({ f, outcome, error }: Operation): boolean {
  return outcome === 'mismatch' || (outcome === 'fail' && f === 'cas' && error === undefined);
}

function toFirstAttempt(operation: Operation): Operation {
  return { ...operation, outcome: 'ok' };
}

/**
 * Returns the history as if the client had sent a failed cas twice: the first attempt succeeded,
 * and only the retry failed.
 */
function addFirstAttempt(
  operations: readonly Operation[],
  attempt?: Operation,
): readonly Operation[] {
  if (attempt === undefined) return operations;
  const others = operations.map((operation) =>
    operation.id === attempt.id ? createSuccessor(operation, operations) : operation,
  );
  return [toFirstAttempt(attempt), ...others];
}

function canChange(model: Model, operation: Operation): boolean {
  return model.objection(operation) === null && !model.isPure(operation);
}

function describeDoubt(needed: readonly Operation[]): Doubt {
  const errors = needed.map(({ outcome, error }) => {
    const known = outcome === 'mismatch' ? 'mismatch' : error;
    return `recorded as fail${known === undefined ? '' : ` (${valueText(known)})`}`;
  });
  const names = needed.map((operation) => printPhrase(describeCall(operation)));
  const [is, it] = needed.length === 1 ? ['is', 'it'] : ['are', 'they'];
  const what =
    new Set(errors).size === 1
      ? `${names.join(' and ')} took effect, which ${is} ${errors[0]}`
      : `${names.map((name, i) => `${name}, ${errors[i]},`).join(' and ')} took effect`;
  const isMismatch = needed.some(({ outcome }) => outcome === 'mismatch');
  const after = isMismatch
    ? `If the client had repeated ${needed.length === 1 ? 'it' : 'them'}`
    : 'After a timeout';
  const hint = `${after}, record info: ${it} may have happened.`;
  return { operations: needed, clause: `unless ${what}`, hint };
}
