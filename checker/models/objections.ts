import type { Json } from '../history/event.ts';
import { isList, sameJson } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

// Each function returns an objection to an operation, for `Model.objection`, or null.

/** An operation that the model does not support. */
export function unknownOperation({ f }: Operation, known: readonly string[]): string | null {
  return known.includes(f) ? null : `expected f to be one of ${known.join(', ')}, got '${f}'`;
}

/** An `ok` without the value that it saw. */
export function missingAnswer({ f, outcome, output }: Operation): string | null {
  if (outcome !== 'ok' || output !== undefined) return null;
  return `expected the ok of ${f} to carry the value it saw, got none; write null if there was no value, or pass --fields optional=value if the file leaves null out`;
}

/**
 * A read that was invoked with a value. Some histories repeat the result in the invocation, and
 * some loggers write the zero value of their language. Everything else names registers, which the
 * model would misread.
 */
export function unexpectedArgument({ f, input, output, outcome }: Operation): string | null {
  if (outcome !== 'ok' || isZero(input)) return null;
  const isSeveral = isTransaction(input) || (hasGaps(input) && !isTuple(input));
  if (!isSeveral && !hasGaps(input) && sameJson(input, output ?? null)) return null;
  const what = `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}`;
  if (isSeveral) return `${what}; ${SEVERAL}`;
  return isTuple(input)
    ? `${what}; pass --independent if it is a [key value] tuple of jepsen.independent`
    : `${what}; if it names what was read, write it as key`;
}

const SEVERAL =
  'this model checks operations on one object at a time, not on several. For those, pass --consistency (docs/check-transactions.md), or write a model of your own: docs/write-a-model.md';

/** A write of several objects, as a transaction: `[["w",1,5],["w",2,6]]`. */
export function severalAtOnce({ f, input }: Operation): string | null {
  if (!isList(input) || !isTransaction(input)) return null;
  return `expected the value of ${f} to be about one object, got ${JSON.stringify(input)}; ${SEVERAL}`;
}

/** Whether it is what a language writes for a value that was never set. */
export function isZero(value: Json | undefined): value is undefined | null {
  if (isList(value)) return value.length === 0;
  return value === undefined || value === null || value === 0 || value === '' || value === false;
}

/** Whether it has places for values that are not known yet. */
function hasGaps(value: Json): boolean {
  return typeof value === 'object' && value !== null && Object.values(value).includes(null);
}

function isTuple(value: Json): boolean {
  return isList(value) && value.length === 2 && !isList(value[0]);
}

/** Whether it is a list of micro-operations of Jepsen and Elle, such as `[":r",9,null]`. */
function isTransaction(value: Json): boolean {
  const isPart = (part: Json) =>
    isList(part) && part.length === 3 && /^:?(r|w|append)$/.test(String(part[0]));
  return isList(value) && value.length > 0 && value.every(isPart);
}

/** An invoke without a value. */
export function missingValue({ f, input }: Operation): string | null {
  return input === undefined ? `expected the invoke of ${f} to carry a value, got none` : null;
}

/**
 * An invoke with a value, although the operation takes none. The zero value of a language is
 * allowed.
 */
export function unexpectedValue({ f, input }: Operation): string | null {
  if (isZero(input)) return null;
  return `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}`;
}

/**
 * Whether an answer only says that it worked. Go writes an empty text for an answer that was never
 * set.
 */
export function isConfirmation(answer: Json): boolean {
  return answer === true || answer === 'OK' || answer === 'ok' || answer === '';
}

/**
 * An `ok` that carries a different value than its invoke. It may also carry none, or say that it
 * worked.
 *
 * @param isCounted whether stores answer how many elements they changed: 1
 */
export function differentAnswer({ f, input, output }: Operation, isCounted = false): string | null {
  if (output === undefined || output === null || sameJson(output, input ?? null)) return null;
  if (isConfirmation(output) || (isCounted && output === 1)) return null;
  const [got, sent] = [JSON.stringify(output), JSON.stringify(input ?? null)];
  return `expected the ok of ${f} to carry what its invoke carried, ${sent}, got ${got}; ${otherAnswer(output)}`;
}

/** What to do about an answer that no model can check. */
export function otherAnswer(answer: Json): string {
  return answer === false ? 'write fail if it did not happen' : 'leave out other answers';
}

/** A value of the wrong type. */
export function wrongType(what: string, type: string, value: Json | undefined): string {
  return `expected ${what} to be ${type}, got ${JSON.stringify(value ?? null)}`;
}
