import { parseExactJson } from '../../values/exact-json.ts';

type Members = Readonly<Record<string, unknown>>;

/** What shows that a text may have such values. */
const TYPED =
  /"(?:\$(?:date|number\w+|oid)|(?:string|int|double|bool|array|kvlist|bytes)Value)"\s*:|"nanos(?:_since_epoch)?"\s*:\s*\d+\s*\}/;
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

function plain(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const isNamed = value.length > 0 && value.every(isAttribute);
    if (!isNamed) return value.map(plain);
    return Object.fromEntries(
      value.map((one: Members) => [one.key, isNothing(one.value) ? null : plain(one.value)]),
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
  if (read !== undefined) return plain(read(first?.[1]));
  return Object.fromEntries(members.map(([name, one]) => [name, plain(one)]));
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
