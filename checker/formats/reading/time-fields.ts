import { hasZone, nanosecondsOf, timeOf, toTime, unitSince1970 } from '../values/time-units.ts';
import { findPlace, type Members, splitPlace, type Unit } from './reading.ts';

/** What a name says about the unit of its number: `start_ms`, `startMs` or `Start (ms)`. */
const UNIT_IN_NAME = /[_ (]([mnuµμ]?s|millis|micros|nanos?|secs?|seconds)\)?$/;
const NUMBER = /^\d+(?:\.\d+)?$/;
/** A duration, with its unit if it names one: `5.2ms`. */
const DURATION = /^(\d+(?:\.\d+)?(?:e-\d+)?)(ns|[uµμ]s|ms|s)?$/;
/** A date with a time, as loggers write it. Go's has slashes. */
const DATE =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d{1,9})?)\d* ?(Z|[+-]\d\d(?::?\d\d)?)?(?![\d:])/g;

/** A time and a duration were added as if they had the same unit, although only one of them, or none, names it. */
export interface AssumedUnit {
  readonly time: string;
  readonly duration: string;
  /** That of the duration, if the time may be seconds instead. */
  readonly doubted: Unit | undefined;
}

/** The last date in text, which is the time of the record behind it; undefined if there is none. */
export function findDate(text: string): string | undefined {
  const [, year, month, day, time, zone = ''] = [...text.matchAll(DATE)].at(-1) ?? [];
  return year === undefined ? undefined : `${year}-${month}-${day}T${time}${zone}`;
}

/** A number that orders like the time in a value; null if it has none. */
export function asTime(value: unknown): number | null {
  return toTime(withDay(value));
}

/** Makes a date of text that has only the time of day, as in syslog. */
function withDay(value: unknown): unknown {
  if (typeof value !== 'string' || !value.includes(':') || toTime(value) !== null) return value;
  const time = /\b\d\d:\d\d:\d\d(?:[.,]\d{1,9})?/.exec(value)?.[0];
  return time === undefined ? value : (findDate(value) ?? `2000-01-01T${time}`);
}

/** The unit that a name ends with. */
export function unitInName(name: string): Unit | undefined {
  const word = UNIT_IN_NAME.exec(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase())?.[1];
  return word === undefined ? undefined : toUnit(word);
}

function toUnit(word: string): Unit {
  if (/^(?:[uµμ]|mic)/.test(word)) return 'us';
  return word.startsWith('m') ? 'ms' : word.startsWith('n') ? 'ns' : 's';
}

/**
 * Makes a function that finds a time in a record: at one place; or as a sum such as `start+took`, or `time-took:ms`.
 * Times since the start of the test become nanoseconds if their unit is known. Times since 1970 stay as they are.
 *
 * @param unit that of times whose name has none
 * @returns a function that throws a SyntaxError if it finds no time and duration that can be added
 */
export function timeFinder(
  expression: string,
  unit: Unit | undefined,
  assume: (assumed: AssumedUnit) => void,
): (record: Members) => unknown {
  const [, ...places] = splitPlace(expression);
  const units = new Map([expression, ...places].map((place) => [place, unitInName(place)]));
  const given = /:(ns|us|ms|s)$/.exec(expression)?.[1];
  const signs = expression.match(/[+-]/g) ?? [];
  return (record) => {
    const found = findPlace(record, expression);
    if (found !== undefined)
      return inNanoseconds(withDay(found.value), units.get(expression) ?? unit);
    for (const [at, sign] of signs.entries()) {
      const [start = '', length = ''] = places.slice(2 * at);
      const [time, duration] = [start, length].map(
        (place) => findPlace(record, place)?.value ?? null,
      );
      if (time === null || duration === null) continue;
      const [, number, stated = given] = DURATION.exec(String(duration)) ?? [];
      const [text, timeUnit] = [String(time), units.get(start) ?? unit];
      let own = stated === undefined ? units.get(length) : toUnit(stated);
      // 1,500,000,000 may be a moment in 2017, but beside nanoseconds it is 1.5 s after the start.
      if (stated === undefined && own === 'ns' && /^\d{10}$/.test(text)) own = undefined;
      const since1970 = epochUnit(text, timeUnit);
      const factor = sign === '+' ? 1n : -1n;
      const known = since1970 ?? timeUnit;
      if (number !== undefined && own !== undefined && known !== undefined) {
        const ns = nanosecondsOf(text, known) + factor * nanosecondsOf(number, own);
        if (since1970 === null) return Number(ns);
        return timeOf(ns, since1970) + (since1970 === 'iso' && hasZone(text) ? 'Z' : '');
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
      // The places of nanoseconds keep every digit, whatever the unit is.
      const sum = nanosecondsOf(text, 's') + factor * nanosecondsOf(number, 's');
      const exact = timeOf(sum, 's').replace(/\.?0*$/, '');
      return inNanoseconds(sum < 0n ? -1 : exact.length > 15 ? exact : Number(exact), timeUnit);
    }
    return signs.length === 0 ? undefined : null;
  };
}

/** The unit in which a time counts from 1970. A name such as `start_us` shows that 1,500,000,000 is not such a time. */
function epochUnit(time: string | number, named: Unit | undefined) {
  const unit = unitSince1970(time);
  return unit === 's' && (named ?? 's') !== 's' ? null : unit;
}

function inNanoseconds(time: unknown, unit: Unit | undefined): unknown {
  const isNumber =
    typeof time === 'number' ? time >= 0 : typeof time === 'string' && NUMBER.test(time);
  if (unit === undefined || !isNumber || epochUnit(time as number, unit) !== null) return time;
  return Number(nanosecondsOf(time as number, unit));
}
