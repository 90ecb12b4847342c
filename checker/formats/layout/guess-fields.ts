import { toText } from '../reading/ending.ts';
import { spellField } from '../reading/fields.ts';
import {
  entry,
  extendReading,
  type FieldEntry,
  getLastName,
  isObject,
  namesField,
  type Reading,
} from '../reading/reading.ts';
import { isEndless, parseUnitSuffix, toSortableTime } from '../reading/time-fields.ts';
import { classifyWord, TIME_NAME } from '../reading/vocabulary.ts';
import { Entries } from './entries.ts';
import { type GivenOptions, guessValues } from './guess-values.ts';
import {
  F_NAME,
  type FlatRecord,
  hasName,
  isCode,
  isOperation,
  listColumns,
  listValues,
  type RecordSample,
  type SampledOperation,
  TYPE_NAME,
} from './sample.ts';

/**
 * Flags that may make a refused file readable. They are only suggested, and never affect a verdict.
 */
export interface FieldsGuess {
  readonly reading: Reading;
  /** The model that the operations need. Undefined for the default, or if the user chose one. */
  readonly model: string | undefined;
  /** What the file does not show, and the guess takes for granted: `2 is append`. */
  readonly assumed: readonly string[];
  /**
   * Descriptions of the entries that could not be guessed, which the user must add to `--fields`.
   */
  readonly unclear: readonly string[];
  /**
   * The parts of operations' inputs and outputs that `reading` does not check, as the entries with
   * which the user can agree to that: `ignore=Input.TTL`, or `put.output=`.
   */
  readonly dropped: readonly FieldEntry[];
}

const PROCESS = /^(?:process|proc|client|worker|thread|session|actor)/i;
const KEY = /^(?:key|k|object|register|item)$/i;
const CALL = /^(?:call|start|begin|invo)/i;
const RETURN = /^(?:return|end|finish|complete|stop)/i;
const TIME = /time|^ts$|^at$|date/i;
const ID = /^(?:id|idx|index|seq|sequence|num|number|no)$/i;
const DURATION = /^(?:dur$|duration|latency|elapsed|took|rtt|response_?time)/i;
/** A field with more distinct values than this is not the name of the operation. */
const MAX_KINDS = 10;

/**
 * Guesses the role of each field from what it holds. Names only decide between fields that fit.
 *
 * @param reading the `--fields` of the user, which stay as they are
 * @returns the guesses to try, best first. None if the records do not describe operations.
 */
export function guessFields(
  sample: RecordSample,
  reading: Reading,
  given: GivenOptions,
): FieldsGuess[] {
  const f = reading.paths.get('f') ?? findName(sample.rows);
  if (f === undefined) return [];
  const entries = new Entries();
  entries.paths.set('f', f);
  const named = sample.rows.filter((row) => (row.get(f) ?? '') !== '');
  const known = named.filter((row) => isOperation(row.get(f)) || isCode(row.get(f)));
  const typical = known.length > 0 ? known : named;
  const parent = f.slice(0, -getLastName(f).length);
  // Of two fields that fit, the one beside the operation's name is the likelier.
  const isBeside = (path: string) => Number(path === parent + getLastName(path));
  const columns = listColumns(typical).sort((a, b) => isBeside(b) - isBeside(a));
  const key = reading.paths.get('key') ?? columns.find((path) => KEY.test(getLastName(path)));
  if (key !== undefined) entries.paths.set('key', key);
  const layout = { ...sample, typical, columns, f, entries };
  const operations = findEvents(layout, reading) ?? findWholeOperations(layout, reading);
  if (key !== undefined && operations.some(({ call }) => !call.has(key)))
    entries.others.push(entry('optional', 'key'));
  if (operations.some(({ call }) => !call.has(f))) entries.others.push(entry('optional', 'f'));
  const variants = guessValues(operations, entries, reading, given);
  return variants.map((variant) => {
    const paths = [...entries.paths].filter(([field, path]) => {
      const isUsual = isBeside(path) === 1 && spellField(field).includes(getLastName(path));
      return (
        !reading.paths.has(field) &&
        (!isUsual || field === 'expected' || (field === 'f' && parent !== ''))
      );
    });
    const all = [
      ...paths.map(([field, path]) => entry(field, path)),
      ...entries.others,
      ...variant.entries,
    ];
    const extended = extendReading(reading, all);
    const unused = entries.operationFields.filter((path) => !namesField(extended, path));
    return {
      reading: extended,
      model: variant.model,
      assumed: [...entries.assumed, ...variant.assumed],
      unclear: entries.unclear,
      dropped: [
        ...unused.map((path) => entry('ignore', path)),
        ...variant.entries.filter(({ name, word }) => name.endsWith('.output') && word === ''),
      ],
    };
  });
}

