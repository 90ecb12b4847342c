import {
  hasZone,
  nanosecondsOf,
  type TimeUnit,
  timeOf,
  unitSince1970,
} from '../values/time-units.ts';
import { findPlace, type Members } from './reading.ts';

/** What a name says about the unit of its number: `start_ms`, `startMs` or `Start (ms)`. */
const UNIT_IN_NAME =
  /(?:[_ (]|(?<=[a-z])(?=[MUN]))(ms|[uµμ]s|ns|millis|micros|nanos)\)?(?=$|\s*[+:-])/i;
const NUMBER = /^\d+(?:\.\d+)?$/;
const NANOSECONDS: Readonly<Record<string, number>> = {
  ...{ m: 1e6, u: 1e3, n: 1 },
  ...{ millis: 1e6, micros: 1e3, nanos: 1 },
};

/** A duration, with its unit if it names one: `5.2ms`. */
const DURATION = /^(\d+(?:\.\d+)?)(ns|[uµμ]s|ms|s)?$/;

/**
 * When an operation was called or returned, if the record has only one of both and how long it took: `start+took`, or
 * `time-took:ms` if these have different units.
 *
 * @param expression what `--fields` says
 * @returns undefined if it is the name of one place; null if the record has no such members
 * @throws SyntaxError if they are not a time and a duration
 */
export function momentAt(record: Members, expression: string): unknown {
  if (!/[+-]/.test(expression) || findPlace(record, expression) !== null) return undefined;
  const [, places = '', unit] = /^(.*?)(?::(ns|us|ms|s))?$/.exec(expression) ?? [];
  // Names may have hyphens themselves.
  for (const { index, 0: sign } of places.matchAll(/[+-]/g)) {
    const [time, duration] = [places.slice(0, index), places.slice(index + 1)].map((place) => {
      return findPlace(record, place.trim())?.value ?? null;
    });
    if (time === null || duration === null) continue;
    const moment = add(String(time), String(duration), sign === '+' ? 1n : -1n, unit);
    if (moment !== null) return moment;
    const problem = `expected ${places.replace(sign, ' and ')} to be numbers in one unit`;
    const fix = unit === undefined ? `; else name that of the duration, as in ${places}:ms` : '';
    throw new SyntaxError(`${problem}, got ${time} and ${duration}${fix}`);
  }
  return null;
}

/**
 * A time since the start of the test in nanoseconds, if the name of its place says in which unit it is. Times since 1970 show
 * their unit themselves.
 */
export function inNanoseconds(time: unknown, place: string): unknown {
  const [, unit] = UNIT_IN_NAME.exec(place) ?? [];
  const isNumber = typeof time === 'number' || (typeof time === 'string' && NUMBER.test(time));
  if (unit === undefined || !isNumber || unitSince1970(time) !== null) return time;
  const name = unit.toLowerCase().replace(/^[µμ]/, 'u');
  return Math.round(Number(time) * (NANOSECONDS[name] ?? NANOSECONDS[name.charAt(0)] ?? 1));
}

/** The places in what `--fields` says for a field: one, or two with a sign between them. */
export function placesIn(expression: string): string[] {
  const places = expression.replace(/:(?:ns|us|ms|s)$/, '');
  const pairs = [...places.matchAll(/[+-]/g)].flatMap(({ index }) => {
    return [places.slice(0, index).trim(), places.slice(index + 1).trim()];
  });
  return [expression, ...pairs];
}

/** @returns null if the units are not known */
function add(
  time: string,
  duration: string,
  sign: 1n | -1n,
  given: string | undefined,
): string | number | null {
  const [, number, own] = DURATION.exec(duration) ?? [];
  if (number === undefined) return null;
  const unit = (own?.replace(/^[µμ]/, 'u') ?? given) as TimeUnit | undefined;
  const since1970 = unitSince1970(time);
  if (unit !== undefined && since1970 !== null) {
    const ns = nanosecondsOf(time, since1970) + sign * nanosecondsOf(number, unit);
    return timeOf(ns, since1970) + (since1970 === 'iso' && hasZone(time) ? 'Z' : '');
  }
  if (unit !== undefined) return null;
  if (/^\d+$/.test(time) && /^\d+$/.test(number)) {
    const sum = BigInt(time) + sign * BigInt(number);
    return sum > Number.MAX_SAFE_INTEGER ? String(sum) : Number(sum);
  }
  const sum = Number(time) + Number(sign) * Number(number);
  return Number.isFinite(sum) ? sum : null;
}
