import type { Outcome } from '../../history/operation.ts';
import { findingIn } from '../../models/failures.ts';
import { textOf } from '../jsonl/jsonl-event.ts';
import { lastName } from '../unread/harmless.ts';

/** How an operation ended, as far as its record says so. */
export interface Ending {
  readonly outcome: Outcome | undefined;
  readonly error: string | undefined;
}

type Kind = 'outcome' | 'word' | 'status' | 'flag' | 'answer' | 'error';

/** If one of these is `true` or a text, something went wrong. */
const ERRORS = [
  ...['error', 'err', 'Error', 'Err', 'errorMessage', 'error_message', 'errorCode', 'error_code'],
  ...['exception', 'failure', 'failed', 'timedOut', 'timed_out'],
];
/** The members of a record that say how its operation ended. */
const MEMBERS: ReadonlyMap<string, Kind> = new Map<string, Kind>([
  ['outcome', 'outcome'],
  ['type', 'word'],
  ['status', 'status'],
  ['result', 'status'],
  ['statusCode', 'status'],
  ['status_code', 'status'],
  ['httpStatus', 'status'],
  ['http_status', 'status'],
  ['code', 'status'],
  ['ok', 'flag'],
  ['success', 'flag'],
  ...ERRORS.map((name) => [name, 'error'] as const),
]);
const OF_LOCKS = /^(?:acquire|lock|release|unlock)$/i;
const OUTCOMES: readonly Outcome[] = ['ok', 'fail', 'info', 'mismatch'];
const SUCCESS = /^(?:okay|success|successful|succeeded|done|completed?|finished)$/;
/** After these, nobody knows whether the operation happened. */
const UNCLEAR =
  /^(?:err|error|fail|failed|failure|exception|time-?out|timed-?out|unknown|indeterminate|maybe|crash|crashed|cancell?ed|abort|aborted|interrupted|disconnected|unavailable)$/;
/** What gRPC calls the errors after which nobody knows either, without hyphens. */
const GRPC =
  /^(?:deadlineexceeded|invalidargument|permissiondenied|resourceexhausted|failedprecondition|outofrange|unimplemented|internal|dataloss|unauthenticated)$/;
/** Other texts that are errors, as far as one can see. */
const LIKE_ERROR =
  /err(?:or)?(?![a-z])|exception|fail|time-?d?-?out|exceeded|refused|reset|denied|unavailable|cancel|abort|closed|lost|exhausted|invalid|unreachable|interrupted|conflict/i;
/** What flags with other names say that an operation succeeded, if they are `true`. */
const SUCCESS_FLAG = /^(?:ok|success|successful|succeeded|acked|acknowledged|committed)$/;
/** Flags that are the answer itself: whether a lock was acquired, or a value swapped or found. */
const ANSWER_FLAG =
  /^(?:acquired|granted|obtained|won|swapped|exchanged|matched|replaced|updated|changed|modified|applied|found)$/;
/** How programs write that there was no error. HTTP has 200 to 299. */
const NO_ERROR = /^(?:|0|2\d\d|false|ok|success|none|nil|<nil>|null|undefined)$/i;

/**
 * How an operation ended, from all members of its record that say so. If there is only an error, the outcome
 * depends on it: see `outcomeAfter`.
 *
 * @param skipped a member that was understood already
 * @returns what cannot be interpreted, if it is a text
 */
export function endingOf(record: object, skipped?: string): Ending | string {
  let outcome: Outcome | undefined;
  let error: string | undefined;
  let status: string | undefined;
  let denied: Ending | undefined;
  const { f } = record as { readonly f?: unknown };
  for (const name in record) {
    const value: unknown = (record as Readonly<Record<string, unknown>>)[name];
    if (value === null || value === undefined || name === skipped) continue;
    const kind = kindOf(name, value);
    if (kind === undefined) continue;
    const isAnswer = kind === 'answer' || (kind === 'flag' && OF_LOCKS.test(String(f)));
    if (typeof value === 'boolean' && (isAnswer || kind === 'outcome')) {
      if (!value) denied ??= deniedBy(lastName(name), String(f));
      continue;
    }
    if (kind === 'error') {
      error ??= errorIn(value === true ? name : value);
      continue;
    }
    if (kind === 'status' && typeof value === 'object') {
      error ??= errorInSpan(value);
      continue;
    }
    const said = saidBy(value, kind);
    if (said === null) return refusalOf(name, kind, value);
    if (said === 'unclear') status ??= shown(value);
    else if (outcome !== undefined && outcome !== said) return contradiction(outcome, name, value);
    else outcome = said;
  }
  error ??= status;
  // That the request succeeded does not say that its answer was yes.
  if (denied !== undefined && error === undefined && (outcome ?? 'ok') === 'ok') return denied;
  if (outcome === 'ok' && error !== undefined) return contradiction(outcome, 'an error', error);
  return { outcome, error };
}

