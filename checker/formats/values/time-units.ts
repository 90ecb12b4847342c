import { plainDecimal } from './decimal.ts';

/**
 * The unit of the times in a file. `iso` is text such as `2026-12-21T12:09:00.123Z`, `elapsed` are seconds that do
 * not count from 1970.
 */
export type TimeUnit = 'ns' | 'us' | 'ms' | 's' | 'iso' | 'elapsed';

/** A time as it stands in a file. Text is a date, or a number with too many digits for JavaScript. */
export type RawTime = number | string;

/** How many of the nine decimal places of a second each unit has. */
const PLACES = { elapsed: 0, s: 0, ms: 3, us: 6, ns: 9, iso: 0 } as const;
/** In seconds since 1970: the years 2014 to 2039. */
const [EARLIEST, LATEST] = [1.4e9, 2.2e9];
const NUMBER = /^\d+(?:\.\d+)?$/;
const DATE =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(?: ?(Z|UTC|[+-]\d\d(?::?\d\d)?))?$/i;
/** What Go prints behind the zone: its name, and the time since the program began. */
const BEHIND_ZONE = /(?<=[+-]\d{4}) (?:[A-Z]{3,5}|[+-]\d\d(?:\d\d)?)(?: m=[+-][\d.]+)?$/;

/** Whether text is a number or a date. */
export function isTimeText(text: string): boolean {
  return NUMBER.test(text) || nanosecondsOfDate(text) !== null;
}

/** Whether a date names its time zone. */
export function hasZone(date: string): boolean {
  return partsOf(date)[4] !== undefined;
}

/** The unit in which a time counts from 1970, by its size; null if it counts from another moment. */
export function unitSince1970(time: RawTime): TimeUnit | null {
  const number = Number(time);
  if (Number.isNaN(number)) return 'iso';
  if (number > Number.MAX_SAFE_INTEGER) return 'ns';
  const isSince1970 = (unit: 's' | 'ms' | 'us') => {
    const seconds = secondsOf(number, unit);
    return seconds >= EARLIEST && seconds < LATEST;
  };
  return (['s', 'ms', 'us'] as const).find(isSince1970) ?? null;
}

export function secondsOf(time: number, unit: TimeUnit): number {
  return time / 10 ** PLACES[unit];
}

/** Converts a time to whole nanoseconds. No other digit is lost. */
export function nanosecondsOf(time: RawTime, unit: TimeUnit): bigint {
  if (unit === 'iso') return nanosecondsOfDate(String(time)) ?? 0n;
  const places = 9 - PLACES[unit];
  const text = String(time);
  const [whole = '', fraction = ''] = (text.includes('e') ? plainDecimal(text) : text).split('.');
  return BigInt(whole + fraction.slice(0, places).padEnd(places, '0'));
}

/** The inverse of `nanosecondsOf`, as text. */
export function timeOf(ns: bigint, unit: TimeUnit): string {
  if (unit === 'iso') {
    const seconds = new Date(Number(ns / 1_000_000n)).toISOString().slice(0, 19);
    return `${seconds}.${String(ns % 1_000_000_000n).padStart(9, '0')}`;
  }
  const places = 9 - PLACES[unit];
  const digits = String(ns).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

/** Dates without a time zone count as UTC. Only the distance between two events matters. */
function nanosecondsOfDate(text: string): bigint | null {
  const [, day, time, fraction = '', zone = 'Z'] = partsOf(text);
  // PostgreSQL writes only the hours of a zone.
  const offset = zone.toUpperCase() === 'UTC' ? 'Z' : zone.replace(/^.\d\d$/, '$&:00');
  const ms = Date.parse(`${day}T${time}${offset}`);
  return Number.isNaN(ms) ? null : BigInt(ms) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}

function partsOf(date: string): readonly (string | undefined)[] {
  return DATE.exec(date.replace(BEHIND_ZONE, '')) ?? [];
}

/** A number that orders like a time; null if the value is none. */
export function toTime(value: unknown): number | null {
  if (typeof value === 'number') return value >= 0 ? value : null;
  if (typeof value !== 'string' || !/^\d/.test(value) || !isTimeText(value)) return null;
  return unitSince1970(value) === 'iso' ? Number(nanosecondsOf(value, 'iso')) : Number(value);
}
