import type { Json } from '../../core/history/event.ts';
import { TOO_DEEP } from '../../core/history/event-shape.ts';
import { jsonKey } from '../../core/history/json.ts';
import type { Outcome } from '../../core/history/operation.ts';
import { inferOutcome } from '../../core/history/timed-operation.ts';
import { findingIn, headOfError } from '../../core/models/failures.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import { LimitError } from '../file-format-error.ts';
import type { EndingField } from './fields.ts';
import { type FlagRole, getLastName, isObject, type Properties, type Reading } from './reading.ts';
import {
  classifyWord,
  findErrorWord,
  isNoError,
  LOCKS,
  PLACEHOLDERS,
  WRITES,
} from './vocabulary.ts';

/** How an operation ended. If `outcome` is undefined, the caller infers it from `error`. */
export interface OperationEnding {
  readonly outcome: Outcome | undefined;
  readonly error: string | undefined;
}

/**
 * Works out how an operation ended from its status and error fields, such as `status=503`,
 * `success=false` or `error=timeout`. An operation may have several of them.
 *
 * @throws SyntaxError if a field has an unknown value, or if fields contradict each other
 */
export function readEnding(
  f: string,
  endingFields: readonly EndingField[],
  reading: Reading,
): OperationEnding {
  const declared = readDeclaredEnding(f, endingFields, reading);
  if (declared !== null) return declared;
  let outcome: Outcome | undefined;
  let error: string | undefined;
  let status: string | undefined;
  let denied: OperationEnding | undefined;
  let isAcked = false;
  for (const field of endingFields) {
    const { name, kind, value } = field;
    if (findMeaning(field, reading) === 'ok' || PLACEHOLDERS.has(value)) continue;
    if (isFlag(field)) {
      if (!value) denied = chooseDenial(denied, interpretFalse(field, f));
      else if (kind === 'flag' && !LOCKS.includes(f)) isAcked = true;
    } else if (kind === 'error') error ??= readError(value === true ? name : value);
    else if (kind === 'status' && isObject(value)) error ??= readSpanError(value);
    else {
      const meaning = classify(field);
      if (meaning === 'unclear') status ??= toText(value);
      else if (outcome !== undefined && outcome !== meaning)
        throw createContradictionError(outcome, name, value);
      else outcome = meaning;
    }
  }
  error ??= status;
  if (isAcked) outcome ??= 'ok';
  // A request can succeed while its operation is denied, as in `status=200 acquired=false`.
  if (denied !== undefined && error === undefined && (outcome ?? 'ok') === 'ok') return denied;
  // `ok` may say only that an answer came, and the error what it was: `not found`.
  if (outcome === 'ok' && error !== undefined && (findingIn(error) ?? 'maybe') !== 'maybe')
    return { outcome: undefined, error };
  if (outcome === 'ok' && error !== undefined)
    throw createContradictionError(outcome, 'an error', error);
  return { outcome, error };
}

/**
 * Applies the `--fields` entries that declare a status to be a failure. For example, with
 * `fail=409`, an operation with `status=409` has failed, whatever its other fields say. Returns
 * null if no entry matches.
 */
export function readDeclaredEnding(
  f: string,
  endingFields: readonly EndingField[],
  reading: Reading,
): OperationEnding | null {
  for (const field of endingFields) {
    const meaning = findMeaning(field, reading) ?? 'ok';
    if (meaning === 'ok' || meaning === 'invoke') continue;
    if (meaning !== 'fail' && meaning !== 'info')
      return { outcome: inferOutcome(f, meaning), error: meaning };
    // With `fail=NotFound`, the user says that this status is a plain failure. Drop the error text,
    // or the model would take it as the answer "there is no such key". The same goes for `info`.
    const text = toText(field.value);
    return { outcome: meaning, error: findingIn(text) === null ? text : undefined };
  }
  return null;
}

function findMeaning(
  { name, value }: EndingField,
  { outcomes, paths }: Reading,
): string | undefined {
  if (outcomes.size === 0) return undefined;
  const text = toText(value);
  const exact = outcomes.get(text) ?? outcomes.get(headOfError(text));
  // A wildcard such as `ok=*` applies only to the outcome field, or to the error field if
  // `--fields` names no outcome field.
  const isNamed = name === (paths.get('outcome') ?? paths.get('error') ?? 'error');
  // `outcome=won,fail=false` says nothing about another flag, and neither does `invoke=false`.
  const isTaken = paths.has('outcome') || outcomes.get('false') === 'invoke';
  if (!isNamed) return typeof value === 'boolean' && isTaken ? undefined : exact;
  if (exact !== undefined) return exact;
  return [...outcomes].find(([word]) => word.includes('*') && matches(text, word))?.[1];
}

function matches(text: string, pattern: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop() ?? '';
  let at = text.startsWith(first) ? first.length : -1;
  for (const part of parts) {
    const found = at < 0 ? -1 : text.indexOf(part, at);
    at = found < 0 ? -1 : found + part.length;
  }
  return at >= 0 && text.slice(at).endsWith(last);
}

/** Whether a field says with true or false if an operation worked, as `swapped` or `success` do. */
export function isFlag({ kind, value }: EndingField): boolean {
  return typeof value === 'boolean' && kind !== 'error' && kind !== 'status';
}

/** Lists the flags of a record whose meaning `--fields` does not state. */
export function listOpenFlags(
  endingFields: readonly EndingField[],
  { outcomes, paths }: Reading,
): readonly EndingField[] {
  if (endingFields.length === 0) return endingFields;
  const areDeclared =
    outcomes.get('false') !== 'invoke' && (outcomes.has('false') || outcomes.has('true'));
  const isDeclared = ({ name, role }: EndingField) =>
    role !== undefined || (areDeclared && name === (paths.get('outcome') ?? name));
  return endingFields.filter((field) => isFlag(field) && !isDeclared(field));
}

