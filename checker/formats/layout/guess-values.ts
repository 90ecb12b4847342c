import type { Json } from '../../core/history/event.ts';
import { MIT_KV } from '../../core/models/mit-kv/facts.ts';
import { isConfirmation } from '../../core/models/objections.ts';
import { classifyStatus, isAboutPresence, toText } from '../reading/ending.ts';
import {
  entry,
  extendReading,
  type FieldEntry,
  getLastName,
  isObject,
  type Reading,
} from '../reading/reading.ts';
import {
  ALL_OPERATIONS,
  CAS_NAMES,
  classifyField,
  LOCKS,
  toRegisterOperation,
  WRITES,
} from '../reading/vocabulary.ts';
import type { Entries } from './entries.ts';
import {
  findCounter,
  findValueFields,
  INPUT,
  listPossibleInputs,
  OUTPUT,
  type ValueFields,
} from './find-value-fields.ts';
import {
  findVersionedValues,
  findVersionFields,
  listOperationFields,
  VERSION,
  type VersionFields,
} from './further-fields.ts';
import { type ModelVariant, nameOperations, type OperationNames } from './guess-operations.ts';
import { guessOutcomes, hasTrouble, isEnding } from './guess-outcomes.ts';
import {
  hasName,
  isCode,
  listColumns,
  listOwnColumns,
  listValues,
  type SampledOperation,
} from './sample.ts';

/** What the user has said beside `--fields`. No guess may contradict it. */
export interface GivenOptions {
  readonly model: string | undefined;
  readonly initialValues: readonly unknown[];
}

/** Each pair of fields is compared, so their number is limited. */
const MAX_COLUMNS = 60;
/** The models whose puts expect a version that counts from 0. */
const VERSIONED_MODELS = ['versioned-kv', MIT_KV];

/**
 * Finds the arguments, answers and outcomes of operations, and adds their entries.
 *
 * @returns the ways to name the operations, one for each model that may fit
 */
export function guessValues(
  all: readonly SampledOperation[],
  entries: Entries,
  reading: Reading,
  { model, initialValues }: GivenOptions,
): ModelVariant[] {
  const columns = listColumns(all.flatMap(({ call, end }) => [call, end]));
  const endings = listEndings(all, columns, entries);
  const answered = all.filter(
    (operation) => operation.end !== undefined && !hasTrouble(operation, endings, entries),
  );
  const kinds = classifyWords(all, reading);
  // The operations of a lock need no value, so only a name can show that a field holds one.
  const isLock = [...kinds.values()].every((f) => LOCKS.includes(f));
  const free = listFreeColumns(all, columns, endings, entries).filter(
    (path) => !isLock || hasName(path, OUTPUT) || hasName(path, INPUT),
  );
  const key = entries.paths.get('key');
  const isOpen = (model ?? 'counter') === 'counter' && !reading.paths.has('value');
  const amounts = free.filter((path) => !hasName(path, VERSION));
  const counter = isOpen ? findCounter(answered, amounts.slice(0, MAX_COLUMNS), key, kinds) : null;
  for (const word of counter === null ? [] : kinds.keys()) {
    kinds.set(word, counter?.reads.has(word) ? 'read' : 'add');
    entries.assumed.push(`${word} is ${kinds.get(word)}`);
  }
  const isGiven = reading.entries.some(({ name }) => /^value$|input$/.test(name));
  const versioned = isGiven ? null : findVersionedValues(columns, entries);
  const withValues = extendReading(
    reading,
    Object.entries(versioned ?? {}).map(([role, path = '']) => entry(role, path)),
  );
  const found =
    counter ??
    findValueFields(all, answered, free.slice(0, MAX_COLUMNS), key, kinds, withValues, model);
  const chosen = useKeyAsElement(all, kinds, found, entries);
  const inputs =
    isGiven || versioned ? [] : listPossibleInputs(all, free.slice(0, MAX_COLUMNS), kinds, chosen);
  const isUnclear = inputs.some((path) => path !== chosen.output);
  const fields = isUnclear
    ? { ...chosen, input: undefined, output: undefined }
    : { ...chosen, input: inputs[0] ?? chosen.input };
  const { input, output } = fields;
  addValuePaths(entries, input, output);
  if ((input ?? output) === undefined && !isLock)
    entries.unclear.push(
      isUnclear
        ? `value=FIELD for the field that holds the written value: ${inputs.join(' or ')}`
        : 'the path of value',
    );
  const isOpenField = (path: string) =>
    !entries.isTaken(path) &&
    !endings.includes(path) &&
    ![input, output].some((value) => value?.startsWith(`${path}.`));
  const sample = { ...fields, all, answered, kinds, entries };
  const mayHaveVersions = model === undefined || VERSIONED_MODELS.includes(model);
  const versions = mayHaveVersions
    ? findVersionFields(
        sample,
        free.filter((path) => isOpenField(path) && !reading.ignored.includes(path)),
      )
    : null;
  const rest = free.filter(
    (path) => isOpenField(path) && path !== versions?.sent && path !== versions?.seen,
  );
  const written = new Set(
    all.filter(({ word }) => !fields.reads.has(word)).map(({ call }) => readText(call, input)),
  );
  const answers = answered
    .filter(({ word }) => fields.reads.has(word))
    .map(({ end }) => end?.get(output ?? ''));
  const findOwn = (word: string) => listOwnColumns(all, rest, word);
  const facts = { operations: all, input, output, reads: fields.reads, written, answers, findOwn };
  const named = nameOperations(
    { ...facts, hasVersions: versions !== null },
    kinds,
    entries,
    reading,
    model,
  );
  const variants = versions === null ? named : addVersions(named, versions, model);
  const byKind = (f: string) => all.filter(({ word }) => kinds.get(word) === f);
  const expected = guessCas(byKind('cas'), findOwn, input, rest, entries);
  guessOutcomes(all, endings, kinds, output, entries, reading);
  if (isUnclear) return variants;
  // A model of the user's own is no exception: it too gets only the argument and the answer.
  entries.operationFields.push(...listOperationFields(sample, columns.filter(isOpenField)));
  return variants.flatMap((variant) => {
    const zeros = guessZeros(
      all,
      answered,
      kinds,
      { ...fields, expected },
      { model: variant.model ?? model, initialValues },
      entries,
    );
    const own = guessOwnAnswers(answered, variant, fields, findOwn, written);
    const first = { ...variant, entries: [...variant.entries, ...zeros, ...own.entries] };
    return own.unchecked.length === 0 ? first : [first, dropChecks(first, own.unchecked)];
  });
}

