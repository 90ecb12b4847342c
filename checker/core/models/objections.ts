import type { Json } from '../history/event.ts';
import { isList, sameJson } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { type DeclaredOperations, isChanged } from './operation-table.ts';

// Building blocks for `Model.objection`. Each `reject…` function returns a message, or null.

/** Rejects an operation that the model does not support. */
export function rejectUnknownOperation(
  { f }: Operation,
  known: DeclaredOperations | ReadonlySet<string>,
): string | null {
  return known.has(f)
    ? null
    : `expected f to be one of ${[...known.keys()].join(', ')}, got '${f}'`;
}

/** Rejects an `ok` that lacks its result. */
export function rejectMissingAnswer({ f, outcome, output }: Operation): string | null {
  if (outcome !== 'ok' || output !== undefined) return null;
  return `expected the ok of ${f} to carry the value it saw, got none; write null if there was no value, or pass --fields optional=value if the file leaves null out`;
}

/**
 * Rejects a read that was invoked with an argument, because the argument probably names the object
 * to read, and so belongs in `key`. The argument is allowed if it equals the read's result, or is a
 * zero value such as 0 or "".
 */
export function rejectReadArgument({ f, input, output, outcome }: Operation): string | null {
  if (outcome !== 'ok' || isZeroValue(input)) return null;
  const isSeveral = isTransaction(input) || (containsNull(input) && !isTuple(input));
  if (!isSeveral && !containsNull(input) && sameJson(input, output ?? null)) return null;
  const what = `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}`;
  if (isSeveral) return `${what}; ${MULTI_OBJECT_ADVICE}`;
  return isTuple(input)
    ? `${what}; pass --independent if it is a [key value] tuple of jepsen.independent`
    : `${what}; if it names what was read, write it as key`;
}

const MULTI_OBJECT_ADVICE =
  'this model checks operations on one object at a time, not on several. For those, pass --consistency (docs/check-transactions.md), or write a model of your own: docs/write-a-model.md';

/** Rejects a transaction over several objects, such as `[["w",1,5],["w",2,6]]`. */
export function rejectTransaction({ f, input }: Operation): string | null {
  if (!isList(input) || !isTransaction(input)) return null;
  return `expected the value of ${f} to be about one object, got ${JSON.stringify(input)}; ${MULTI_OBJECT_ADVICE}`;
}

/** True if the value is one that clients log for an unset field: null, 0, "", false or []. */
export function isZeroValue(value: Json | undefined): value is undefined | null {
  if (isList(value)) return value.length === 0;
  return value === undefined || value === null || value === 0 || value === '' || value === false;
}

/** True if a list or object contains null. Invocations often have null where a result will go. */
function containsNull(value: Json): boolean {
  return typeof value === 'object' && value !== null && Object.values(value).includes(null);
}

function isTuple(value: Json): boolean {
  return isList(value) && value.length === 2 && !isList(value[0]);
}

/** True for a list of Jepsen or Elle micro-operations, such as `[[":r",9,null]]`. */
function isTransaction(value: Json): boolean {
  const isPart = (part: Json) =>
    isList(part) && part.length === 3 && /^:?(r|w|append)$/.test(String(part[0]));
  return isList(value) && value.length > 0 && value.every(isPart);
}

/** Rejects an invocation that lacks its argument. */
export function rejectMissingArgument({ f, input }: Operation): string | null {
  return input === undefined ? `expected the invoke of ${f} to carry a value, got none` : null;
}

/** Rejects an argument to an operation that takes none. A zero value such as 0 or "" is allowed. */
export function rejectArgument({ f, input }: Operation): string | null {
  if (isZeroValue(input)) return null;
  return `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}`;
}

/** True for a plain acknowledgement such as "OK". Go clients log "" when there is no result. */
export function isConfirmation(answer: Json): boolean {
  return answer === true || answer === 'OK' || answer === 'ok' || answer === '';
}

/**
 * Rejects an unexpected answer to an operation that has no result, such as a write. The answer must
 * be absent, repeat the argument, or be an acknowledgement such as "OK".
 *
 * @param isCounted true if the answer may also be `CHANGED` or 1, the number of elements changed
 */
export function rejectDifferentAnswer(
  { f, input, output }: Operation,
  isCounted = false,
): string | null {
  if (output === undefined || output === null || sameJson(output, input ?? null)) return null;
  if (isConfirmation(output) || (isCounted && (output === 1 || isChanged(output)))) return null;
  const got = JSON.stringify(output);
  const sent = JSON.stringify(input ?? null);
  return `expected the ok of ${f} to carry what its invoke carried, ${sent}, got ${got}; ${adviseOnAnswer(output)}`;
}

/** Returns advice on how to fix an unexpected `answer`, for the end of an error message. */
export function adviseOnAnswer(answer: Json): string {
  return answer === false ? 'write fail if it did not happen' : 'leave out other answers';
}

/** Returns the message for a value of the wrong type. */
export function describeWrongType(what: string, type: string, value: Json | undefined): string {
  return `expected ${what} to be ${type}, got ${JSON.stringify(value ?? null)}`;
}