/**
 * What a member says about the end of an operation, by its name.
 *
 * @returns undefined if it says nothing
 */
export function kindOf(name: string, value: unknown): Kind | undefined {
  const own = lastName(name);
  const known = own === 'type' && own !== name ? undefined : MEMBERS.get(own);
  return known ?? (typeof value === 'boolean' ? kindOfFlag(own) : undefined);
}

/** What it means that an answer such as `acquired` or `found` is `false`. */
function deniedBy(name: string, f: string): Ending {
  if (OF_LOCKS.test(f)) return { outcome: 'fail', error: undefined };
  if (/found/i.test(name)) {
    return { outcome: undefined, error: /^(?:dequeue|drain)$/i.test(f) ? 'empty' : 'not-found' };
  }
  // A command that was not applied may also have lost its leader.
  const isMismatch = /^cas$/i.test(f) && !/applied/i.test(name);
  return isMismatch
    ? { outcome: 'mismatch', error: undefined }
    : { outcome: undefined, error: 'false' };
}

/** The text of an error; undefined if the value says that there was none. */
export function errorIn(value: unknown): string | undefined {
  const text = value === null || value === undefined ? '' : shown(value);
  return NO_ERROR.test(text) ? undefined : text;
}

/** The error in the status of a span: `{"code":2,"message":"timeout"}`. */
function errorInSpan(status: object): string | undefined {
  const { code, status_code, message, description } = status as Readonly<Record<string, unknown>>;
  const hasFailed = /^(?:2|(?:STATUS_CODE_)?ERROR)$/.test(String(code ?? status_code));
  return errorIn(message ?? description) ?? (hasFailed ? 'error' : undefined);
}

/** What a flag such as `timeout`, `isUnknown` or `acked` is about. A `timeout` of 5000 is a setting. */
function kindOfFlag(name: string): Kind | undefined {
  const word = name
    .replace(/^(?:is|has|was)(?=[A-Z_])_?/, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])|_/g, '-')
    .toLowerCase();
  if (UNCLEAR.test(word)) return 'error';
  if (ANSWER_FLAG.test(word)) return 'answer';
  return SUCCESS_FLAG.test(word) ? 'flag' : undefined;
}

/** What a word says about an operation; null if it is not known. */
export function wordOf(value: unknown, isStatus: boolean): Outcome | 'unclear' | null {
  if (isStatus && typeof value === 'number') {
    if (value >= 200 && value < 300) return 'ok';
    // In HTTP, nothing was found, or the server failed.
    return value === 404 || (value >= 500 && value < 600) ? 'unclear' : null;
  }
  if (typeof value !== 'string') return null;
  const word = value
    .trim()
    .toLowerCase()
    .replaceAll(/[\s_]+/g, '-');
  // As a status, `fail` is often written after a timeout too.
  const outcome = OUTCOMES.find((one) => one === word);
  if (outcome !== undefined && !(isStatus && word === 'fail')) return outcome;
  if (SUCCESS.test(word)) return 'ok';
  if (isStatus && GRPC.test(word.replaceAll('-', ''))) return 'unclear';
  return UNCLEAR.test(word) || findingIn(value) !== null ? 'unclear' : null;
}

/** Whether a value seems to say what went wrong, such as `ConnectionReset`. */
export function looksLikeError(value: unknown): boolean {
  if (typeof value !== 'string') return false;
  return LIKE_ERROR.test(value) || wordOf(value, true) === 'unclear';
}

function saidBy(value: unknown, kind: Kind): Outcome | 'unclear' | null {
  if (kind === 'outcome') return OUTCOMES.find((one) => one === value) ?? null;
  if (kind !== 'flag') return wordOf(value, kind === 'status');
  return typeof value === 'boolean' ? (value ? 'ok' : 'unclear') : null;
}

function refusalOf(name: string, kind: Kind, value: unknown): string {
  const expected = kind === 'flag' ? 'true or false' : '"ok", "fail", "info" or "mismatch"';
  const place = name.replace(/^\./, '');
  return `expected ${place} to be ${expected}, got ${shown(value)}; ${fixOf(place, kind, value)}`;
}

function fixOf(place: string, kind: Kind, value: unknown): string {
  if (lastName(place) === 'result' && !looksLikeError(value)) {
    return `write what was answered as output, or pass --fields output=${place}`;
  }
  if (kind === 'flag') return `if it means something else, pass --fields ignore=${place}`;
  // Its place may have another name.
  if (kind === 'outcome') {
    return 'if it is an error or a code, name its place error= in --fields, not outcome=';
  }
  return `if it is an error, pass --fields error=${place}; if it does not matter, ignore=${place}`;
}

function contradiction(outcome: Outcome, name: string, value: unknown): string {
  return `expected one outcome, got ${outcome} and ${name}, ${shown(value)}; leave out what is wrong`;
}

function shown(value: unknown): string {
  const text = textOf(value);
  return typeof text === 'string' ? text : 'a value that is nested too deeply';
}