/** Chooses a model that checks versions, if one of them has all operations. */
function addVersions(
  variants: ModelVariant[],
  { sent, seen }: VersionFields,
  chosen: string | undefined,
): ModelVariant[] {
  const able = variants.filter(({ model }) => VERSIONED_MODELS.includes(model ?? chosen ?? ''));
  // The course's tester records its operations as codes. Only its model does without the version
  // of a get.
  const isForMit = ({ model, names }: ModelVariant) =>
    model === MIT_KV && (seen === undefined || [...names.keys()].every(isCode));
  const variant = able.find(isForMit) ?? able[0];
  if (variant === undefined) return variants;
  const entries = [entry('put.version', sent), ...(seen ? [entry('get.version', seen)] : [])];
  const assumed = `a put succeeds only if its key has the version in ${sent}`;
  return [
    {
      ...variant,
      entries: [...variant.entries, ...entries],
      assumed: [...variant.assumed, assumed],
    },
  ];
}

function listEndings(
  all: readonly SampledOperation[],
  columns: readonly string[],
  entries: Entries,
): string[] {
  const ends = all.map(({ end }) => end);
  return columns.filter(
    (path) =>
      !entries.isTaken(path) &&
      isEnding(path, listValues(ends, path)) &&
      !repeatsArguments(all, path),
  );
}

/** The columns that may hold arguments or answers. */
function listFreeColumns(
  all: readonly SampledOperation[],
  columns: readonly string[],
  endings: readonly string[],
  entries: Entries,
): string[] {
  const hasContains = all.some(({ word }) => word.toLowerCase() === 'contains');
  return columns.filter((path) => {
    const values = listValues(
      all.flatMap(({ call, end }) => [call, end]),
      path,
    );
    const isFlag =
      values.every((value) => typeof value === 'boolean') &&
      !(hasContains && hasName(path, OUTPUT));
    const holdsRole = [...entries.paths.values()].some((taken) => taken.startsWith(`${path}.`));
    return (
      !entries.isTaken(path) &&
      !endings.includes(path) &&
      !isFlag &&
      (!holdsRole || !values.every(isObject))
    );
  });
}

function classifyWords(all: readonly SampledOperation[], reading: Reading): OperationNames {
  const kinds: OperationNames = new Map();
  for (const { word } of all) {
    const named = reading.operations.get(word);
    const dashed = word.replaceAll(/(?<=[a-z])(?=[A-Z])|_/g, '-').toLowerCase();
    const known = ALL_OPERATIONS.includes(dashed) ? dashed : undefined;
    kinds.set(word, named ?? toRegisterOperation(word) ?? known ?? word.toLowerCase());
  }
  return kinds;
}

/** The element of a set may be called its key. */
function useKeyAsElement(
  all: readonly SampledOperation[],
  kinds: OperationNames,
  found: ValueFields,
  entries: Entries,
): ValueFields {
  const isSet = [...kinds.values()].includes('contains') && entries.paths.has('key');
  const hasElements = all.some(
    ({ call }) => call.get(found.input ?? '') && typeof call.get(found.input ?? '') !== 'boolean',
  );
  return isSet && !hasElements ? { ...found, input: entries.paths.get('key') } : found;
}

function addValuePaths(
  entries: Entries,
  input: string | undefined,
  output: string | undefined,
): void {
  const isOne =
    input === output || (output === undefined && /^value$/i.test(getLastName(input ?? '')));
  if (isOne && input !== undefined) entries.paths.set('value', input);
  else {
    if (input !== undefined) entries.paths.set('input', input);
    if (output !== undefined) entries.paths.set('output', output);
  }
}

