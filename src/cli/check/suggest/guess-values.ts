import {
  classifyStatus,
  isAboutPresence,
  toText,
} from '../../../../checker/formats/reading/ending.ts';
import {
  getLastName,
  isObject,
  type Reading,
} from '../../../../checker/formats/reading/reading.ts';
import {
  CAS_NAMES,
  classifyField,
  classifyFlag,
  findErrorWord,
  isNoError,
  LOCKS,
  READS,
  toRegisterOperation,
  WRITES,
} from '../../../../checker/formats/reading/vocabulary.ts';
import type { Json } from '../../../../checker/history/event.ts';
import { isConfirmation } from '../../../../checker/models/objections.ts';
import type { Entries } from './entries.ts';
import { findValueFields, OUTPUT, type ValueFields } from './find-value-fields.ts';
import { type Kinds, nameOperations, type Variant } from './guess-operations.ts';
import { hasName, listColumns, listValues, type SampledOperation, TYPE_NAME } from './sample.ts';

/** Each pair of fields is compared, so their number is limited. */
const MAX_COLUMNS = 60;
/** A field with more distinct words than this holds error texts, and not outcomes. */
const MAX_OUTCOMES = 8;

/**
 * Finds the arguments, answers and outcomes of operations, and adds their entries.
 *
 * @returns the ways to name the operations, one for each model that may fit
 */
export function guessValues(
  all: readonly SampledOperation[],
  entries: Entries,
  reading: Reading,
  model: string | undefined,
): Variant[] {
  const ends = all.map(({ end }) => end);
  const columns = listColumns(all.flatMap(({ call, end }) => [call, end]));
  const endings = columns.filter(
    (path) => !entries.isTaken(path) && isEnding(path, listValues(ends, path)),
  );
  const answered = all.filter((one) => one.end !== undefined && !hasTrouble(one, endings, entries));
  const free = columns.filter((path) => {
    const values = listValues(
      all.flatMap(({ call, end }) => [call, end]),
      path,
    );
    const isFlag = values.every((value) => typeof value === 'boolean') && !hasName(path, OUTPUT);
    const holdsRole = [...entries.paths.values()].some((one) => one.startsWith(`${path}.`));
    return (
      !entries.isTaken(path) &&
      !endings.includes(path) &&
      !isFlag &&
      (!holdsRole || !values.every(isObject))
    );
  });
  const kinds: Kinds = new Map();
  for (const { word } of all) {
    const named = reading.operations.get(word);
    kinds.set(word, named ?? toRegisterOperation(word) ?? word.toLowerCase());
  }
  const fields = findValueFields(all, answered, free.slice(0, MAX_COLUMNS), kinds, reading, model);
  const { input, output } = fields;
  if (input === output && input !== undefined) entries.paths.set('value', input);
  else {
    if (input !== undefined) entries.paths.set('input', input);
    if (output !== undefined) entries.paths.set('output', output);
  }
  if ((input ?? output) === undefined && ![...kinds.values()].every((f) => LOCKS.includes(f)))
    entries.unclear.push('the place of value');
  const rest = free.filter(
    (path) =>
      !entries.isTaken(path) && !input?.startsWith(`${path}.`) && !output?.startsWith(`${path}.`),
  );
  const written = new Set(
    all.filter(({ word }) => !fields.reads.has(word)).map(({ call }) => readText(call, input)),
  );
  const answers = answered
    .filter(({ word }) => fields.reads.has(word))
    .map(({ end }) => end?.get(output ?? ''));
  const findOwn = (word: string) => listOwnColumns(all, rest, word);
  const facts = { operations: all, input, output, reads: fields.reads, written, answers, findOwn };
  const variants = nameOperations(facts, kinds, entries, reading, model);
  const byKind = (f: string) => all.filter(({ word }) => kinds.get(word) === f);
  const expected = guessCas(byKind('cas'), findOwn, input, rest, entries);
  guessOutcomes(all, endings, kinds, output, entries, reading);
  return variants.flatMap((variant) => {
    const zeros = guessZeros(
      all,
      answered,
      kinds,
      { ...fields, expected },
      variant.model ?? model,
      entries,
    );
    const own = guessOwnAnswers(answered, variant, fields, findOwn, written);
    const first = { ...variant, entries: [...variant.entries, ...zeros, ...own.entries] };
    if (own.unchecked.length === 0) return first;
    const assumed = [
      ...first.assumed,
      `the answers of ${own.unchecked.join(' and ')} need no check`,
    ];
    return [
      first,
      {
        ...first,
        assumed,
        entries: [...first.entries, ...own.unchecked.map((f) => `${f}.output=`)],
      },
    ];
  });
}

/** Lists the columns that only the operations with this word fill. */
function listOwnColumns(
  all: readonly SampledOperation[],
  columns: readonly string[],
  word: string,
) {
  return columns.filter((path) => {
    const fills = ({ call, end }: SampledOperation) => Boolean(call.get(path) || end?.get(path));
    return all.some(fills) && all.every((one) => one.word === word || !fills(one));
  });
}

