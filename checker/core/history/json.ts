import type { Json } from './event.ts';

/** A key for a `Map` or `Set` of JSON values. Equal values have equal keys. */
export type JsonKey = string | number | boolean | null;

/**
 * Converts a JSON value to a key for a `Map` or `Set`. Numbers, booleans and null stay as they are.
 * Lists and objects become JSON text. A string gets a leading quote, so that the string `[1]`
 * differs from the list `[1]`.
 */
export function jsonKey(value: Json): JsonKey {
  if (typeof value === 'string') return `"${value}`;
  return typeof value === 'object' && value !== null ? toCanonicalText(value) : value;
}

/** The inverse of `jsonKey`. */
export function fromJsonKey(key: JsonKey): Json {
  if (typeof key !== 'string') return key;
  return key.startsWith('"') ? key.slice(1) : (JSON.parse(key) as Json);
}

/** Returns a string unchanged, and any other value as JSON text. */
export function nameOf(value: Json): string {
  if (typeof value === 'string') return value;
  return Number.isInteger(value) ? String(value) : JSON.stringify(value);
}

/** True if two JSON values are equal. The order of an object's properties does not matter. */
export function sameJson(a: Json, b: Json): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (isList(a) || isList(b))
    return isList(a) && isList(b) && a.length === b.length && beginsWith(a, b);
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && sameJson(a[name] as Json, b[name] as Json))
  );
}

/** Whether `start` is a prefix of the list: `[1,2,3]` begins with `[1,2]`, but not with `1`. */
export function beginsWith(list: readonly Json[], start: Json): boolean {
  if (!isList(start) || start.length > list.length) return false;
  for (let at = 0; at < start.length; at++) {
    if (!sameJson(list[at] as Json, start[at] as Json)) return false;
  }
  return true;
}

/** Like `Array.isArray`, but also works as a type guard for readonly arrays. */
export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/**
 * Whether the value is a plain object, not a class instance. This also works for objects from an
 * iframe or a `vm` context.
 */
export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function toCanonicalText(value: Json): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (isList(value)) {
    return containsObject(value)
      ? `[${value.map(toCanonicalText).join(',')}]`
      : JSON.stringify(value);
  }
  let text = '';
  for (const name of Object.keys(value).sort())
    text += `${text && ','}${JSON.stringify(name)}:${toCanonicalText(value[name] as Json)}`;
  return `{${text}}`;
}

/** True if the list contains an object, directly or in a nested list. */
function containsObject(list: readonly Json[]): boolean {
  return list.some((value) => {
    return typeof value === 'object' && value !== null && (!isList(value) || containsObject(value));
  });
}

export function isMap(value: Json | undefined): value is Readonly<Record<string, Json>> {
  return typeof value === 'object' && value !== null && !isList(value);
}
