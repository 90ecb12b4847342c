import { FIELD_NAMES, isObject, type Members } from '../reading/reading.ts';
import { timeMembers } from '../records/log/time-in-text.ts';

/** Objects may be nested so deeply. Deeper ones are taken as one value. */
const DEEPEST = 5;
/** What else events may have. Only our own programs write it. */
const DETAILS = ['index', 'node', 'logIndex', 'term'];

/**
 * The path of the object that has the operation's name, with a dot at the end; empty if it is the record.
 *
 * @param place that of the operation's name
 */
export function pathOfHolder(holder: Members, place: string): string {
  // Names may have dots themselves.
  for (let from = 0; from >= 0; from = place.indexOf('.', from) + 1 || -1) {
    if (Object.hasOwn(holder, place.slice(from))) return place.slice(0, from);
  }
  return '';
}

/** What a member is called if it is no field. A dot stands before the name of a field that is something else here. */
export function nameOfOther(path: string, isInHolder: boolean, name: string): string {
  if (isInHolder && isDetail(name)) return name;
  return FIELD_NAMES.includes(path) || isDetail(path) ? `.${path}` : path;
}

/**
 * Adds all values in an object that are not fields of the event, by their paths.
 *
 * @param read the paths that need not be looked at
 * @param holder the path of the object that has the event
 */
export function addOthers(
  others: Record<string, unknown>,
  object: Members,
  prefix: string,
  read: ReadonlySet<string>,
  holder: string,
  depth = 0,
): void {
  for (const name in object) {
    const path = prefix + name;
    if (read.has(path) || `${path}.` === holder) continue;
    addOther(others, object[name], nameOfOther(path, false, name), path, read, holder, depth);
  }
}

/** Adds a value, or those in it. */
export function addOther(
  others: Record<string, unknown>,
  value: unknown,
  name: string,
  path: string,
  read: ReadonlySet<string>,
  holder: string,
  depth = 0,
): void {
  const isText = typeof value === 'string';
  // Fields may be in text.
  if (isText && value.includes('{') && (holder.startsWith(`${path}.`) || isAround(path, read)))
    return;
  // The status of a span is read as a whole.
  const isWhole =
    !isObject(value) || Array.isArray(value) || name === 'status' || depth === DEEPEST;
  if (isWhole) others[name] = value;
  else addOthers(others, value, `${path}.`, read, holder, depth + 1);
}

function isDetail(name: string): boolean {
  return DETAILS.includes(name) || timeMembers({ [name]: 0 }).length > 0;
}

function isAround(path: string, read: ReadonlySet<string>): boolean {
  for (const one of read) if (one.startsWith(`${path}.`)) return true;
  return false;
}
