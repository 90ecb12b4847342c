import {
  detectUnitSince1970,
  formatTime,
  hasZone,
  toNanoseconds,
  toTime,
} from '../values/time-units.ts';
import type { Question } from './question.ts';
import { entry, findByPath, type Properties, splitExpression, type Unit } from './reading.ts';

/** Matches the unit at the end of a field name: `start_ms`, `startMs` or `Start (ms)`. */
const UNIT_IN_NAME = /[_ (]([mnuµμ]?s|millis|micros|nanos?|secs?|seconds)\)?$/;
const NUMBER = /^\d+(?:\.\d+)?$/;
/** Matches a duration with an optional unit: `5.2ms`. */
const DURATION = /^(\d+(?:\.\d+)?(?:e-\d+)?)(ns|[uµμ]s|ms|s)?$/;
/** Matches infinity as Python, Go, YAML and Clojure print it, and JavaScript's largest integer. */
const INFINITY = /^(?:(?:[+.]|##)?inf(?:inity)?|∞|9007199254740991)$/i;
/** Just below the largest 64-bit integer. In nanoseconds since 1970, this is the year 2255. */
const END_OF_TIME = 9e18;
/** Matches the date and time in a log prefix. Go's logger writes the date with slashes. */
const DATE =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d{1,9})?)\d* ?(Z|[+-]\d\d(?::?\d\d)?)?(?![\d:])/g;

/**
 * Notes the assumption that a time and a duration have the same unit. It is made for a `--fields`
 * path like `start+took`. `time` is then `start`, and `duration` is `took`.
 */
export interface AssumedUnit {
  readonly time: string;
  readonly duration: string;
  /**
   * Set if the assumption may be wrong. With `start=12.5 took_ms=3`, the fraction suggests that
   * `start` is in seconds. The value is the unit in the duration's name, here `ms`.
   */
  readonly doubted: Unit | undefined;
}

/** Returns the last date in `text` as an ISO string, or undefined if there is no date. */
export function findDate(text: string): string | undefined {
  const [, year, month, day, time, zone = ''] = [...text.matchAll(DATE)].at(-1) ?? [];
  return year === undefined ? undefined : `${year}-${month}-${day}T${time}${zone}`;
}

/** Whether a time or a duration is infinite, or the largest number that its recorder has. */
export function isEndless(time: unknown): boolean {
  if (typeof time === 'number') return time > END_OF_TIME || time === Number.MAX_SAFE_INTEGER;
  return typeof time === 'string' && (INFINITY.test(time) || Number(time) > END_OF_TIME);
}

/** Converts a number, date or time of day to a sortable number. Returns null for other values. */
export function toSortableTime(value: unknown): number | null {
  return toTime(addDate(value));
}

/** Turns a time of day, as syslog writes it, into a full date. Other values stay as they are. */
export function addDate(value: unknown): unknown {
  if (typeof value !== 'string' || !value.includes(':') || toTime(value) !== null) return value;
  const time = /\b\d\d:\d\d:\d\d(?:[.,]\d{1,9})?/.exec(value)?.[0];
  return time === undefined ? value : (findDate(value) ?? `2000-01-01T${time}`);
}

/** Returns the unit at the end of a field name, such as `ms` for `start_ms`. */
export function parseUnitSuffix(name: string): Unit | undefined {
  const word = UNIT_IN_NAME.exec(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase())?.[1];
  return word === undefined ? undefined : toUnit(word);
}

function toUnit(word: string): Unit {
  if (/^(?:[uµμ]|mic)/.test(word)) return 'us';
  return word.startsWith('m') ? 'ms' : word.startsWith('n') ? 'ns' : 's';
}

/**
 * Returns a function that reads the time from a record. The function throws a SyntaxError if it
 * cannot convert the time and the duration to the same unit.
 *
 * @param expression a path, or a time plus or minus a duration: `start+took`, `time-took:ms`
 * @param unit the default unit, for fields without a suffix such as `_ms`
 * @param noteUnit gets the unit of each time that is found, if its name or `unit` states one
 */