/** Finds the field that names the operation: the one with the most known names, or with codes. */
function findName(rows: readonly FlatRecord[]): string | undefined {
  const candidates = listColumns(rows).flatMap((path) => {
    const values = listValues(rows, path);
    const rank =
      [/^f$/i, F_NAME, TYPE_NAME].filter((names) => hasName(path, names)).length +
      Number(hasName(path, F_NAME));
    const known = rows.filter((row) => isOperation(row.get(path))).length;
    if (known > 0) return rank > 0 || values.every(isOperation) ? { path, rank, known } : [];
    // A flag like `write` tells two operations apart.
    if (isOperation(getLastName(path)) && values.every((value) => typeof value === 'boolean'))
      return values.length === 0 ? [] : { path, rank: 1, known };
    const isId = values.length > 3 && values.every((value, at) => value === Number(values[0]) + at);
    if (isId && rows.filter((row) => row.has(path)).length <= 2 * values.length) return [];
    // `name` is too common: it counts only if its value is a known operation.
    if (values.length === 0 || values.length > MAX_KINDS || hasName(path, /^name$/i)) return [];
    const areWords = hasName(path, F_NAME) && !values.some(isObject) && !values.every(classifyWord);
    const areCodes = rank > 0 && 2 * values.filter(isCode).length >= values.length;
    return areWords || areCodes ? { path, rank: rank + values.length / 100, known } : [];
  });
  return candidates.sort((a, b) => b.known - a.known || b.rank - a.rank)[0]?.path;
}

/** The records of a file, and what is known about them. */
interface Layout extends RecordSample {
  /** The rows that certainly describe operations. */
  readonly typical: readonly FlatRecord[];
  readonly columns: readonly string[];
  readonly f: string;
  readonly entries: Entries;
}

/** Pairs records that are calls or completions. Returns null if no field tells them apart. */
function findEvents(layout: Layout, { paths, outcomes }: Reading): SampledOperation[] | null {
  const { rows, dated, typical, columns, f, entries } = layout;
  const classify = (word: unknown) => outcomes.get(toText(word)) ?? classifyWord(word);
  const candidates = columns.filter((path) => path !== f && hasName(path, TYPE_NAME));
  const worded = candidates.find((path) => {
    const words = listValues(typical, path).map(classify);
    return words.includes('invoke') && !words.includes(null);
  });
  const coded = findInterval(layout)
    ? undefined
    : candidates.find((path) => listValues(rows, path).length === 2);
  const type = paths.get('type') ?? worded ?? coded;
  if (type === undefined || paths.has('callAt')) return null;
  entries.paths.set('type', type);
  const [first = '', second = ''] = listValues(rows, type).map(toText);
  const isCoded = type === coded && worded === undefined && classify(first) === null;
  if (isCoded) entries.others.push(entry('invoke', first), entry('ok', second));
  const events = rows.filter((row) => (isCoded ? row.has(type) : classify(row.get(type)) !== null));
  const isCall = (row: FlatRecord) =>
    isCoded ? toText(row.get(type)) === first : classify(row.get(type)) === 'invoke';
  const free = columns.filter((path) => !entries.isTaken(path));
  const clients = free.filter((path) => hasName(path, PROCESS));
  // Porcupine's events may have no client, but then the id of the operation pairs them.
  const pairs = (path: string) => pairEvents(events, f, path, isCall).isExact;
  const process = paths.get('process') ?? [...clients, ...free].find(pairs) ?? clients[0];
  if (process === undefined) entries.unclear.push('the path of process');
  else entries.paths.set('process', process);
  if (process !== undefined && events.some((row) => !row.has(process)))
    entries.others.push(entry('optional', 'process'));
  const times = free.filter((path) => areTimes(events, path));
  const isFound = (path: string) =>
    TIME_NAME.test(getLastName(path)) && f.startsWith(path.slice(0, -getLastName(path).length));
  const time = times.find((path) => hasName(path, TIME));
  if (time !== undefined && !times.some(isFound) && !typical.every((row) => dated.has(row)))
    entries.paths.set('time', time);
  entries.implied.push(...times.filter(isFound));
  return pairEvents(events, f, process ?? '', isCall).operations;
}

