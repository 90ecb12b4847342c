import { MAX_DEPTH } from '../../../history/event-shape.ts';
import { parseExactJson } from '../../values/exact-json.ts';

type Members = Readonly<Record<string, unknown>>;

/** What shows that a text may have such values. */
const TYPED =
  /"(?:\$(?:date|number\w+|oid)|(?:string|int|double|bool|array|kvlist|bytes)Value)"\s*:|"nanos(?:_since_epoch)?"\s*:\s*\d+\s*\}/;
const NAMES = /^(?:f|op|operation|action|command|cmd|kind)$/;
/** An operation as Rust writes an enum: `"op":{"Write":{"key":"x","value":7}}`. */
const TAGGED = /"(?:f|op|operation|action|command|cmd|kind)"\s*:\s*\{\s*"[A-Z]\w*"\s*:/;
/** The only member of an object that stands for a plain value: in MongoDB's exports, and in spans of OpenTelemetry. */
const KINDS: ReadonlyMap<string, (value: unknown) => unknown> = new Map([
  ...['$date', '$oid', 'stringValue', 'boolValue', 'bytesValue'].map(
    (name) => [name, same] as const,
  ),
  ...['$numberInt', '$numberLong', '$numberDouble', '$numberDecimal'].map(
    (name) => [name, numberIn] as const,
  ),
  ...['intValue', 'doubleValue'].map((name) => [name, numberIn] as const),
  ['arrayValue', (value) => listIn(value).map((one) => (isNothing(one) ? null : one))],
  ['kvlistValue', listIn],
]);

/**
 * Replaces objects that only name the type of a value, such as `{"$numberLong":"5"}` or `{"intValue":"5"}`, and lists
 * of such attributes.
 *
 * @param value was parsed from the text
 */
export function withPlainValues(value: unknown, text: string): unknown {
  return hasTypedValues(text) ? plain(value) : value;
}

export function hasTypedValues(text: string): boolean {
  return TYPED.test(text);
}

function plain(value: unknown, depth = 0): unknown {
  // Each level of a value may have three in its typed form. Deeper values are refused later.
  if (typeof value !== 'object' || value === null || depth > 3 * MAX_DEPTH) return value;
  const inner = (one: unknown) => plain(one, depth + 1);
  if (Array.isArray(value)) {
    const isNamed = value.length > 0 && value.every(isAttribute);
    if (!isNamed) return value.map(inner);
    return Object.fromEntries(
      value.map((one: Members) => [one.key, isNothing(one.value) ? null : inner(one.value)]),
    );
  }
  const members = Object.entries(value);
  const [first, second] = members;
  // A `Duration` or `SystemTime` of Rust, or a time of Protocol Buffers.
  if (
    members.length === 2 &&
    /^sec(?:ond)?s/.test(first?.[0] ?? '') &&
    /^nanos/.test(second?.[0] ?? '')
  ) {
    return `${first?.[1]}.${String(second?.[1]).padStart(9, '0')}`;
  }
  const read = members.length === 1 && first !== undefined ? KINDS.get(first[0]) : undefined;
  if (read !== undefined) return inner(read(first?.[1]));
  return Object.fromEntries(members.map(([name, one]) => [name, inner(one)]));
}

/** Whether this is a value of OpenTelemetry that was never set: `{}`. */
function isNothing(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.keys(value).length === 0;
}

function listIn(value: unknown): readonly unknown[] {
  const { values } = (value ?? {}) as { readonly values?: unknown };
  return Array.isArray(values) ? values : [];
}

/** `{"key":"client","value":{"intValue":"3"}}`, and nothing else. */
function isAttribute(one: unknown): boolean {
  const members = Object.keys(one ?? {});
  return members.length === 2 && members.includes('key') && members.includes('value');
}

function same(value: unknown): unknown {
  return value;
}

/** A number, which may be written as text. One that JavaScript would round stays text. */
function numberIn(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  try {
    return parseExactJson(value);
  } catch {
    return value;
  }
}

/**
 * Gives a record the operation's name as text, and its arguments as members: `"op":"Write","key":"x","value":7`. A
 * list of arguments stays as it is: nobody can tell which is the key.
 */
export function withoutTag(record: object, text: string): object {
  if (!TAGGED.test(text)) return record;
  for (const [name, operation] of Object.entries(record)) {
    if (!NAMES.test(name) || typeof operation !== 'object' || operation === null) continue;
    const [[tag, args] = [], ...others] = Object.entries(operation as Record<string, unknown>);
    if (tag === undefined || others.length > 0 || Array.isArray(args)) continue;
    return { ...record, [name]: tag, ...(typeof args === 'object' ? args : { value: args }) };
  }
  return record;
}
