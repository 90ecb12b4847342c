import { readLines, splitLines } from '../../../checker/formats/bytes/lines.ts';
import { spellField } from '../../../checker/formats/reading/fields.ts';
import { isObject } from '../../../checker/formats/reading/reading.ts';
import { findDate, parseUnitSuffix } from '../../../checker/formats/reading/time-fields.ts';
import * as vocabulary from '../../../checker/formats/reading/vocabulary.ts';
import { findFirstObject } from '../../../checker/formats/records/log/json-in-text.ts';
import { findListedObjects, LogRecords } from '../../../checker/formats/records/log/log-records.ts';
import { isTimeText } from '../../../checker/formats/values/time-units.ts';

const {
  ALL_OPERATIONS,
  classifyWord,
  findErrorWord,
  isNoError,
  toRegisterOperation: registerOperation,
} = vocabulary;

/**
 * Flags that may make a refused file readable. They are only suggested, and never affect a verdict.
 */
export interface Guess {
  /** The value for `--fields`. */
  readonly fields: string;
  /** The model that the operations need, if it is not the default. */
  readonly model: string | null;
  /** Descriptions of the entries that could not be guessed, which the user must add to `fields`. */
  readonly unclear: readonly string[];
}

/** The values seen at one path of the records. `parent` is the path's prefix, including the dot. */
interface FieldSample {
  readonly path: string;
  readonly parent: string;
  readonly name: string;
  /** The first distinct non-null values. */
  readonly values: unknown[];
  /** Whether any read operation has a value at this path. */
  isRead: boolean;
}

/** All properties of a record, including those of nested objects and of JSON inside strings. */
type Paths = (readonly [parent: string, name: string, value: unknown])[];

const MAX_RECORDS = 100_000;
const MAX_SAMPLED_VALUES = 40;
const MAX_DEPTH = 5;
/** Replaces any object or list in `FieldSample.values`. */
const AN_OBJECT = {};
const F = /^(?:f|op|operation|action|method|command|cmd|verb|func|function|name)$/i;
const TYPE = /^(?:type|event|status|phase|kind|state|stage|msg|message|outcome)$/i;
const PROCESS = /^(?:process|proc|client|worker|thread|session|actor)/i;
const INPUT = /^(?:value|val|v|data|arg|args|argument|input|param)$/i;
const OUTPUT = /^(?:output|result|response|ret|returned|answer|out|reply)$/i;
const DURATION = /^(?:dur$|duration|latency|elapsed|took|rtt|response_?time)/i;
/** The `kv` model's names for the register operations. */
const KV_NAMES: Readonly<Record<string, string>> = { read: 'get', write: 'put' };

/**
 * Guesses the paths of the event fields in some files.
 *
 * @param source the files, or the first lines of a pipe that cannot be read again
 * @param model the model that the user chose, if any
 * @returns null if the records do not seem to describe operations
 */
export async function guessFields(
  source: readonly string[] | string,
  model: string | undefined,
): Promise<Guess | null> {
  const records: Paths[] = [];
  let hasDates = true;
  for (const lines of typeof source === 'string'
    ? [splitLines(source, true, 0).slice(0, -1)]
    : source.map(readLines)) {
    const log = new LogRecords(({ columns }) => columns.some((column) => F.test(column)));
    for await (const line of lines) {
      if (records.length >= MAX_RECORDS) break;
      for (const { object, text = '' } of log.add(line)) {
        const found = object === null ? [] : findOperations(object, 0);
        for (const paths of found) records.push(paths);
        hasDates &&= found.length === 0 || findDate(text) !== undefined;
      }
    }
  }
  const likely = collect(records, '').filter(
    ({ name, values }) => F.test(name) && values.length > 0,
  );
  const known = likely.filter(({ values }) => values.every(isOperation));
  const numbered = likely.find(({ values }) => values.every((value) => /^\d$/.test(`${value}`)));
  const f = known.find(({ name }) => /^f$/i.test(name)) ?? known[0] ?? numbered;
  return f === undefined ? null : nameFields(f, collect(records, f.path), hasDates, model);
}

/** Returns the object itself if it describes an operation, or else the operations in its lists. */
function findOperations(object: object, depth: number): Paths[] {
  const paths = listPaths(object, '', 0);
  // `name` is too common: it counts only if its value is a known operation.
  const isAbout = paths.some(
    ([, name, value]) =>
      F.test(name) && !isObject(value) && (isOperation(value) || !/^name$/i.test(name)),
  );
  if (isAbout) return [paths];
  return depth === MAX_DEPTH
    ? []
    : findListedObjects(object).flatMap((one) => findOperations(one, depth + 1));
}

function listPaths(object: object, parent: string, depth: number): Paths {
  return Object.entries(object).flatMap(([name, value]): Paths => {
    const inner = typeof value === 'string' && value.includes('{') ? findFirstObject(value) : value;
    const isOpen = isObject(inner) && !Array.isArray(inner) && depth < MAX_DEPTH;
    return [
      ...(isOpen ? listPaths(inner, `${parent}${name}.`, depth + 1) : []),
      [parent, name, value],
    ];
  });
}

/**
 * @param f the path of the operation's name. Unless it is empty, records without it are skipped.
 */
