import { objectIn } from '../records/log/json-in-text.ts';
import { ALL_OPERATIONS, ERRORS } from './vocabulary.ts';

/** How the records of a file become events. `--fields` is its text, and what it leaves open has the usual names. */
export interface Reading {
  /** The place of a field, such as `args.value`; empty if there is none. */
  readonly places: ReadonlyMap<string, string>;
  /** The operation that a word names, such as `write` for `SET`. */
  readonly operations: ReadonlyMap<string, string>;
  /** The type or error that a word stands for, such as `mismatch` for `412`. A `*` in a word matches any text. */
  readonly outcomes: ReadonlyMap<string, string>;
  /** Places whose values do not matter. */
  readonly ignored: readonly string[];
  /** Fields that are null where a record has none, because the program left a null out. */
  readonly optional: readonly string[];
  /** The values that stand for null; null to detect them. */
  readonly nulls: readonly string[] | null;
  /** The unit of times that do not show theirs. */
  readonly unit: Unit | undefined;
}

export type Unit = 's' | 'ms' | 'us' | 'ns';
export type Members = Readonly<Record<string, unknown>>;

export const FIELD_NAMES: readonly string[] = [
  ...['process', 'type', 'f', 'key', 'value', 'error', 'time', 'recorder'],
  ...['input', 'output', 'callAt', 'returnAt', 'outcome'],
];
const UNITS: readonly Unit[] = ['s', 'ms', 'us', 'ns'];
const OUTCOMES = ['invoke', 'ok', 'fail', 'info', ...Object.values(ERRORS)];

export const NO_READING: Reading = parseFields(undefined);

/**
 * Reads `f=op,value=args.new,write=SET`: the place of each field, and what stands for a word.
 *
 * @throws RangeError if it is something else
 */
export function parseFields(text: string | undefined): Reading {
  const [places, operations, outcomes] = [new Map<string, string>(), new Map(), new Map()];
  const [ignored, optional] = [[] as string[], [] as string[]];
  let [nulls, unit]: [string[] | null, Unit | undefined] = [null, undefined];
  for (const part of text?.split(',') ?? []) {
    const [, name = '', word = ''] = /^\s*([^=\s]*)\s*=\s*(.*?)\s*$/.exec(part) ?? [];
    if (name === '') throw new RangeError(`expected fields like f=op,value=arg, got '${part}'`);
    // Keywords of EDN may keep their colon.
    const given = word.replace(/^:(?=\w)/, '');
    if (places.has(name)) throw new RangeError(`the field ${name} has two places`);
    if (FIELD_NAMES.includes(name)) places.set(name, given);
    else if (ALL_OPERATIONS.includes(name)) operations.set(given, name);
    else if (OUTCOMES.includes(name)) outcomes.set(given, name);
    else if (name === 'ignore') ignored.push(given);
    else if (name === 'optional') optional.push(oneOf(FIELD_NAMES, name, given));
    else if (name === 'null') nulls = [...(nulls ?? []), word];
    else if (name === 'unit') unit = oneOf(UNITS, name, given);
    else {
      const known = `a field (${FIELD_NAMES.join(', ')}), a type or an error (${OUTCOMES.join(', ')}), an operation, ignore, optional, null or unit`;
      throw new RangeError(`expected ${known} before the =, got '${name}'`);
    }
  }
  return { places, operations, outcomes, ignored, optional, nulls, unit };
}

function oneOf<T extends string>(choices: readonly T[], name: string, word: string): T {
  const choice = choices.find((one) => one === word);
  if (choice !== undefined) return choice;
  throw new RangeError(`expected one of ${choices.join(', ')} after ${name}=, got '${word}'`);
}

/** Adds to the text of `--fields`. A field that is in both gets the new place. */
export function addFields(text: string | undefined, more: string): string {
  const { places } = parseFields(more);
  const kept = text?.split(',').filter((part) => !places.has(part.split('=')[0]?.trim() ?? ''));
  return [...(kept ?? []), more].join(',');
}

/** The places that an expression may name: itself, or two with a sign between them. Names may have hyphens themselves. */
export function splitPlace(expression: string): string[] {
  const places = expression.replace(/:(?:ns|us|ms|s)$/, '');
  const pairs = [...places.matchAll(/[+-]/g)].flatMap(({ index }) => {
    return [places.slice(0, index).trim(), places.slice(index + 1).trim()];
  });
  return [expression, ...pairs];
}

/**
 * Finds a value by its path, such as `op.kind`. Names may have dots themselves. Text on the way is read as JSON.
 *
 * @returns undefined if the record has no such place; else the value, and its name in the object that has it
 */
export function findPlace(
  record: unknown,
  path: string,
): { value: unknown; name: string } | undefined {
  const holder = typeof record === 'string' ? objectIn(record) : record;
  if (!isObject(holder)) return undefined;
  if (Object.hasOwn(holder, path)) return { value: holder[path], name: path };
  for (let dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
    const name = path.slice(0, dot);
    const found = Object.hasOwn(holder, name) && findPlace(holder[name], path.slice(dot + 1));
    if (found) return found;
  }
  return undefined;
}

/** The own name of a field at a path such as `attributes.ok`. */
export function lastName(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}

export function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null;
}