function readText(row: SampledOperation['end'], path: string | undefined): string {
  return toText(row?.get(path ?? '') ?? null);
}

/** Whether a field says how operations ended. `result` may hold their answers instead. */
function isEnding(path: string, values: readonly unknown[]): boolean {
  const name = getLastName(path);
  const kind = classifyField(name);
  const areWords =
    values.length <= MAX_OUTCOMES && values.every((value) => typeof value === 'string');
  if (kind !== undefined && !hasName(path, OUTPUT)) return true;
  if (values.length > 0 && values.every((value) => typeof value === 'boolean'))
    return classifyFlag(name) !== undefined;
  const known = values.filter((value) => classifyStatus(value) !== null);
  const isNamed = kind !== undefined || hasName(path, TYPE_NAME) || hasName(path, /code$/i);
  return (
    isNamed &&
    areWords &&
    known.length > 0 &&
    (kind === undefined || 2 * known.length >= values.length)
  );
}

/** Whether an operation has an error or never returned, so that its answer means nothing. */
function hasTrouble({ end }: SampledOperation, endings: readonly string[], { paths }: Entries) {
  const returnAt = Number(end?.get(paths.get('returnAt') ?? '') ?? (paths.has('returnAt') ? 0 : 1));
  const isSum = paths.get('returnAt')?.includes('+');
  if (!isSum && (returnAt <= 0 || returnAt > 9e18)) return true;
  return [...endings, paths.get('type') ?? ''].some((path) => {
    const value = end?.get(path) ?? '';
    const name = getLastName(path);
    const isError = (classifyField(name) ?? classifyFlag(name)) === 'error';
    if (typeof value === 'boolean') return isError && value;
    return isError ? !isNoError(toText(value)) : (classifyStatus(value) ?? 'ok') !== 'ok';
  });
}

/** Finds the expected value of a cas, and its new value if that has a field of its own too. */
function guessCas(
  swaps: readonly SampledOperation[],
  findOwn: (word: string) => string[],
  input: string | undefined,
  free: readonly string[],
  entries: Entries,
): string | undefined {
  const [first] = swaps;
  if (first === undefined || swaps.some(({ call }) => Array.isArray(call.get(input ?? ''))))
    return undefined;
  const [from = /$^/, to = /$^/] = CAS_NAMES;
  const own = findOwn(first.word).filter((path) => swaps.some(({ call }) => call.get(path)));
  const next = swaps.some(({ call }) => call.get(input ?? ''))
    ? input
    : (own.find((path) => hasName(path, to)) ?? own.filter((path) => !hasName(path, from)).at(-1));
  const others = own.filter((path) => path !== next);
  const expected = [...others, ...free].find((path) => hasName(path, from)) ?? others[0];
  if (expected === undefined)
    entries.unclear.push('the place of expected, the value that a cas compares with');
  else entries.paths.set('expected', expected);
  if (next !== undefined && next !== input) entries.others.push(`cas.input=${next}`);
  return expected;
}

/** Gives a meaning to outcomes and error codes that the reader does not know. */
function guessOutcomes(
  all: readonly SampledOperation[],
  endings: readonly string[],
  kinds: Kinds,
  output: string | undefined,
  entries: Entries,
  { outcomes, paths }: Reading,
): void {
  const findOwn = (word: string) =>
    listOwnColumns(all, listColumns(all.map(({ end }) => end)), word);
  for (const path of endings) {
    const values = listValues(
      all.map(({ end }) => end),
      path,
    );
    const kind = classifyField(getLastName(path));
    if (kind === 'error' || values.some((value) => isObject(value) || typeof value === 'boolean'))
      continue;
    const errors = values.map(String).filter((word) => !isNoError(word));
    const unknown = values.filter(
      (value) => classifyStatus(value) === null && !outcomes.has(toText(value)),
    );
    const areErrors =
      errors.length > 0 && errors.every(findErrorWord) && hasName(path, /(?:code|status)$/i);
    if (areErrors && !paths.has('error') && !entries.paths.has('error')) {
      entries.paths.set('error', path);
      continue;
    }
    if (kind === undefined && !entries.paths.has('outcome')) entries.paths.set('outcome', path);
    const having = (value: unknown) => all.filter(({ end }) => end?.get(path) === value);
    const byCount = unknown.toSorted((a, b) => having(b).length - having(a).length);
    const hasOk = values.some(
      (value) => classifyStatus(value) === 'ok' || outcomes.get(toText(value)) === 'ok',
    );
    for (const value of unknown.length > MAX_OUTCOMES ? [] : byCount) {
      const names = new Set(having(value).map(({ word }) => kinds.get(word)));
      const hasAnswers = having(value).some(
        ({ word, end }) => READS.includes(kinds.get(word)) && end?.get(output ?? ''),
      );
      const isOk =
        hasAnswers ||
        isNoError(toText(value)) ||
        (!hasOk && value === byCount[0] && !unknown.includes(0));
      const isOwn =
        names.size === 1 &&
        (findErrorWord(toText(value)) === undefined ||
          hasName(toText(value), /^cas$|conflict|reject/i));
      const answer = names.has('cas') ? 'mismatch' : names.has('read') ? 'not-found' : 'info';
      // If a flag already says no for this operation, the word means something else.
      const own = findOwn(having(value)[0]?.word ?? '');
      const hasFlag = all.some(({ end }) => own.some((one) => end?.get(one) === true));
      const hasEmptyReads = all.some(({ word, end }) => {
        return kinds.get(word) === 'read' && end?.get(path) !== value && !end?.get(output ?? '');
      });
      const isAnswer = isOwn && !hasFlag && !(answer === 'not-found' && hasEmptyReads);
      const meaning = isOk ? 'ok' : isAnswer ? answer : 'info';
      entries.others.push(`${meaning}=${toText(value).replaceAll(',', '*')}`);
      entries.assumed.push(
        `${path} ${toText(value)} is ${meaning === 'info' ? 'a timeout' : meaning}`,
      );
    }
  }
}

