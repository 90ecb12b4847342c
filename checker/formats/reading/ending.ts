import type { Json } from '../../history/event.ts';
import { TOO_DEEP } from '../../history/event-shape.ts';
import { jsonKey } from '../../history/json.ts';
import type { Outcome } from '../../history/operation.ts';
import { outcomeAfter } from '../../history/timed-operation.ts';
import { findingIn, headOfError } from '../../models/failures.ts';
import { LimitError } from '../file-format-error.ts';
import type { Statement } from './fields.ts';
import { isObject, lastName, type Members, type Reading } from './reading.ts';
import { classifyWord, findErrorWord, isNoError, LOCKS, PLACEHOLDERS } from './vocabulary.ts';

/** How an operation ended. Without an outcome, its error decides. */
export interface Ending {
  readonly outcome: Outcome | undefined;
  readonly error: string | undefined;
}

/**
 * How an operation ended, from all fields of its record that say so.
 *
 * @throws SyntaxError if one of them cannot be interpreted, or if they contradict each other
 */
export function readEnding(f: string, statements: readonly Statement[], reading: Reading): Ending {
  const told = tellEnding(f, statements, reading);
  if (told !== null) return told;
  let outcome: Outcome | undefined;
  let error: string | undefined;
  let status: string | undefined;
  let denied: Ending | undefined;
  for (const statement of statements) {
    const { name, kind, value } = statement;
    if (findMeaning(statement, reading) === 'ok' || PLACEHOLDERS.has(value)) continue;
    const isAnswer =
      kind === 'answer' || kind === 'outcome' || (kind === 'flag' && LOCKS.includes(f));
    if (typeof value === 'boolean' && isAnswer) {
      if (!value) denied ??= deny(name, f);
    } else if (kind === 'error') error ??= errorIn(value === true ? name : value);
    else if (kind === 'status' && isObject(value)) error ??= errorInSpan(value);
    else {
      const said = classify(statement);
      if (said === 'unclear') status ??= value === false ? `${name}=false` : toText(value);
      else if (outcome !== undefined && outcome !== said) throw contradiction(outcome, name, value);
      else outcome = said;
    }
  }
  error ??= status;
  // That the request succeeded does not say that its answer was yes.
  if (denied !== undefined && error === undefined && (outcome ?? 'ok') === 'ok') return denied;
  if (outcome === 'ok' && error !== undefined) throw contradiction(outcome, 'an error', error);
  return { outcome, error };
}

/** The ending if `--fields` says that a word of the record means a failure. That counts more than all other fields. */
export function tellEnding(
  f: string,
  statements: readonly Statement[],
  reading: Reading,
): Ending | null {
  for (const statement of statements) {
    const meaning = findMeaning(statement, reading) ?? 'ok';
    if (meaning === 'ok' || meaning === 'invoke') continue;
    if (meaning !== 'fail' && meaning !== 'info')
      return { outcome: outcomeAfter(f, meaning), error: meaning };
    // The word must not say more than the user has allowed it to.
    const text = toText(statement.value);
    return { outcome: meaning, error: findingIn(text) === null ? text : undefined };
  }
  return null;
}

function findMeaning(
  { name, value }: Statement,
  { outcomes, places }: Reading,
): string | undefined {
  if (outcomes.size === 0) return undefined;
  const text = toText(value);
  const exact = outcomes.get(text) ?? outcomes.get(headOfError(text));
  // A pattern such as `ok=*` is meant for one field.
  const isNamed = name === (places.get('outcome') ?? places.get('error') ?? 'error');
  if (exact !== undefined || !isNamed) return exact;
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

/** What it means that an answer such as `acquired` or `found` is `false`. */
function deny(name: string, f: string): Ending {
  if (LOCKS.includes(f)) return { outcome: 'fail', error: undefined };
  if (/found/i.test(lastName(name))) {
    return { outcome: undefined, error: f === 'dequeue' || f === 'drain' ? 'empty' : 'not-found' };
  }
  // A command that was not applied may also have lost its leader.
  if (f === 'cas' && !/applied/i.test(name)) return { outcome: 'mismatch', error: undefined };
  return { outcome: undefined, error: `${name}=false` };
}

/** The text of an error; undefined if the value says that there was none. */
export function errorIn(value: unknown): string | undefined {
  const text = value === null || value === undefined ? '' : toText(value);
  return isNoError(text) ? undefined : text;
}

/** The error in the status of a span: `{"code":2,"message":"timeout"}`. */
function errorInSpan({ code, status_code, message, description }: Members): string | undefined {
  const hasFailed = /^(?:2|(?:STATUS_CODE_)?ERROR)$/.test(toText(code ?? status_code ?? ''));
  return errorIn(message ?? description) ?? (hasFailed ? 'error' : undefined);
}

/** What a status or a flag says; null if it is not known. */
export function classifyStatus(value: unknown): Outcome | 'unclear' | null {
  if (typeof value === 'number') {
    if (value >= 200 && value < 300) return 'ok';
    return findingIn(String(value)) !== null || (value >= 500 && value < 600) ? 'unclear' : null;
  }
  if (typeof value === 'string' && /^\d{3} /.test(value))
    return classifyStatus(parseInt(value, 10));
  const word = classifyWord(value);
  // As a status, `fail` is often written after a timeout too.
  return word === 'fail' ? 'unclear' : word === 'invoke' || word === 'return' ? null : word;
}

function classify({ name, kind, value }: Statement): Outcome | 'unclear' {
  if (kind === 'flag' && typeof value === 'boolean') return value ? 'ok' : 'unclear';
  const said = kind === 'outcome' && value === 'fail' ? value : classifyStatus(value);
  if (said !== null && kind !== 'flag') return said;
  const text = toText(value);
  const expected = kind === 'flag' ? 'true or false' : '"ok", "fail", "info" or "mismatch"';
  let fix = `if it is an error, pass --fields error=${name}; if it does not matter, ignore=${name}; or say what it means: ok=${text}, info=${text} or fail=${text}`;
  if (kind === 'flag') fix = `if it means something else, pass --fields ignore=${name}`;
  else if (kind === 'outcome')
    fix = `say in --fields what it means, as in ok=${text} or info=${text}`;
  else if (/^result$/i.test(lastName(name)) && findErrorWord(text) === undefined) {
    fix = `write what was answered as output, or pass --fields output=${name}`;
  }
  throw new SyntaxError(`expected ${name} to be ${expected}, got ${text}; ${fix}`);
}

function contradiction(outcome: Outcome, name: string, value: unknown): SyntaxError {
  const got = `${outcome} and ${name}, ${toText(value)}`;
  return new SyntaxError(`expected one outcome, got ${got}; leave out what is wrong`);
}

/**
 * The text of a key or an error. Objects with equal members have equal texts.
 *
 * @throws SyntaxError if it is nested too deeply
 */
export function toText(value: unknown): string {
  try {
    return typeof value === 'string' ? value : String(jsonKey((value ?? null) as Json));
  } catch (cause) {
    throw new LimitError(TOO_DEEP, { cause });
  }
}
