import { objectIn } from '../records/log/json-in-text.ts';

/** What `--fields` says: where the fields of events are in the records of a file, and what its words mean. */
export interface Fields {
  /** The place of a field, such as `args.value`; empty if there is none. */
  readonly places: ReadonlyMap<string, string>;
  /** The meaning of a word, such as `write` for `SET`. */
  readonly words: ReadonlyMap<string, string>;
  /** Places whose values do not matter. */
  readonly ignored: readonly string[];
  /** Fields that are null where a record has none, because the program left a null out. */
  readonly optional: readonly string[];
}

export const FIELD_NAMES: readonly string[] = [
  ...['process', 'type', 'f', 'key', 'value', 'error', 'time', 'recorder'],
  ...['input', 'output', 'callAt', 'returnAt', 'outcome'],
];
const TYPES = ['invoke', 'ok', 'fail', 'info'];
/** The operations of all models. */
const OPERATIONS = [
  ...['read', 'write', 'cas', 'get', 'put', 'delete', 'append', 'add', 'remove', 'contains'],
  ...['enqueue', 'dequeue', 'drain', 'acquire', 'release', 'lock', 'unlock'],
];

const SPELLINGS: ReadonlyMap<string, readonly string[]> = new Map(
  [...FIELD_NAMES, 'err'].map((name) => {
    const capital = name.charAt(0).toUpperCase() + name.slice(1);
    return [name, [capital, name.toUpperCase(), name.toLowerCase()]] as const;
  }),
);

export const NO_FIELDS: Fields = { places: new Map(), words: new Map(), ignored: [], optional: [] };

/**
 * Reads `f=op,value=args.new,write=SET`: the place of each field, and what stands for a word.
 *
 * @throws RangeError if it is something else
 */
export function parseFields(text: string): Fields {
  const places = new Map<string, string>();
  const words = new Map<string, string>();
  const ignored: string[] = [];
  const optional: string[] = [];
  for (const part of text.split(',')) {
    const [, name = '', place = ''] = /^\s*([^=\s]*)\s*=(.*)$/.exec(part) ?? [];
    if (name === '') throw new RangeError(`expected fields like f=op,value=arg, got '${part}'`);
    if (name === 'ignore') ignored.push(place.trim());
    else if (name === 'optional') optional.push(fieldNamed(place.trim()));
    else if (FIELD_NAMES.includes(name)) {
      if (places.has(name)) throw new RangeError(`the field ${name} has two places`);
      places.set(name, place.trim());
    } else if (TYPES.includes(name) || OPERATIONS.includes(name)) {
      words.set(place.trim(), name);
    } else {
      const known = `a field (${FIELD_NAMES.join(', ')}), a type, an operation, ignore or optional`;
      throw new RangeError(`expected ${known} before the =, got '${name}'`);
    }
  }
  return { places, words, ignored, optional };
}

function fieldNamed(name: string): string {
  if (FIELD_NAMES.includes(name)) return name;
  throw new RangeError(
    `expected a field (${FIELD_NAMES.join(', ')}) after optional=, got '${name}'`,
  );
}

export type Members = Readonly<Record<string, unknown>>;

/** A value in a record, and the object that it is a member of. */
export interface Found {
  readonly value: unknown;
  readonly holder: Members;
  /** The objects around that one, from the inside out. */
  readonly around: readonly Members[];
}

/**
 * Finds a value by its path, such as `op.kind`. Names may have dots themselves. Text on the way is read as JSON.
 *
 * @returns null if the record has no such member
 */
export function findPlace(
  record: unknown,
  path: string,
  around: readonly Members[] = [],
): Found | null {
  const holder = typeof record === 'string' ? objectIn(record) : record;
  if (!isObject(holder)) return null;
  if (Object.hasOwn(holder, path)) return { value: holder[path], holder, around };
  for (let dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
    const name = path.slice(0, dot);
    if (!Object.hasOwn(holder, name)) continue;
    const found = findPlace(holder[name], path.slice(dot + 1), [holder, ...around]);
    if (found !== null) return found;
  }
  return null;
}

/** The name of a member as it is written here: Go writes `Process`, spreadsheets `PROCESS`. */
export function memberName(holder: Members, name: string): string | null {
  if (Object.hasOwn(holder, name)) return name;
  for (const other of SPELLINGS.get(name) ?? []) if (Object.hasOwn(holder, other)) return other;
  return null;
}

export function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null;
}