/** Whether nothing but a flag that may be an answer keeps an operation from being `ok`. */
export function isDeniedByFlag(
  f: string,
  endingFields: readonly EndingField[],
  reading: Reading,
): boolean {
  const rest = endingFields.filter((field) => !isFlag(field) || field.role === 'acked');
  if (rest.length === endingFields.length) return false;
  if (readDeclaredEnding(f, endingFields, reading) !== null) return false;
  const { outcome = 'ok', error } = readEnding(f, rest, reading);
  return outcome === 'ok' && error === undefined;
}

/** What the name of a flag suggests that it says about an operation. */
export function guessFlagRole(
  { name, kind }: Pick<EndingField, 'name' | 'kind'>,
  f: string,
): FlagRole {
  // `applied=false` can also mean that the leader changed.
  const isComparison = f === 'cas' && !/applied/i.test(name);
  const isAnswer = kind !== 'flag' && (isAboutPresence(name) || isComparison);
  return isAnswer || LOCKS.includes(f) ? 'answer' : 'acked';
}

/** Whether a flag says by its name that the key had a value. */
export function isAboutPresence(name: string): boolean {
  return /found/i.test(getLastName(name));
}

/** Returns how an operation ended if its record says `acquired=false`, `found=false` or similar. */
function interpretFalse(field: EndingField, f: string): OperationEnding {
  const { name, role = guessFlagRole(field, f) } = field;
  if (role === 'acked') return { outcome: undefined, error: `${name}=false` };
  const refusal = KNOWN_OPERATIONS.get(f)?.refusal;
  if (refusal !== undefined) return { outcome: 'fail', error: refusal };
  if (LOCKS.includes(f)) return { outcome: 'fail', error: undefined };
  if (f === 'dequeue' || f === 'drain') return { outcome: undefined, error: 'empty' };
  if (isAboutPresence(name) || !WRITES.includes(f) || f === 'remove')
    return { outcome: undefined, error: 'not-found' };
  if (f === 'add') return { outcome: undefined, error: 'exists' };
  return { outcome: f === 'cas' ? 'mismatch' : 'fail', error: undefined };
}

/** An operation that got no answer has no mismatch either: `acked=false swapped=false`. */
function chooseDenial(first: OperationEnding | undefined, next: OperationEnding): OperationEnding {
  return first === undefined || next.error?.endsWith('=false') ? next : first;
}

/** Returns the error text, or undefined if the value means "no error". */
function readError(value: unknown): string | undefined {
  const text = value === null || value === undefined ? '' : toText(value);
  return isNoError(text) ? undefined : text;
}

/** Reads the error from an OpenTelemetry span status: `{"code":2,"message":"timeout"}`. */
function readSpanError({
  code,
  status_code,
  message,
  description,
}: Properties): string | undefined {
  const hasFailed = /^(?:2|(?:STATUS_CODE_)?ERROR)$/.test(toText(code ?? status_code ?? ''));
  return readError(message ?? description) ?? (hasFailed ? 'error' : undefined);
}

/**
 * Maps a status word or an HTTP code to an outcome: 200 gives `ok`. 503 gives `unclear`, which
 * means that something went wrong and the error text decides. Returns null for an unknown value.
 */
export function classifyStatus(value: unknown): Outcome | 'unclear' | null {
  if (typeof value === 'number') {
    if (value >= 200 && value < 300) return 'ok';
    return findingIn(String(value)) !== null || (value >= 500 && value < 600) ? 'unclear' : null;
  }
  if (typeof value === 'string' && /^\d{3} /.test(value))
    return classifyStatus(parseInt(value, 10));
  const word = classifyWord(value);
  // A status of `fail` is unclear, because many programs also log timeouts as `fail`.
  return word === 'fail' ? 'unclear' : word === 'invoke' || word === 'return' ? null : word;
}

function classify({ name, kind, value }: EndingField): Outcome | 'unclear' {
  const meaning = kind === 'outcome' && value === 'fail' ? value : classifyStatus(value);
  if (meaning !== null && kind !== 'flag') return meaning;
  const text = toText(value);
  const expected = kind === 'flag' ? 'true or false' : '"ok", "fail", "info" or "mismatch"';
  let fix = `if it is an error, pass --fields error=${name}; if it does not matter, ignore=${name}; or say what it means: ok=${text}, info=${text} or fail=${text}`;
  if (kind === 'flag') fix = `if it means something else, pass --fields ignore=${name}`;
  else if (kind === 'outcome')
    fix = `say in --fields what it means, as in ok=${text} or info=${text}`;
  // `WriteOk` is the tag of a result, and no answer.
  else if (
    /^result$/i.test(getLastName(name)) &&
    !findErrorWord(text) &&
    !/(?:[a-z]Ok|_ok)$/.test(text)
  ) {
    fix = `write what was answered as output, or pass --fields output=${name}`;
  }
  throw new SyntaxError(`expected ${name} to be ${expected}, got ${text}; ${fix}`);
}

function createContradictionError(outcome: Outcome, name: string, value: unknown): SyntaxError {
  const got = `${outcome} and ${name}, ${toText(value)}`;
  return new SyntaxError(`expected one outcome, got ${got}; leave out what is wrong`);
}

/**
 * Converts a key or an error to a string. Equal objects give equal strings.
 *
 * @throws SyntaxError if the value is nested too deeply
 */
export function toText(value: unknown): string {
  try {
    return typeof value === 'string' ? value : String(jsonKey((value ?? null) as Json));
  } catch (cause) {
    throw new LimitError(TOO_DEEP, { cause });
  }
}
