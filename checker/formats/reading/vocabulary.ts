import { type FailureMeaning, findingIn } from '../../core/models/failures.ts';
import { namedModels } from '../../core/models/index.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import type {
  AnswerKind,
  DeclaredOperations,
  OperationSpec,
} from '../../core/models/operation-table.ts';
import { memoize } from '../values/memoize.ts';

/**
 * The words and field names that the reader understands in every format without `--fields`. Each
 * guess based on these lists is reported to the user. The lists need not be complete: for a field
 * with an unknown name, `choice/unused-fields.ts` offers the roles that its values allow.
 */

/**
 * The meaning of a type or status value.
 *
 * - `return`: the operation completed, with any outcome
 * - `unclear`: something went wrong, and the error text decides the outcome
 */
type WordKind = 'invoke' | 'return' | 'ok' | 'fail' | 'info' | 'mismatch' | 'unclear';

type Lookup<T> = (word: string) => T | undefined;

const WORDS = createLookup<WordKind>({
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

/** Maps common operation names, such as `get` or `set`, to those of the register models. */
export const toRegisterOperation: Lookup<string> = createLookup({
  read: 'read get load fetch select lookup query',
  write: 'write put set store insert update save upsert',
  cas: 'cas compareandswap compareandset',
  delete: 'delete del',
});

/** Maps each known error to its keyword in `--fields`, such as `not-found` in `not-found=404`. */
export const ERRORS: Readonly<Record<FailureMeaning, string>> = {
  'other value': 'mismatch',
  empty: 'empty',
  'not found': 'not-found',
  exists: 'exists',
  'other version': 'ErrVersion',
  maybe: 'ErrMaybe',
  locked: 'locked',
  'not held': 'not-held',
};

/** The operations that take no argument and return a value. */
export const READS: readonly unknown[] = selectOperations(
  (spec) => spec.answer === 'value' && spec.arguments === 0,
);
/** The operations that change the object, and need an argument for that. */
export const WRITES: readonly unknown[] = selectOperations(
  (spec) => !spec.isReadOnly && spec.arguments > 0,
);
/** The operations that change the object and answer with its value, and their plain forms. */
export const WITH_ANSWER: ReadonlyMap<unknown, readonly string[]> = new Map(
  selectOperations(({ answer }) => answer === 'before' || answer === 'after').map((f) => [
    f,
    namedModels.flatMap(({ operations }) => operations?.get(f)?.formOf ?? []),
  ]),
);
export const LOCKS: readonly unknown[] = selectOperations(({ answer }) => answer === 'granted');
export const ACQUIRES: readonly unknown[] = selectOperations(
  ({ answer, aliasOf }, f) => answer === 'granted' && (aliasOf ?? f) !== 'release',
);
export const ALL_OPERATIONS: readonly unknown[] = [...KNOWN_OPERATIONS.keys()];

function selectOperations(matches: (spec: OperationSpec, f: string) => boolean): string[] {
  return [...KNOWN_OPERATIONS].flatMap(([f, spec]) => (matches(spec, f) ? f : []));
}

/** What an operation answers in a model, or else in the first built-in model that has it. */
export function findAnswerKind(f: string, table?: DeclaredOperations): AnswerKind | undefined {
  return (table?.get(f) ?? KNOWN_OPERATIONS.get(f))?.answer;
}

/** Whether the model checks the store's no to this operation, as for a cas or a try-lock. */
export function isAttempt(f: string): boolean {
  const spec = KNOWN_OPERATIONS.get(f);
  return spec?.answer === 'swapped' || spec?.refusal !== undefined;
}

/** Whether the store may refuse the operation, as it may a cas or an acquire. */
export function isConditional(f: string): boolean {
  return isAttempt(f) || LOCKS.includes(f);
}

/** Strings that usually mean "no value" in tables from R, pandas or spreadsheets. */
export const PLACEHOLDERS: ReadonlySet<unknown> = new Set(
  'NA N/A n/a #N/A <NA> NaN nan NaT -'.split(' '),
);

/** Common names of a log record's timestamp. */
export const TIME_NAME: RegExp = /^(?:@?(?:time|timestamp|ts)|@t)$/i;
/** Common field names for the arguments of a cas: first the expected value, then the new one. */
export const CAS_NAMES: readonly RegExp[] = [
  /^(?:expect(?:ed)?|from|old|prev(?:ious)?|compare|current|before)(?:_?value)?$/i,
  /^(?:to|new|next|desired|update|replacement|swap|set|after)(?:_?value)?$/i,
];

/**
 * The ways in which a field can say how an operation ended. Examples:
 *
 * - `outcome`: `outcome=info`
 * - `status`: `status=503`
 * - `flag`: `success=false`
 * - `answer`: `acquired=false`, where the request worked but the store said no
 * - `error`: `error=timeout`
 */
export type EndingKind = 'outcome' | 'status' | 'flag' | 'answer' | 'error';

/**
 * Classifies a status or error field by its name: `statusCode` gives 'status', and `err` gives
 * 'error'. Returns undefined for an unknown name.
 */
export const classifyField: Lookup<EndingKind> = createLookup({
  outcome: 'outcome',
  status: 'status result code statuscode httpstatus',
  flag: 'ok success',
  error: 'error err errormessage errorcode exception failure failed timedout',
});
const FLAG_NAMES = createLookup<EndingKind>({
  flag: 'ok success successful succeeded acked acknowledged committed',
  answer:
    'acquired granted obtained won swapped exchanged matched replaced updated changed modified applied found',
});

/**
 * Matches values that mean "no error". `{}` is not one of them, because many error objects become
 * `{}` in JSON.
 */
const NO_ERROR =
  /^(?:|0|2\d\d(?: [a-z ]+)?|false|f|no?|none|nil|<nil>|null|undefined|no.?error|\[(?:null|"")?\])$/i;
const LIKE_ERROR =
  /err(?:or)?(?![a-z])|exception|fail|timed?.?out|exceeded|refused|reset|denied|unavailable|cancel|abort|closed|lost|exhausted|invalid|unreachable|interrupted|conflict|reject/i;

/** Classifies the value of a type or status field. Returns null if the word is unknown. */
export function classifyWord(word: unknown): WordKind | null {
  if (typeof word !== 'string') return null;
  return WORDS(word) ?? (findingIn(word) === null ? null : 'unclear');
}

/**
 * Classifies a boolean field by its name: `acked` gives 'flag', `acquired` gives 'answer', and
 * `timedOut` gives 'error'. Returns undefined for an unknown name.
 */
export function classifyFlag(name: string): EndingKind | undefined {
  const word = name.replace(/^(?:is|has|was)(?=[A-Z_])_?/, '');
  return WORDS(word) === 'unclear' || word === 'fail' ? 'error' : FLAG_NAMES(word);
}

/** Parses a boolean as databases and spreadsheets write it. Returns undefined for other values. */
export function parseBoolean(value: unknown): boolean | undefined {
  const [word, yes] =
    /^(?:(1|t|true|y|yes)|0|f|false|n|no)$/i.exec(typeof value === 'object' ? '' : `${value}`) ??
    [];
  return word === undefined ? undefined : yes !== undefined;
}

/** Whether the value of an error field means "no error". */
export function isNoError(text: string): boolean {
  return NO_ERROR.test(text) || PLACEHOLDERS.has(text) || WORDS(text) === 'ok';
}

/** Finds the part of a text that suggests an error, such as `Reset` in `ConnectionReset`. */
export function findErrorWord(text: string): string | undefined {
  return LIKE_ERROR.exec(text)?.[0] ?? (WORDS(text) === 'unclear' ? text : undefined);
}

/** Creates a word lookup that ignores case, spaces, hyphens and underscores. */
function createLookup<T extends string>(lists: Partial<Record<T, string>>): Lookup<T> {
  const map = new Map<string, T>();
  for (const [meaning, words] of Object.entries<string | undefined>(lists)) {
    for (const word of words?.split(/\s+/) ?? []) map.set(word, meaning as T);
  }
  return memoize((word) => map.get(word.toLowerCase().replaceAll(/[\s_-]/g, '')));
}