/** Go leaves out 0 and "", or writes them where there is no value. */
function guessZeros(
  all: readonly SampledOperation[],
  answered: readonly SampledOperation[],
  kinds: Kinds,
  { input, output, reads, expected }: ValueFields & { readonly expected: string | undefined },
  model: string | undefined,
  entries: Entries,
): string[] {
  const own = entries.others
    .find((entry) => entry.startsWith('cas.input='))
    ?.slice('cas.input='.length);
  const sent = all.flatMap(({ word, call }) => {
    const f = kinds.get(word);
    return WRITES.includes(f) ? [call.get((f === 'cas' ? own : undefined) ?? input ?? '')] : [];
  });
  const compared = all.flatMap(({ word, call }) =>
    kinds.get(word) === 'cas' && expected ? [call.get(expected)] : [],
  );
  const readers = answered.filter(({ word }) => reads.has(word));
  const seen = readers.map(({ end }) => end?.get(output ?? ''));
  const areNumbers = [...sent, ...seen].some((value) => typeof value === 'number');
  const zero = areNumbers ? 0 : '';
  const isMissing = [...sent, ...seen, ...compared].includes(undefined);
  // A flag like `found` tells a missing key from one that holds the zero.
  const isZeroWritten = sent.some((value) => !value);
  const hasFlag = listColumns(readers.map(({ end }) => end)).some((path) => {
    const isFound = ({ end }: SampledOperation) => end?.get(path) === true;
    const hasValue = ({ end }: SampledOperation) => Boolean(end?.get(output ?? ''));
    const fits = readers.every(
      (one) => isFound(one) === hasValue(one) || (isZeroWritten && isFound(one)),
    );
    const isNamed = isAboutPresence(path) || classifyField(getLastName(path)) === undefined;
    return (
      fits &&
      readers.some(isFound) &&
      (isAboutPresence(path) || (!readers.every(isFound) && (isNamed || !isZeroWritten)))
    );
  });
  const isZeroValue = model === 'counter' || model === 'porcupine-kv' || (hasFlag && areNumbers);
  if (isZeroValue) return isMissing ? [`omitted=${JSON.stringify(zero)}`] : [];
  const optional = [
    ...(sent.includes(undefined) ? [input === output ? 'value' : 'input'] : []),
    ...(seen.includes(undefined) ? [input === output ? 'value' : 'output'] : []),
  ];
  const hasNulls = seen.includes(zero) && (seen.includes(null) || seen.includes(undefined));
  const isNone = [...seen, ...compared].includes(zero) || (isMissing && sent.includes(zero));
  const isNull = isNone && !hasNulls && !(hasFlag && sent.includes(zero));
  return [
    ...[...new Set(optional)].map((field) => `optional=${field}`),
    ...(isNull ? [`null=${JSON.stringify(zero)}`] : []),
  ];
}

/** Finds what operations other than reads answered, if it is more than an acknowledgement. */
function guessOwnAnswers(
  answered: readonly SampledOperation[],
  { names }: Variant,
  { input, output, reads }: ValueFields,
  findOwn: (word: string) => string[],
  written: ReadonlySet<string>,
): { entries: string[]; unchecked: string[] } {
  const entries: string[] = [];
  const unchecked: string[] = [];
  for (const [word, f] of names) {
    const ends = answered.filter((one) => one.word === word && !reads.has(word));
    const isMore = ({ call, end }: SampledOperation) => {
      const answer = end?.get(output ?? '');
      return answer && !isConfirmation(answer as Json) && toText(answer) !== readText(call, input);
    };
    const own = findOwn(word).find((path) => {
      const values = listValues(
        ends.map(({ end }) => end),
        path,
      ).filter(Boolean);
      const isSum = f === 'add' && values.every((value) => typeof value === 'number');
      return (
        values.length > 0 &&
        f !== 'cas' &&
        (isSum || values.every((value) => written.has(toText(value))))
      );
    });
    if (ends.some(isMore)) unchecked.push(f);
    else if (own !== undefined) entries.push(`${f}.output=${own}`);
  }
  return { entries, unchecked };
}