function dropChecks(variant: ModelVariant, unchecked: readonly string[]): ModelVariant {
  return {
    ...variant,
    entries: [...variant.entries, ...unchecked.map((f) => entry(`${f}.output`, ''))],
  };
}

/** Whether a field like `result` has texts that other fields have too, and so holds values. */
function repeatsArguments(all: readonly SampledOperation[], path: string): boolean {
  if (!hasName(path, OUTPUT)) return false;
  const words = new Set(
    listValues(
      all.map(({ end }) => end),
      path,
    ).filter((value) => typeof value === 'string' && !classifyStatus(value)),
  );
  return all.some(({ call }) =>
    [...call].some(([other, value]) => other !== path && words.has(value)),
  );
}

function readText(row: SampledOperation['end'], path: string | undefined): string {
  return toText(row?.get(path ?? '') ?? null);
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
    entries.unclear.push('the path of expected, the value that a cas compares with');
  else entries.paths.set('expected', expected);
  if (next !== undefined && next !== input) entries.others.push(entry('cas.input', next));
  return expected;
}

/** Go leaves out 0 and "", or writes them where there is no value. */
function guessZeros(
  all: readonly SampledOperation[],
  answered: readonly SampledOperation[],
  kinds: OperationNames,
  { input, output, reads, expected }: ValueFields & { readonly expected: string | undefined },
  { model, initialValues }: GivenOptions,
  entries: Entries,
): FieldEntry[] {
  const own = entries.others.find(({ name }) => name === 'cas.input')?.word;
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
      (reader) => isFound(reader) === hasValue(reader) || (isZeroWritten && isFound(reader)),
    );
    const isNamed = isAboutPresence(path) || classifyField(getLastName(path)) === undefined;
    return (
      fits &&
      readers.some(isFound) &&
      (isAboutPresence(path) || (!readers.every(isFound) && (isNamed || !isZeroWritten)))
    );
  });
  const isZeroValue =
    model === 'counter' ||
    model === 'porcupine-kv' ||
    (hasFlag && areNumbers) ||
    initialValues.includes(zero);
  if (isZeroValue) return isMissing ? [entry('omitted', JSON.stringify(zero))] : [];
  const first = findMarker(all, answered, kinds, { input, output, reads }, entries);
  const marker = initialValues.some((value) => toText(value) === first) ? undefined : first;
  const claim = `${marker} stands for no value`;
  if (marker !== undefined && !entries.assumed.includes(claim)) entries.assumed.push(claim);
  const optional = [
    ...(sent.includes(undefined) ? [input === output ? 'value' : 'input'] : []),
    ...(seen.includes(undefined) ? [input === output ? 'value' : 'output'] : []),
  ];
  const hasNulls = seen.includes(zero) && (seen.includes(null) || seen.includes(undefined));
  const isNone = [...seen, ...compared].includes(zero) || (isMissing && sent.includes(zero));
  const isNull = isNone && !hasNulls && !(hasFlag && sent.includes(zero));
  return [
    ...[...new Set(optional)].map((field) => entry('optional', field)),
    ...(marker === undefined ? [] : [entry('null', marker)]),
    ...(isNull ? [entry('null', JSON.stringify(zero))] : []),
  ];
}

/** Finds a word like -1 or `nil`: nobody writes it, and reads return it before the first write. */
function findMarker(
  all: readonly SampledOperation[],
  answered: readonly SampledOperation[],
  kinds: OperationNames,
  { input = '', output = '', reads }: ValueFields,
  { paths }: Entries,
): string | undefined {
  const getKey = ({ call }: SampledOperation) => call.get(paths.get('key') ?? '');
  const writes = all.filter(({ word }) => WRITES.includes(kinds.get(word)));
  const sent = new Set(writes.flatMap(({ call }) => [...call.values()].map(toText)));
  const changed = new Set<unknown>();
  const isAnswered = new Set(answered);
  const first = all.flatMap((operation) => {
    if (!reads.has(operation.word)) changed.add(getKey(operation));
    return changed.has(getKey(operation)) || !isAnswered.has(operation)
      ? []
      : [operation.end?.get(output)];
  });
  const [marker] = first;
  const isWord = Boolean(marker) && /^[^,\s{[]+$/.test(toText(marker)) && input !== '';
  return isWord && !sent.has(toText(marker)) ? toText(marker) : undefined;
}

/** Finds what operations other than reads answered, if it is more than an acknowledgement. */
function guessOwnAnswers(
  answered: readonly SampledOperation[],
  { names }: ModelVariant,
  { input, output, reads }: ValueFields,
  findOwn: (word: string) => string[],
  written: ReadonlySet<string>,
): { entries: FieldEntry[]; unchecked: string[] } {
  const entries: FieldEntry[] = [];
  const unchecked: string[] = [];
  for (const [word, f] of names) {
    const ends = answered.filter((operation) => operation.word === word && !reads.has(word));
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
    else if (own !== undefined) entries.push(entry(`${f}.output`, own));
  }
  return { entries, unchecked };
}
