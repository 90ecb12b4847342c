import { linesOf, readLines } from '../../../checker/formats/bytes/lines.ts';
import { spellField } from '../../../checker/formats/reading/fields.ts';
import { isObject } from '../../../checker/formats/reading/reading.ts';
import { findDate, unitInName } from '../../../checker/formats/reading/time-fields.ts';
import * as vocabulary from '../../../checker/formats/reading/vocabulary.ts';
import { objectIn } from '../../../checker/formats/records/log/json-in-text.ts';
import { LogRecords, listedIn } from '../../../checker/formats/records/log/log-records.ts';
import { isTimeText } from '../../../checker/formats/values/time-units.ts';

const { ALL_OPERATIONS, classifyWord, findErrorWord, isNoError, registerOperation } = vocabulary;

/** What to pass so that a file can be read. This only proposes a command: no verdict rests on it. */
export interface Guess {
  /** For `--fields`. */
  readonly fields: string;
  /** The model that the operations need, if it is not the default. */
  readonly model: string | null;
  /** What is missing in `fields`, because nobody can guess it. */
  readonly unclear: readonly string[];
}

/** What the records of a file have at one place. `holder` is the path of the object that it is in, with its dot. */
interface Place {
  readonly path: string;
  readonly holder: string;
  readonly name: string;
  /** Its first different values that are not null. */
  readonly values: unknown[];
  /** Whether a read has something here. */
  isRead: boolean;
}

/** The members of a record, also of objects in it and in its texts. */
type Paths = (readonly [holder: string, name: string, value: unknown])[];

const [MAX_RECORDS, MAX_VALUES, MAX_DEPTH] = [100_000, 40, 5];
/** Stands for any object or list among the values of a place. */
const AN_OBJECT = {};
const F = /^(?:f|op|operation|action|method|command|cmd|verb|func|function|name)$/i;
const TYPE = /^(?:type|event|status|phase|kind|state|stage|msg|message|outcome)$/i;
const PROCESS = /^(?:process|proc|client|worker|thread|session|actor)/i;
const INPUT = /^(?:value|val|v|data|arg|args|argument|input|param)$/i;
const OUTPUT = /^(?:output|result|response|ret|returned|answer|out|reply)$/i;
const DURATION = /^(?:dur$|duration|latency|elapsed|took|rtt|response_?time)/i;
/** What the model `kv` calls operations, if it is another name. */
const OF_KV: Readonly<Record<string, string>> = { read: 'get', write: 'put' };

/**
 * Guesses where files have the fields of events.
 *
 * @param source the files; or the beginning of one that cannot be read again
 * @param model that the caller has chosen
 * @returns null if they do not seem to be about operations
 */
