import type { HistoryEvent, Json } from '../../history/event.ts';
import { shapeProblem } from '../../history/event-shape.ts';
import { jsonKey } from '../../history/json.ts';
import { areSteps, TXN } from '../../history/steps.ts';
import { isTimeText } from '../values/time-units.ts';

type Fields = { -readonly [K in keyof HistoryEvent]?: unknown };

/**
 * Turns a parsed object into an event, in place. Fills in a missing `index`, turns keys and errors of other
 * types into strings, and treats a `key`, `time` or `error` of null as missing.
 * A `time` may stay text.
 *
 * @param position the event's position in the file, from 0
 * @returns what is still wrong with it, or null
 */
export function normalizeEvent(line: unknown, position: number): string | null {
  if (typeof line !== 'object' || line === null) return shapeProblem(line);
  const fields = line as Fields;
  fields.index ??= position;
  if (shapeProblem(fields) === null) return null;
  if (areSteps(fields.value)) fields.f ??= TXN;
  fields.key = textOf(fields.key);
  fields.error = textOf(fields.error);
  const { time } = fields;
  if (time === null) fields.time = undefined;
  if (typeof time !== 'string') return shapeProblem(fields);
  fields.time = undefined;
  const problem = shapeProblem(fields);
  fields.time = time;
  if (problem !== null || isTimeText(time)) return problem;
  return `expected time to be a number or a date like 2026-12-21T12:09:00.123Z, got ${JSON.stringify(time)}`;
}

/**
 * Whether an object is an event as it was parsed, and surely no number in it was rounded: there are only integers
 * below 2^53. Fills in a missing `index`.
 */
export function isExactEvent(line: unknown, position: number): boolean {
  if (typeof line !== 'object' || line === null) return false;
  const fields = line as Fields;
  fields.index ??= position;
  // It contradicts itself, and has to be interpreted.
  if (fields.error !== undefined && fields.type === 'ok') return false;
  const isTimeExact = fields.time === undefined || Number.isSafeInteger(fields.time);
  return isTimeExact && shapeProblem(fields) === null && hasOnlyIntegers(fields.value);
}

function hasOnlyIntegers(value: unknown): boolean {
  if (typeof value === 'number') return Number.isInteger(value);
  if (typeof value !== 'object' || value === null) return true;
  return (Array.isArray(value) ? value : Object.values(value)).every(hasOnlyIntegers);
}

/** The text of a key or an error. Objects with equal members have equal texts. */
export function textOf(value: unknown): unknown {
  if (value === null || value === undefined) return undefined;
  if (typeof value === 'string') return value;
  try {
    return String(jsonKey(value as Json));
  } catch {
    // It is nested too deeply. The check of the shape refuses it.
    return value;
  }
}