/** `isExact` says whether each completion has a call, and no client has two calls at once. */
function pairEvents(
  events: readonly FlatRecord[],
  f: string,
  process: string,
  isCall: (row: FlatRecord) => boolean,
) {
  const operations: { word: string; call: FlatRecord; end: FlatRecord | undefined }[] = [];
  const open = new Map<unknown, (typeof operations)[number]>();
  let isExact = events.some((row) => !isCall(row) && row.has(process));
  for (const row of events) {
    const client = row.get(process) ?? 0;
    const pending = open.get(client);
    isExact &&= isCall(row) === (pending === undefined) && !isObject(client);
    open.delete(client);
    if (isCall(row)) {
      const operation = { word: toText(row.get(f) ?? 0), call: row, end: undefined };
      operations.push(operation);
      open.set(client, operation);
    } else if (pending !== undefined) pending.end = row;
  }
  return { operations, isExact };
}

/** Takes each record for a whole operation, and finds its times and its client. */
function findWholeOperations(layout: Layout, { paths }: Reading): SampledOperation[] {
  const { rows, typical, columns, f, entries } = layout;
  const [callAt, returnAt] = findInterval(layout) ?? [];
  if (callAt !== undefined && returnAt !== undefined) {
    entries.paths.set('callAt', callAt).set('returnAt', returnAt);
    if (typical.some((row) => !row.has(callAt))) entries.others.push(entry('optional', 'callAt'));
  } else if (!paths.has('callAt')) guessDuration(layout);
  const isOperationRow = (row: FlatRecord) =>
    callAt === undefined ? row.has(f) : row.has(callAt) || row.has(returnAt ?? '');
  const records = rows.filter(isOperationRow);
  const process = columns.find(
    (path) =>
      hasName(path, PROCESS) && !entries.isTaken(path) && !listValues(records, path).some(isObject),
  );
  if (process !== undefined) {
    // The times alone order whole operations, so a client that seems to overlap is left out.
    if (isSequential(records, process, callAt ?? '', returnAt ?? '')) {
      entries.paths.set('process', process);
      if (records.some((row) => !row.has(process)))
        entries.others.push(entry('optional', 'process'));
    } else entries.others.push(entry('ignore', process));
  }
  return records.map((row) => ({ word: toText(row.get(f) ?? 0), call: row, end: row }));
}

