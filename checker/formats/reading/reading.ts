import type { Json } from '../../core/history/event.ts';
import { findFirstObject } from '../records/log/json-in-text.ts';
import { ALL_OPERATIONS, ERRORS } from './vocabulary.ts';

/** One entry of `--fields`, such as `key=id`. */
export interface FieldEntry {
  readonly name: string;
  readonly word: string;
}

/** The parsed `--fields` option, which says how to turn a file's objects or rows into events. */
export interface Reading {
  /** What the other properties are made from. */
  readonly entries: readonly FieldEntry[];
  /**
   * Maps an event field to its path in a record, such as `value` to `args.new`. An empty path means
   * that the file has no such field.
   */
  readonly paths: ReadonlyMap<string, string>;
  /** The fields that only one kind of operation has, by the standard name of that operation. */
  readonly byOperation: ReadonlyMap<string, readonly OperationField[]>;
  /** Maps the file's operation names to standard ones, such as `SET` to `write`. */
  readonly operations: ReadonlyMap<string, string>;
  /**
   * Maps a status value in the file to its meaning, such as `412` to `mismatch`. A `*` in the
   * status value is a wildcard.
   */
  readonly outcomes: ReadonlyMap<string, string>;
  /** The paths to ignore. */
  readonly ignored: readonly string[];
  /** The event fields that a record may omit. An omitted field is read as null. */
  readonly optional: readonly string[];
  /** What an argument or an answer stands for if it is left out. Undefined if it is required. */
  readonly omitted: Json | undefined;
  /**
   * The words that mean "no value", such as `NA`, `0` or `""`. Null if the reader should detect
   * them.
   */
  readonly nulls: readonly string[] | null;
  /** The default unit of times. A unit in a field's name, as in `start_ms`, overrides it. */
  readonly unit: Unit | undefined;
}

/**
 * What a flag says about an operation. A flag that is left out is false.
 *
 * - `answer`: the store's yes or no. No means a mismatch, a missing key or a lock that is taken.
 * - `acked`: whether the client got an answer. If not, the outcome is unknown.
 */
export type FlagRole = 'answer' | 'acked';

/**
 * An entry such as `cas.answer=swapped`. `put.output=` leaves the answers of `put` unchecked.
 * `version` turns the answer of a read, or else the argument, into `[value, version]`.
 */
export interface OperationField {
  readonly role: 'input' | 'output' | 'version' | FlagRole;
  readonly path: string;
}

export type Unit = 's' | 'ms' | 'us' | 'ns';
export type Properties = Readonly<Record<string, unknown>>;

export const FIELD_NAMES: readonly string[] = [
  ...['process', 'type', 'f', 'key', 'value', 'error', 'time', 'recorder'],
  ...['input', 'output', 'callAt', 'returnAt', 'outcome'],
];
const ROLES: readonly OperationField['role'][] = ['input', 'output', 'version', 'answer', 'acked'];
const UNITS: readonly Unit[] = ['s', 'ms', 'us', 'ns'];
const OUTCOMES = ['invoke', 'ok', 'fail', 'info', ...Object.values(ERRORS)];

export const DEFAULT_READING: Reading = createReading([]);

export function entry(name: string, word: string): FieldEntry {
  return { name, word };
}

/**
 * Parses the value of `--fields`, such as `f=op,value=args.new,write=SET`.
 *
 * @throws RangeError if an entry is malformed or has an unknown name
 */
export function parseFields(text: string | undefined): Reading {
  if (text === undefined) return DEFAULT_READING;
  return createReading(
    text.split(',').map((part) => {
      const [, name = '', word = ''] = /^\s*([^=\s]*)\s*=\s*(.*?)\s*$/.exec(part) ?? [];
      if (name === '') throw new RangeError(`expected fields like f=op,value=arg, got '${part}'`);
      return entry(name, word);
    }),
  );
}

/** Returns the value of `--fields` that has these entries. */
export function formatFields(entries: readonly FieldEntry[]): string {
  return entries.map(({ name, word }) => `${name}=${word}`).join(',');
}