function collect(records: readonly Paths[], f: string): FieldSample[] {
  const samples = new Map<string, FieldSample>();
  for (const paths of records) {
    const word = paths.find(([parent, name]) => parent + name === f)?.[2] ?? null;
    for (const [parent, name, value] of word === null && f !== '' ? [] : paths) {
      const path = parent + name;
      const sample = samples.get(path) ?? { path, parent, name, values: [], isRead: false };
      samples.set(path, sample);
      if ((value ?? '') === '') continue;
      sample.isRead ||= word === 'dequeue' || registerOperation(`${word}`) === 'read';
      const kept = isObject(value) ? AN_OBJECT : value;
      if (sample.values.length < MAX_SAMPLED_VALUES && !sample.values.includes(kept))
        sample.values.push(kept);
    }
  }
  return [...samples.values()];
}

function nameFields(
  f: FieldSample,
  samples: readonly FieldSample[],
  hasDates: boolean,
  model: string | undefined,
): Guess {
  /** Finds a path with a matching name, and prefers one next to the operation's name. */
  const find = (names: RegExp, fits: (sample: FieldSample) => boolean = () => true) => {
    const found = samples.filter((sample) => names.test(sample.name) && fits(sample));
    return found.find(({ parent }) => parent === f.parent) ?? found[0];
  };
  const operations = nameOperations(f.values.map(String), model);
  const unclear = operations
    ? []
    : [`the meaning of ${f.values.slice(0, 5).sort().join(', ')}, as in read=…`];
  const type = find(
    TYPE,
    ({ values }) => values.every(classifyWord) && values.map(classifyWord).includes('invoke'),
  );
  const [callAt, returnAt] = [
    /^(?:call|start|begin|invo)/i,
    /^(?:return|end|finish|complete|stop)/i,
  ].map((names) => {
    return type
      ? undefined
      : find(names, (sample) => /^(?:call|return)At$/i.test(sample.name) || areTimes(sample));
  });
  const duration = find(DURATION, areTimes);
  const time = find(/time|^ts$|^at$|date/i, areTimes);
  const sums: string[] = [];
  const unit = parseUnitSuffix(duration?.name ?? '');
  const length = `${duration?.path}:${unit ?? '(ns, us, ms or s)'}`;
  if (callAt && !returnAt && duration) {
    if (unit && parseUnitSuffix(callAt.name)) sums.push(`returnAt=${callAt.path}+${duration.path}`);
    else unclear.push(`returnAt=${callAt.path}+${length}, or with the place of returnAt`);
  } else if (!type && !(callAt && returnAt)) {
    const logged =
      duration &&
      time &&
      `callAt=${time.path}-${length},returnAt=${time.path} if ${time.path} is when it ended`;
    unclear.push(logged ?? 'the place of type, or those of callAt and returnAt');
  }
  const process = find(PROCESS);
  const input = find(INPUT);
  const answer = find(OUTPUT);
  if (type && !process) unclear.push('the place of process');
  // If the answer is an object with only a value property, use that property.
  const [inner, ...more] = samples.filter(({ parent }) => parent === `${answer?.path}.`);
  const output = inner && more.length === 0 && INPUT.test(inner.name) ? inner : answer;
  const isOne = (!output || (input?.isRead && !output.isRead)) && input?.name !== 'input';
  const areLocks = f.values.every((word) => vocabulary.LOCKS.includes(`${word}`.toLowerCase()));
  if (!input && !output && !areLocks) unclear.push('the place of value');
  const hasTime =
    hasDates ||
    find(vocabulary.TIME_NAME, (one) => areTimes(one) && f.parent.startsWith(one.parent));
  const named = {
    type,
    callAt,
    returnAt,
    process,
    key: find(/^(?:key|k|object|register|item)$/i),
    ...(isOne ? { value: input } : { input, output }),
    error:
      find(/^(?:error|err|exception)$/i) ??
      find(/(?:code|status)$/i, (one) => one !== type && areErrors(one)),
    time: type && !hasTime ? time : undefined,
  };
  const others = Object.entries(named).flatMap(([field, sample]) => {
    const isUsual = sample?.parent === f.parent && spellField(field).includes(sample.name);
    return sample && !isUsual ? [`${field}=${sample.path}`] : [];
  });
  const fields = [`f=${f.path}`, ...others, ...sums, ...(operations?.words ?? [])].join(',');
  // Suggest no model if the inputs are lists, which may be values with versions for another model.
  return {
    fields,
    unclear,
    model: input?.values.some(isObject) ? null : (operations?.model ?? null),
  };
}

function areTimes({ values }: FieldSample): boolean {
  return (
    values.length > 0 &&
    values.every((value) => typeof value === 'number' || isTimeText(`${value}`))
  );
}

/** Whether the field has some error words, and all its other values mean "no error". */
function areErrors({ values }: FieldSample): boolean {
  const errors = values.map(String).filter((word) => !isNoError(word));
  return errors.length > 0 && errors.every(findErrorWord);
}

function isOperation(word: unknown): boolean {
  return (
    typeof word === 'string' &&
    (!!registerOperation(word) || ALL_OPERATIONS.includes(word.toLowerCase()))
  );
}

/**
 * Maps operation names to `--fields` entries, and picks a model. Returns null for unknown names.
 */
function nameOperations(all: readonly string[], model: string | undefined) {
  const areOfRegisters = all.every(registerOperation);
  if (!areOfRegisters && !all.some((word) => isOperation(word) && !registerOperation(word)))
    return null;
  const isKv =
    model?.includes('kv') ??
    (areOfRegisters && all.some((word) => /^(?:put|delete|del)$/i.test(word)));
  const words = all.flatMap((word) => {
    const usual = registerOperation(word) ?? '';
    const name = areOfRegisters ? (isKv && KV_NAMES[usual]) || usual : word.toLowerCase();
    return name === word ? [] : [`${name}=${word}`];
  });
  return { words, model: isKv && model === undefined ? 'kv' : null };
}