/** Finds two fields of times of which the second is never before the first. */
function findInterval({ rows, typical, columns, entries }: Layout): [string, string] | undefined {
  const [usualCall, usualReturn] = ['callAt', 'returnAt'].map((field) => {
    return columns.find((path) => spellField(field).includes(getLastName(path)));
  });
  if (usualCall !== undefined && usualReturn !== undefined) return [usualCall, usualReturn];
  const times = columns.filter(
    (path) => !entries.isTaken(path) && !isNamedAsId(path) && areTimes(typical, path),
  );
  const pairs = times.flatMap((callAt) =>
    times.flatMap((returnAt) => {
      if (callAt === returnAt || hasName(returnAt, DURATION)) return [];
      const intervals = typical.flatMap((row) => {
        const [from, to] = [readTime(row, callAt) ?? 0, readTime(row, returnAt) ?? 0];
        // Other operations never returned.
        return to > 0 ? { from, to } : [];
      });
      if (intervals.some(({ from, to }) => to < from)) return [];
      const named = Number(hasName(callAt, CALL)) + Number(hasName(returnAt, RETURN));
      const calls = intervals.map(({ from }) => from).sort((a, b) => a - b);
      const span = (calls.at(-1) ?? 0) - (calls[0] ?? 0);
      const short = intervals.filter(({ from, to }) => to > from && to - from <= span).length;
      const isPlausible =
        2 * short > intervals.length &&
        2 * new Set(calls).size > typical.length &&
        !(rows.length > typical.length && isRepeated(rows, returnAt));
      return named === 2 || isPlausible ? { callAt, returnAt, named, span } : [];
    }),
  );
  const [best] = pairs.sort((a, b) => b.named - a.named || b.span - a.span);
  return best && [best.callAt, best.returnAt];
}

/** `client_id` and `seq` are no times, but `client_start` and `start_index` may be. */
function isNamedAsId(path: string): boolean {
  const matches = (names: RegExp) => hasName(path, names);
  return [PROCESS, ID].some(matches) && ![CALL, RETURN, TIME].some(matches);
}

/** Whether most values appear twice or more, as the id of a call does in its completion. */
function isRepeated(rows: readonly FlatRecord[], path: string): boolean {
  const times = rows.map((row) => readTime(row, path) ?? 0).filter((time) => time > 0);
  return 3 * new Set(times).size <= 2 * times.length;
}

/** Handles operations with one time and a duration. */
function guessDuration({ typical, columns, entries }: Layout): void {
  const find = (names: RegExp) =>
    columns.find((path) => hasName(path, names) && areTimes(typical, path));
  const [callAt, duration, time] = [CALL, DURATION, TIME].map(find);
  const unit = parseUnitSuffix(duration ?? '');
  const length = `${duration}:${unit ?? '(ns, us, ms or s)'}`;
  if (callAt !== undefined && duration !== undefined) {
    entries.paths.set('callAt', callAt);
    if (unit && parseUnitSuffix(callAt)) entries.paths.set('returnAt', `${callAt}+${duration}`);
    else entries.unclear.push(`returnAt=${callAt}+${length}, or with the path of returnAt`);
  } else if (duration !== undefined && time !== undefined)
    entries.unclear.push(`callAt=${time}-${length},returnAt=${time} if ${time} is when it ended`);
  else entries.unclear.push('the path of type, or the paths of callAt and returnAt');
}

/** Whether each client calls only after its last operation has returned. */
function isSequential(
  rows: readonly FlatRecord[],
  process: string,
  callAt: string,
  returnAt: string,
) {
  const returns = new Map<unknown, number>();
  return rows.every((row) => {
    const client = row.get(process) ?? 0;
    const isAfter = (readTime(row, callAt) ?? 0) >= (returns.get(client) ?? 0);
    returns.set(client, readTime(row, returnAt) ?? 0);
    return isAfter;
  });
}

/** Returns 0 for the end of an operation that never returned. */
function readTime(row: FlatRecord, path: string): number | null {
  const value = row.get(path);
  if (isEndless(value)) return 0;
  return typeof value === 'number' ? value : toSortableTime(value);
}

function areTimes(rows: readonly FlatRecord[], path: string): boolean {
  const filled = rows.filter((row) => (row.get(path) ?? '') !== '');
  return filled.length > 0 && filled.every((row) => readTime(row, path) !== null);
}