function createReading(entries: readonly FieldEntry[]): Reading {
  const paths = new Map<string, string>();
  const byOperation = new Map<string, OperationField[]>();
  const operations = new Map();
  const outcomes = new Map();
  const ignored = [] as string[];
  const optional = [] as string[];
  let nulls: string[] | null = null;
  let omitted: Json | undefined;
  let unit: Unit | undefined;
  for (const { name, word } of entries) {
    // The user may write an EDN keyword with its colon.
    const given = word.replace(/^:(?=\w)/, '');
    if (paths.has(name)) throw new RangeError(`the field ${name} is mapped twice`);
    const [, f, role = ''] = /^(.+)\.(.*)$/.exec(name) ?? [];
    if (FIELD_NAMES.includes(name) || name === 'expected') paths.set(name, given);
    else if (f !== undefined) {
      if (!ROLES.some((known) => known === role))
        throw new RangeError(`expected one of ${ROLES.join(', ')} after ${f}., got '${role}'`);
      const field = { role, path: given } as OperationField;
      byOperation.set(f, [...(byOperation.get(f) ?? []), field]);
    } else if (ALL_OPERATIONS.includes(name)) operations.set(given, name);
    else if (OUTCOMES.includes(name)) outcomes.set(given, name);
    else if (name === 'ignore') ignored.push(given);
    else if (name === 'optional') optional.push(parseChoice(FIELD_NAMES, name, given));
    else if (name === 'null') nulls = [...(nulls ?? []), word];
    else if (name === 'omitted') omitted = parseChoice(['0', '""'], name, word) === '0' ? 0 : '';
    else if (name === 'unit') unit = parseChoice(UNITS, name, given);
    else {
      const known = `a field (${FIELD_NAMES.join(', ')}, expected), a type or an error (${OUTCOMES.join(', ')}), an operation, ignore, optional, omitted, null or unit`;
      throw new RangeError(`expected ${known} before the =, got '${name}'`);
    }
  }
  return {
    entries,
    paths,
    byOperation,
    operations,
    outcomes,
    ignored,
    optional,
    omitted,
    nulls,
    unit,
  };
}

function parseChoice<T extends string>(choices: readonly T[], name: string, word: string): T {
  const choice = choices.find((known) => known === word);
  if (choice !== undefined) return choice;
  throw new RangeError(`expected one of ${choices.join(', ')} after ${name}=, got '${word}'`);
}

/**
 * Adds entries to a reading. A new path for a field replaces the old one, and so does
 * a new meaning for a flag or an operation.
 */
export function extendReading(reading: Reading, more: readonly FieldEntry[]): Reading {
  if (more.length === 0) return reading;
  const { paths, byOperation, operations, ignored } = createReading(more);
  const isAboutFlag = ({ name }: FieldEntry) => /^ignore$|\.(?:answer|acked)$/.test(name);
  const flags = [...ignored, ...[...byOperation.values()].flat().map(({ path }) => path)];
  const kept = reading.entries.filter((old) => {
    const { name, word } = old;
    const isRenamed = ALL_OPERATIONS.includes(name) && operations.has(word);
    const isRepeated = more.some((added) => added.name === name && added.word === word);
    return !(
      paths.has(name) ||
      isRenamed ||
      isRepeated ||
      (isAboutFlag(old) && flags.includes(word))
    );
  });
  return createReading([...kept, ...more]);
}

/**
 * Lists the paths that a `--fields` entry may refer to. `start+took` may be a single field with
 * that name, or the sum of two fields. So the result is `['start+took', 'start', 'took']`.
 */
export function splitExpression(expression: string): string[] {
  const paths = expression.replace(/:(?:ns|us|ms|s)$/, '');
  const pairs = [...paths.matchAll(/[+-]/g)].flatMap(({ index }) => {
    return [paths.slice(0, index).trim(), paths.slice(index + 1).trim()];
  });
  return [expression, ...pairs];
}

/** Whether an entry gives a role to the field, or to an object around it, or ignores one of them. */
export function namesField({ paths, byOperation, ignored }: Reading, field: string): boolean {
  const own = [...byOperation.values()].flat().map(({ path }) => path);
  return [...paths.values(), ...own, ...ignored]
    .flatMap(splitExpression)
    .some((path) => field === path || field.startsWith(`${path}.`));
}

/**
 * Looks up a dotted path such as `op.kind`. This finds `{"op":{"kind":1}}` as well as
 * `{"op.kind":1}`. If `op` is a string, it is parsed as JSON.
 *
 * @returns the value and its property name, or undefined if the path does not exist
 */
export function findByPath(
  record: unknown,
  path: string,
): { value: unknown; name: string } | undefined {
  const parent = typeof record === 'string' ? findFirstObject(record) : record;
  if (!isObject(parent)) return undefined;
  if (Object.hasOwn(parent, path)) return { value: parent[path], name: path };
  for (let dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
    const name = path.slice(0, dot);
    const found = Object.hasOwn(parent, name) && findByPath(parent[name], path.slice(dot + 1));
    if (found) return found;
  }
  return undefined;
}

/** Returns the last segment of a path: `ok` for `attributes.ok`. */
export function getLastName(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}

/** Returns the variant of a Rust enum: `ReadOk` for `{"ReadOk":7}`. Other values stay as they are. */
export function readTag(value: unknown): unknown {
  const names = isObject(value) && !Array.isArray(value) ? Object.keys(value) : [];
  return names.length === 1 ? names[0] : value;
}

export function isObject(value: unknown): value is Properties {
  return typeof value === 'object' && value !== null;
}