export function createTimeFinder(
  expression: string,
  unit: Unit | undefined,
  assume: (assumed: AssumedUnit) => void,
  noteUnit: (unit: Unit | undefined) => void,
): (record: Properties) => unknown {
  const [, ...paths] = splitExpression(expression);
  const units = new Map([expression, ...paths].map((path) => [path, parseUnitSuffix(path)]));
  const given = /:(ns|us|ms|s)$/.exec(expression)?.[1];
  const signs = expression.match(/[+-]/g) ?? [];
  return (record) => {
    const found = findByPath(record, expression);
    if (found !== undefined) {
      noteUnit(units.get(expression) ?? unit);
      return normalizeTime(addDate(found.value), units.get(expression) ?? unit);
    }
    for (const [at, sign] of signs.entries()) {
      const [start = '', length = ''] = paths.slice(2 * at);
      const [time, duration] = [start, length].map(
        (path) => findByPath(record, path)?.value ?? null,
      );
      if (time === null || duration === null || isEndless(duration)) continue;
      const [, number, stated = given] = DURATION.exec(String(duration)) ?? [];
      const text = String(time);
      const timeUnit = units.get(start) ?? unit;
      noteUnit(timeUnit);
      let own = stated === undefined ? units.get(length) : toUnit(stated);
      // In `start=1500000000 took_ns=20`, `start` looks like Unix seconds, but is probably in
      // nanoseconds too. Forget the duration's unit, so that neither number is converted.
      if (stated === undefined && own === 'ns' && /^\d{10}$/.test(text)) own = undefined;
      const since1970 = detectEpochUnit(text, timeUnit);
      const factor = sign === '+' ? 1n : -1n;
      const known = since1970 ?? timeUnit;
      if (number !== undefined && own !== undefined && known !== undefined) {
        const ns = toNanoseconds(text, known) + factor * toNanoseconds(number, own);
        if (since1970 === null) return Number(ns);
        return formatTime(ns, since1970) + (since1970 === 'iso' && hasZone(text) ? 'Z' : '');
      }
      if (number === undefined || stated !== undefined || since1970 === 'iso') {
        const fix =
          own === undefined
            ? `that of the duration, as in ${expression}:ms`
            : `that of ${start}, as in unit=ms`;
        const problem = `expected ${start} and ${length} to be numbers in one unit, got ${time} and ${duration}`;
        throw new SyntaxError(`${problem}; else name ${fix}`);
      }
      assume({
        time: start,
        duration: length,
        doubted: text.includes('.') && own !== 's' ? own : undefined,
      });
      // Add the numbers as bigints, to avoid rounding errors. Whatever their unit is, converting
      // them like seconds to nanoseconds keeps nine decimal places.
      const sum = toNanoseconds(text, 's') + factor * toNanoseconds(number, 's');
      const exact = formatTime(sum, 's').replace(/\.?0*$/, '');
      return normalizeTime(sum < 0n ? -1 : exact.length > 15 ? exact : Number(exact), timeUnit);
    }
    return signs.length === 0 ? undefined : null;
  };
}

/**
 * Returns the unit of `time` if it is a Unix timestamp, or else null.
 *
 * @param named the unit in the field's name. It overrules a guess of seconds: `start_us=1500000000`
 *   is 1,500 seconds into the test, not a date in 2017.
 */
function detectEpochUnit(time: string | number, named: Unit | undefined) {
  const unit = detectUnitSince1970(time);
  return unit === 's' && (named ?? 's') !== 's' ? null : unit;
}

/** Converts a time since the start of the test to nanoseconds. Other times show their own unit. */
export function normalizeTime(time: unknown, unit: Unit | undefined): unknown {
  const isNumber =
    typeof time === 'number' ? time >= 0 : typeof time === 'string' && NUMBER.test(time);
  if (unit === undefined || !isNumber || isEndless(time)) return time;
  if (detectEpochUnit(time as number, unit) !== null) return time;
  return Number(toNanoseconds(time as number, unit));
}

/** Asks whether a time is in seconds, although the duration that is added to it is not. */
export function askAboutUnit({ time, doubted }: AssumedUnit): Question[] {
  if (doubted === undefined) return [];
  const usual = { claim: `${time} is in ${doubted}`, entries: [entry('unit', doubted)] };
  const seconds = { claim: `${time} is in seconds`, entries: [entry('unit', 's')] };
  return [{ subject: 'unit', usual, alternatives: [{ ...seconds, standing: 'stricter' }] }];
}
