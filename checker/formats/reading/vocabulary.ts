import { type Finding, findingIn } from '../../models/failures.ts';

/**
 * The words and names that are understood without `--fields`, in every format. A file is never read with one of them
 * unnoticed, and what is not here is judged by its contents: see `suspect.ts`. So these lists need not grow.
 */

/** What a word says about an operation. `return`: it has ended. `unclear`: its error decides. */
export type WordKind = 'invoke' | 'return' | 'ok' | 'fail' | 'info' | 'mismatch' | 'unclear';

type Lookup<T> = (word: string) => T | undefined;

const WORDS = byWord<WordKind>({
  invoke:
    'invoke invoked invocation call called begin start started request requested req send sent issue',
  return: 'return returned end ended response reply completion',
  ok: 'ok okay success successful succeeded done complete completed finish finished',
  fail: 'fail',
  info: 'info',
  mismatch: 'mismatch',
  unclear: `err error failed failure exception timeout timedout unknown indeterminate maybe crash crashed lost
    canceled cancelled abort aborted interrupted disconnected unavailable deadlineexceeded invalidargument internal
    permissiondenied resourceexhausted failedprecondition outofrange unimplemented dataloss unauthenticated`,
});

/** What stores call their operations, by the names that the models of registers have for them. */
export const registerOperation: Lookup<string> = byWord({
  read: 'read get load fetch select lookup query',
  write: 'write put set store insert update save upsert',
  cas: 'cas compareandswap compareandset',
  delete: 'delete del',
});

/** The table of errors, as `--fields` names them. */
export const ERRORS: Readonly<Record<Finding, string>> = {
  ...{ 'other value': 'mismatch', empty: 'empty', 'not found': 'not-found', exists: 'exists' },
  ...{ 'other version': 'ErrVersion', maybe: 'ErrMaybe', locked: 'locked', 'not held': 'not-held' },
};

/** The operations of all models. Reads have no argument; writes have one that a later answer can show. */
export const READS: readonly unknown[] = ['read', 'get', 'dequeue', 'drain'];
export const WRITES: readonly unknown[] = ['write', 'put', 'cas', 'append', 'add', 'enqueue'];
export const ACQUIRES: readonly unknown[] = ['acquire', 'lock'];
export const LOCKS: readonly unknown[] = [...ACQUIRES, 'release', 'unlock'];
export const ALL_OPERATIONS: readonly unknown[] = [
  ...[...READS, ...WRITES, ...LOCKS, 'delete', 'remove', 'contains'],
];

/** What R, pandas and spreadsheets write for a missing value. Unlike `NULL`, these may be values too. */
export const PLACEHOLDERS: ReadonlySet<unknown> = new Set(
  'NA N/A n/a #N/A <NA> NaN nan NaT -'.split(' '),
);

/** What loggers call the time of a record. */
export const TIME_NAME: RegExp = /^(?:@?(?:time|timestamp|ts)|@t)$/i;
/** What programs call the value that a cas expects, and the one that it writes. */
export const CAS_NAMES: readonly RegExp[] = [
  /^(?:expect(?:ed)?|from|old|prev(?:ious)?|compare|current|before)(?:_?value)?$/i,
  /^(?:to|new|next|desired|update|replacement|swap|set|after)(?:_?value)?$/i,
];

/** How a field says how an operation ended. An `answer` is the answer itself, such as whether a lock was acquired. */
export type EndingKind = 'outcome' | 'status' | 'flag' | 'answer' | 'error';

/** What a field with this name says about the end of an operation, whatever its value is. */
export const classifyField: Lookup<EndingKind> = byWord({
  outcome: 'outcome',
  status: 'status result code statuscode httpstatus',
  flag: 'ok success',
  error: 'error err errormessage errorcode exception failure failed timedout',
});
const FLAG_NAMES = byWord<EndingKind>({
  flag: 'ok success successful succeeded acked acknowledged committed',
  answer:
    'acquired granted obtained won swapped exchanged matched replaced updated changed modified applied found',
});

/** How programs write that there was no error. HTTP has 200 to 299. `{}` is an error that lost its text in JSON. */
const NO_ERROR =
  /^(?:|0|2\d\d(?: [a-z ]+)?|false|f|no?|none|nil|<nil>|null|undefined|no.?error|\[(?:null|"")?\])$/i;
const LIKE_ERROR =
  /err(?:or)?(?![a-z])|exception|fail|timed?.?out|exceeded|refused|reset|denied|unavailable|cancel|abort|closed|lost|exhausted|invalid|unreachable|interrupted|conflict|reject/i;

/** What a type or a status says; null if it is not known. */
export function classifyWord(word: unknown): WordKind | null {
  if (typeof word !== 'string') return null;
  return WORDS(word) ?? (findingIn(word) === null ? null : 'unclear');
}

/** What it says if it is true or false, as `isUnknown` or `acked`. A `timeout` of 5000 is only a setting. */
export function classifyFlag(name: string): EndingKind | undefined {
  const word = name.replace(/^(?:is|has|was)(?=[A-Z_])_?/, '');
  return WORDS(word) === 'unclear' || word === 'fail' ? 'error' : FLAG_NAMES(word);
}

/** A flag as databases and spreadsheets write it; undefined if it is none. */
export function toTruth(value: unknown): boolean | undefined {
  const [word, yes] =
    /^(?:(1|t|true|y|yes)|0|f|false|n|no)$/i.exec(typeof value === 'object' ? '' : `${value}`) ??
    [];
  return word === undefined ? undefined : yes !== undefined;
}

/** Whether the text in a field for errors says that there was none. */
export function isNoError(text: string): boolean {
  return NO_ERROR.test(text) || PLACEHOLDERS.has(text) || WORDS(text) === 'ok';
}

/** The part of a text that seems to say that something went wrong, as `Reset` in `ConnectionReset`. */
export function findErrorWord(text: string): string | undefined {
  return LIKE_ERROR.exec(text)?.[0] ?? (WORDS(text) === 'unclear' ? text : undefined);
}

/** Makes a lookup in which case, spaces, hyphens and underscores do not count. */
function byWord<T extends string>(lists: Partial<Record<T, string>>): Lookup<T> {
  const map = new Map<string, T>();
  for (const [meaning, words] of Object.entries<string | undefined>(lists)) {
    for (const word of words?.split(/\s+/) ?? []) map.set(word, meaning as T);
  }
  return (word) => map.get(word) ?? map.get(word.toLowerCase().replaceAll(/[\s_-]/g, ''));
}
