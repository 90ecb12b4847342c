import type { HistoryEvent } from './event.ts';
import { isPlainObject } from './json.ts';

/** The maximum nesting depth of a value. Deeper values could overflow the stack. */
export const MAX_DEPTH = 500;
export const TOO_DEEP: string = `expected value to be nested ${MAX_DEPTH} deep at most`;
/** Makes V8 expect floats, so that it need not recompile the code when times pass 2^31. */
export const FLOAT_ZERO: number = -0;

/** Describes what is wrong with a malformed event. Returns null for a well-formed one. */
export function findShapeProblem(event: unknown): string | null {
  if (typeof event !== 'object' || event === null || Array.isArray(event)) {
    return `expected an event, that is an object with index, process, type and f, got ${show(event)}`;
  }
  const { index, time, process, type, f, key, value, error } = event as Partial<
    Record<keyof HistoryEvent, unknown>
  >;
  if (index !== undefined && !isIndex(index))
    return describeMismatch('index', index, 'a whole number from 0');
  if (time !== undefined && !isNanoseconds(time)) {
    return describeMismatch('time', time, 'a number of nanoseconds, from 0');
  }
  if (!isIndex(process) && (typeof process !== 'string' || process === '')) {
    return describeMismatch('process', process, 'a whole number from 0, a name or "nemesis"');
  }
  if (!isType(type)) return describeMismatch('type', type, '"invoke", "ok", "fail" or "info"');
  if (typeof f !== 'string' || f === '') return describeMismatch('f', f, "the operation's name");
  if (key !== undefined && typeof key !== 'string') return describeMismatch('key', key, 'a string');
  if (error !== undefined && typeof error !== 'string')
    return describeMismatch('error', error, 'a string');
  return value === undefined || isSmall(value) ? null : findValueProblem(value);
}

/**
 * Returns the `index` of a possibly malformed event, or null if it has no valid index.
 *
 * @param position stands in for a missing index
 */
export function readValidIndex(event: unknown, position: number): number | null {
  if (typeof event !== 'object' || event === null) return null;
  const { index = position } = event as Partial<HistoryEvent>;
  return isIndex(index) ? index : null;
}

/**
 * Describes why a value is not valid JSON, or returns null. Integers from 2^53 up count as invalid,
 * because JavaScript may round two different ones to the same number.
 */
export function findValueProblem(value: unknown, depth = 0): string | null {
  if (typeof value === 'number') {
    if (!Number.isFinite(value) || (Number.isInteger(value) && !Number.isSafeInteger(value))) {
      return describeMismatch('value', value, 'integers below 2^53 (write larger ones as strings)');
    }
    return null;
  }
  if (typeof value === 'bigint')
    return describeMismatch('value', value, 'JSON; use a number or a string');
  if (typeof value !== 'object' || value === null) return null;
  if (depth === MAX_DEPTH) return TOO_DEEP;
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  if (parts.length === 0 && !Array.isArray(value) && !isPlainObject(value)) {
    // A `Map`, `Set` or `Date` has no enumerable properties, so it would compare equal to `{}`.
    return `expected value to be JSON, such as a list or a plain object, got an instance of ${value.constructor.name}`;
  }
  for (const part of parts) {
    const problem = isSmall(part) ? null : findValueProblem(part, depth + 1);
    if (problem !== null) return problem;
  }
  return null;
}

/** True for a valid event type. This runs for every event, and `===` is faster than a `Set`. */
function isType(type: unknown): boolean {
  return type === 'invoke' || type === 'ok' || type === 'info' || type === 'fail';
}

function isSmall(value: unknown): boolean {
  return typeof value === 'number' && (value | 0) === value;
}

function isIndex(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

export function isNanoseconds(value: unknown): value is number {
  return typeof value === 'number' && value >= FLOAT_ZERO && value < Number.POSITIVE_INFINITY;
}

function describeMismatch(field: string, value: unknown, expected: string): string {
  return `expected ${field} to be ${expected}, got ${show(value)}`;
}

function show(value: unknown): string {
  if (value === undefined) return 'nothing';
  const text = typeof value === 'number' ? String(value) : stringify(value);
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

function stringify(value: unknown): string {
  try {
    return JSON.stringify(value) ?? typeof value;
  } catch {
    // `JSON.stringify` failed: the value is circular, is nested too deeply, or is not JSON.
    if (typeof value !== 'object') return typeof value;
    return `${Array.isArray(value) ? 'a list' : 'an object'} that has no text`;
  }
}
