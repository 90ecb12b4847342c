import { MAX_DEPTH } from '../../../core/history/event-shape.ts';
import { parseExactJson } from '../../values/exact-json.ts';

type Properties = Readonly<Record<string, unknown>>;

/**
 * Matches text that may contain a value wrapped in an object, such as `{"$numberLong":"5"}`.
 * MongoDB, OpenTelemetry, Rust and Protobuf write such wrappers.
 */
const TYPED =
  /"(?:\$(?:date|number\w+|oid)|(?:string|int|double|bool|array|kvlist|bytes)Value)"\s*:|"nanos(?:_since_epoch)?"\s*:\s*\d+\s*\}/;
const NAMES = /^(?:f|op|operation|action|command|cmd|kind)$/;
/** Matches an operation serialized as a Rust enum: `"op":{"Write":{"key":"x","value":7}}`. */
const TAGGED = /"(?:f|op|operation|action|command|cmd|kind)"\s*:\s*\{\s*"[A-Z]\w*"\s*:/;
/**
 * Maps the name of a MongoDB or OpenTelemetry wrapper to a function that converts its content. For
 * example, `{"intValue":"5"}` becomes 5.
 */
const KINDS: ReadonlyMap<string, (value: unknown) => unknown> = new Map([
  ...['$date', '$oid', 'stringValue', 'boolValue', 'bytesValue'].map(
    (name) => [name, same] as const,
  ),
  ...['$numberInt', '$numberLong', '$numberDouble', '$numberDecimal'].map(
    (name) => [name, parseNumber] as const,
  ),
  ...['intValue', 'doubleValue'].map((name) => [name, parseNumber] as const),
  ['arrayValue', (value) => getValues(value).map((item) => (isNothing(item) ? null : item))],
  ['kvlistValue', getValues],
]);

/**
 * Replaces typed wrappers such as `{"$numberLong":"5"}` or `{"intValue":"5"}` with plain values,
 * and OpenTelemetry attribute lists with objects.
 *
 * @param text the JSON that `value` was parsed from
 */
export function unwrapTypedValues(value: unknown, text: string): unknown {
  return hasTypedValues(text) ? unwrap(value) : value;
}

export function hasTypedValues(text: string): boolean {
  return TYPED.test(text);
}

function unwrap(value: unknown, depth = 0): unknown {
  // Stop at values that are nested too deeply; a later check refuses them. The limit here is 3
  // times `MAX_DEPTH`, because each wrapped list takes three levels:
  // `{"arrayValue":{"values":[…]}}`.
  if (typeof value !== 'object' || value === null || depth > 3 * MAX_DEPTH) return value;
  const inner = (part: unknown) => unwrap(part, depth + 1);
  if (Array.isArray(value)) {
    const isNamed = value.length > 0 && value.every(isAttribute);
    if (!isNamed) return value.map(inner);
    return Object.fromEntries(
      value.map((pair: Properties) => [pair.key, isNothing(pair.value) ? null : inner(pair.value)]),
    );
  }
  const properties = Object.entries(value);
  const [first, second] = properties;
  // Convert `{secs, nanos}` from Rust or Protocol Buffers to decimal seconds.
  if (
    properties.length === 2 &&
    /^sec(?:ond)?s/.test(first?.[0] ?? '') &&
    /^nanos/.test(second?.[0] ?? '')
  ) {
    return `${first?.[1]}.${String(second?.[1]).padStart(9, '0')}`;
  }
  const read = properties.length === 1 && first !== undefined ? KINDS.get(first[0]) : undefined;
  if (read !== undefined) return inner(read(first?.[1]));
  return Object.fromEntries(properties.map(([name, held]) => [name, inner(held)]));
}

/** Whether the value is empty, like the `{}` that OpenTelemetry writes for an unset value. */
function isNothing(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.keys(value).length === 0;
}

function getValues(value: unknown): readonly unknown[] {
  const { values } = (value ?? {}) as { readonly values?: unknown };
  return Array.isArray(values) ? values : [];
}

/**
 * Whether this is an OpenTelemetry attribute, such as `{"key":"client","value":{"intValue":"3"}}`.
 */
function isAttribute(part: unknown): boolean {
  const properties = Object.keys(part ?? {});
  return properties.length === 2 && properties.includes('key') && properties.includes('value');
}

function same(value: unknown): unknown {
  return value;
}

/** Parses a number that was written as a string. It stays a string if JavaScript would round it. */
function parseNumber(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  try {
    return parseExactJson(value);
  } catch {
    return value;
  }
}

/**
 * Flattens a Rust enum: `"op":{"Write":{"key":"x"}}` becomes `"op":"Write","key":"x"`.
 * `"op":{"Write":["x",7]}` stays as it is, because it does not say which argument is the key.
 */
export function flattenEnum(record: object, text: string): object {
  if (!TAGGED.test(text)) return record;
  for (const [name, operation] of Object.entries(record)) {
    if (!NAMES.test(name) || typeof operation !== 'object' || operation === null) continue;
    const [[tag, args] = [], ...others] = Object.entries(operation as Record<string, unknown>);
    if (tag === undefined || others.length > 0 || Array.isArray(args)) continue;
    return { ...record, [name]: tag, ...(typeof args === 'object' ? args : { value: args }) };
  }
  return record;
}
