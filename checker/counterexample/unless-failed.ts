import { countLeading } from '../engines/count-leading.ts';
import type { Operation } from '../history/operation.ts';
import { compareRecorded, createSuccessor } from '../history/sub-operations.ts';
import { valueText } from '../history/text.ts';
import type { Model } from '../models/model.ts';
import { describeCall } from '../models/wording.ts';
import { historyUntil, unfinished } from './history-until.ts';
import { isRefuted, type RefuteContext } from './refute.ts';

/** More would make the sentence too long. */
const MAX_NAMED = 3;
/** How many operations that were answered with a mismatch are tried. */
const MAX_REPEATED = 16;
/** In a longer history only the culprits count, and repeated operations are not looked for. */
const MAX_OPERATIONS = 20_000;
/** The budget of one attempt, in calls of `goOn`. It takes far less than a second. */
const MAX_SLICES = 25;

/**
 * Recorders often write `fail` after a timeout, though the operation may have happened. The same
 * goes for a cas that a client repeated: the first attempt succeeds, and the second one finds
 * another value. This names the failed operations with which the whole history until the violation
 * has an order. If several do, it names the last ones.
 *
 * @param operations all on the object, in the order of their calls
 * @returns the end of a sentence that says why there is no order; null if no failed operation explains it
 */
export function unlessFailed(
  operations: readonly Operation[],
  culprits: readonly Operation[],
  context: RefuteContext,
): string | null {
  const { model } = context;
  const until = Math.max(...culprits.map(({ returnAt }) => returnAt).filter(Number.isFinite));
  const isLong = operations.length > MAX_OPERATIONS;
  const called = operations.filter(({ callAt }) => callAt <= until).reverse();
  const lost = called.filter((one) => isLost(one) && canChange(model, unfinished(one)));
  // A culprit's own answer is what is to be explained.
  const accused = new Set(culprits.map(({ id }) => id));
  const repeated = called
    .filter(
      (one) => isRepeatable(one) && !accused.has(one.id) && canChange(model, firstAttempt(one)),
    )
    .slice(0, isLong ? 0 : MAX_REPEATED);
  if (lost.length === 0 && repeated.length === 0) return null;
  const certain = historyUntil(isLong ? culprits : operations, until, model).filter(
    ({ outcome }) => outcome !== 'fail',
  );
  const explains = (some: readonly Operation[], attempt?: Operation) =>
    hasOrder([...withAttempt(certain, attempt), ...some.map(unfinished)], context);
  const found =
    (lost.length > 0 && explains(lost) ? fewest(lost, explains) : null) ??
    attemptAmong(repeated, [], explains) ??
    (lost.length > 0 ? attemptAmong(repeated, lost, explains) : null);
  if (found === null || found.length > MAX_NAMED) return null;
  return describeDoubt(found.toSorted((a, b) => a.callAt - b.callAt));
}

type Explains = (lost: readonly Operation[], attempt?: Operation) => boolean;

/**
 * The last operation whose first attempt explains the violation, with those of `lost` that this
 * needs.
 */
function attemptAmong(
  repeated: readonly Operation[],
  lost: readonly Operation[],
  explains: Explains,
): readonly Operation[] | null {
  const attempt = repeated.find((one) => explains(lost, one));
  if (attempt === undefined) return null;
  const others = fewest(lost, (some) => explains(some, attempt));
  return others === null ? null : [...others, attempt];
}

/**
 * As few of the lost operations as explain the violation, and the last ones that do.
 *
 * @param lost the last one first
 * @returns null if there are too many to name
 */
function fewest(
  lost: readonly Operation[],
  explains: (some: readonly Operation[]) => boolean,
): readonly Operation[] | null {
  const needed: Operation[] = [];
  let left = lost;
  while (!explains(needed)) {
    const fails = (place: number) => !explains([...needed, ...left.slice(0, place + 1)]);
    const place = countLeading(left.length, fails);
    const next = left[place];
    if (next === undefined || needed.length === MAX_NAMED) return null;
    needed.push(next);
    left = left.slice(0, place);
  }
  return needed;
}

/** Whether the operation may have happened at any time after its call. */
function isLost({ f, outcome, error }: Operation): boolean {
  return outcome === 'fail' && (f !== 'cas' || error !== undefined);
}

/**
 * Whether the operation found something else than it needed, perhaps because of its own first
 * attempt.
 */
function isRepeatable({ f, outcome, error }: Operation): boolean {
  return outcome === 'mismatch' || (outcome === 'fail' && f === 'cas' && error === undefined);
}

function firstAttempt(operation: Operation): Operation {
  return { ...operation, outcome: 'ok' };
}

/** Adds a successful first attempt. The recorded answer then belongs to a second one. */
function withAttempt(operations: readonly Operation[], attempt?: Operation): readonly Operation[] {
  if (attempt === undefined) return operations;
  const others = operations.map((one) =>
    one.id === attempt.id ? createSuccessor(one, operations) : one,
  );
  return [firstAttempt(attempt), ...others];
}

function hasOrder(operations: readonly Operation[], context: RefuteContext): boolean {
  let slices = MAX_SLICES + operations.length / 100;
  const goOn = () => slices-- > 0;
  const sorted = operations.toSorted((a, b) => a.callAt - b.callAt || compareRecorded(a, b));
  return isRefuted(sorted, { ...context, goOn }) === false;
}

function canChange(model: Model, operation: Operation): boolean {
  return model.objection(operation) === null && !model.isPure(operation);
}

function describeDoubt(needed: readonly Operation[]): string {
  const errors = needed.map(({ outcome, error }) => {
    const known = outcome === 'mismatch' ? 'mismatch' : error;
    return `recorded as fail${known === undefined ? '' : ` (${valueText(known)})`}`;
  });
  const names = needed.map(describeCall);
  const [is, it] = needed.length === 1 ? ['is', 'it'] : ['are', 'they'];
  const what =
    new Set(errors).size === 1
      ? `${names.join(' and ')} took effect, which ${is} ${errors[0]}`
      : `${names.map((name, i) => `${name}, ${errors[i]},`).join(' and ')} took effect`;
  const isMismatch = needed.some(({ outcome }) => outcome === 'mismatch');
  const after = isMismatch
    ? `If the client had repeated ${needed.length === 1 ? 'it' : 'them'}`
    : 'After a timeout';
  return `unless ${what}. ${after}, record info: ${it} may have happened`;
}