export async function guessFields(
  source: readonly string[] | string,
  model: string | undefined,
): Promise<Guess | null> {
  const records: Paths[] = [];
  let hasDates = true;
  for (const lines of typeof source === 'string'
    ? [linesOf(source, true, 0).slice(0, -1)]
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

/** A record about an operation, or those in the lists of an object. */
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
    : listedIn(object).flatMap((one) => findOperations(one, depth + 1));
}

function listPaths(object: object, holder: string, depth: number): Paths {
  return Object.entries(object).flatMap(([name, value]): Paths => {
    const inner = typeof value === 'string' && value.includes('{') ? objectIn(value) : value;
    const isOpen = isObject(inner) && !Array.isArray(inner) && depth < MAX_DEPTH;
    return [
      ...(isOpen ? listPaths(inner, `${holder}${name}.`, depth + 1) : []),
      [holder, name, value],
    ];
  });
}

/** @param f the path of the operation's name. Other records do not count, unless it is empty. */
function collect(records: readonly Paths[], f: string): Place[] {
  const places = new Map<string, Place>();
  for (const paths of records) {
    const word = paths.find(([holder, name]) => holder + name === f)?.[2] ?? null;
    for (const [holder, name, value] of word === null && f !== '' ? [] : paths) {
      const path = holder + name;
      const place = places.get(path) ?? { path, holder, name, values: [], isRead: false };
      places.set(path, place);
      if ((value ?? '') === '') continue;
      place.isRead ||= word === 'dequeue' || registerOperation(`${word}`) === 'read';
      const kept = isObject(value) ? AN_OBJECT : value;
      if (place.values.length < MAX_VALUES && !place.values.includes(kept)) place.values.push(kept);
    }
  }
  return [...places.values()];
}

function nameFields(
  f: Place,
  places: readonly Place[],
  hasDates: boolean,
  model: string | undefined,
): Guess {
  /** The first place with a fitting name, preferably beside the operation's name. */
  const find = (names: RegExp, fits: (place: Place) => boolean = () => true) => {
    const found = places.filter((place) => names.test(place.name) && fits(place));
    return found.find(({ holder }) => holder === f.holder) ?? found[0];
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
      : find(names, (place) => /^(?:call|return)At$/i.test(place.name) || areTimes(place));
  });
  const [duration, time] = [find(DURATION, areTimes), find(/time|^ts$|^at$|date/i, areTimes)];
  const sums: string[] = [];
  const unit = unitInName(duration?.name ?? '');
  const length = `${duration?.path}:${unit ?? '(ns, us, ms or s)'}`;
  if (callAt && !returnAt && duration) {
    if (unit && unitInName(callAt.name)) sums.push(`returnAt=${callAt.path}+${duration.path}`);
    else unclear.push(`returnAt=${callAt.path}+${length}, or with the place of returnAt`);
  } else if (!type && !(callAt && returnAt)) {
    const logged =
      duration &&
      time &&
      `callAt=${time.path}-${length},returnAt=${time.path} if ${time.path} is when it ended`;
    unclear.push(logged ?? 'the place of type, or those of callAt and returnAt');
  }
  const [process, input, answer] = [find(PROCESS), find(INPUT), find(OUTPUT)];
  if (type && !process) unclear.push('the place of process');
  // An answer may be an object with nothing but its value.
  const [inner, ...more] = places.filter(({ holder }) => holder === `${answer?.path}.`);
  const output = inner && more.length === 0 && INPUT.test(inner.name) ? inner : answer;
  const isOne = (!output || (input?.isRead && !output.isRead)) && input?.name !== 'input';
  const areLocks = f.values.every((word) => vocabulary.LOCKS.includes(`${word}`.toLowerCase()));
  if (!input && !output && !areLocks) unclear.push('the place of value');
  const hasTime =
    hasDates ||
    find(vocabulary.TIME_NAME, (one) => areTimes(one) && f.holder.startsWith(one.holder));
  const named = {
    ...{ type, callAt, returnAt, process, key: find(/^(?:key|k|object|register|item)$/i) },
    ...(isOne ? { value: input } : { input, output }),
    error:
      find(/^(?:error|err|exception)$/i) ??
      find(/(?:code|status)$/i, (one) => one !== type && areErrors(one)),
    time: type && !hasTime ? time : undefined,
  };
  const others = Object.entries(named).flatMap(([field, place]) => {
    const isUsual = place?.holder === f.holder && spellField(field).includes(place.name);
    return place && !isUsual ? [`${field}=${place.path}`] : [];
  });
  const fields = [`f=${f.path}`, ...others, ...sums, ...(operations?.words ?? [])].join(',');
  // Lists may be values with their versions, which other models have.
  return {
    fields,
    unclear,
    model: input?.values.some(isObject) ? null : (operations?.model ?? null),
  };
}

function areTimes({ values }: Place): boolean {
  return (
    values.length > 0 &&
    values.every((value) => typeof value === 'number' || isTimeText(`${value}`))
  );
}

/** Whether some of its values are errors, and the others say that there was none. */
function areErrors({ values }: Place): boolean {
  const errors = values.map(String).filter((word) => !isNoError(word));
  return errors.length > 0 && errors.every(findErrorWord);
}

function isOperation(word: unknown): boolean {
  return (
    typeof word === 'string' &&
    (!!registerOperation(word) || ALL_OPERATIONS.includes(word.toLowerCase()))
  );
}

/** What `--fields` has to say about the names of operations, and which model they need; null if one is not known. */
function nameOperations(all: readonly string[], model: string | undefined) {
  const areOfRegisters = all.every(registerOperation);
  if (!areOfRegisters && !all.some((word) => isOperation(word) && !registerOperation(word)))
    return null;
  const isKv =
    model?.includes('kv') ??
    (areOfRegisters && all.some((word) => /^(?:put|delete|del)$/i.test(word)));
  const words = all.flatMap((word) => {
    const usual = registerOperation(word) ?? '';
    const name = areOfRegisters ? (isKv && OF_KV[usual]) || usual : word.toLowerCase();
    return name === word ? [] : [`${name}=${word}`];
  });
  return { words, model: isKv && model === undefined ? 'kv' : null };
}
