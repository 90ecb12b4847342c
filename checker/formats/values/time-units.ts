import { normalizeDecimal } from './decimal.ts';
import { rememberLast } from './memoize.ts';

/**
 * The unit of a file's times. `iso` is a date such as `2026-12-21T12:09:00.123Z`. `elapsed` is
 * seconds since the start of the test.
 */
export type TimeUnit = 'ns' | 'us' | 'ms' | 's' | 'iso' | 'elapsed';

/** A time as written in a file. A string is a date, or a number too long for JavaScript. */
export type RawTime = number | string;

/** Each unit as decimal places of a second: `ms` has 3, because 1 ms is 0.001 s. */
const DIGITS = { elapsed: 0, s: 0, ms: 3, us: 6, ns: 9, iso: 0 } as const;
/** The plausible range of seconds since 1970: the years 2014 to 2039. */
const EARLIEST = 1.4e9;
const LATEST = 2.2e9;
const NUMBER = /^\d+(?:\.\d+)?$/;
const DATE =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(?: ?(Z|UTC|[+-]\d\d(?::?\d\d)?))?$/i;
/**
 * Matches what Go prints after a date's UTC offset: the zone's name and a monotonic clock reading,
 * such as ` CET m=+0.25`.
 */
const AFTER_ZONE = /(?<=[+-]\d{4}) (?:[A-Z]{3,5}|[+-]\d\d(?:\d\d)?)(?: m=[+-][\d.]+)?$/;

/** Whether the text is a number or a date. */
export function isTimeText(text: string): boolean {
  return NUMBER.test(text) || parseDate(text) !== null;
}

/** Whether a date names its time zone. */
export function hasZone(date: string): boolean {
  return matchDate(date)[4] !== undefined;
}

/**
 * Guesses the unit of a Unix timestamp from its magnitude. Returns null if no unit gives a
 * plausible date.
 */
export function detectUnitSince1970(time: RawTime): TimeUnit | null {
  const number = Number(time);
  if (Number.isNaN(number)) return 'iso';
  if (number > Number.MAX_SAFE_INTEGER) return 'ns';
  if (number >= EARLIEST && number < LATEST) return 's';
  if (number >= EARLIEST * 1e3 && number < LATEST * 1e3) return 'ms';
  return number >= EARLIEST * 1e6 && number < LATEST * 1e6 ? 'us' : null;
}

export function toSeconds(time: number, unit: TimeUnit): number {
  return time / 10 ** DIGITS[unit];
}

/** Converts a time to nanoseconds. Only fractions of a nanosecond are lost. */
export function toNanoseconds(time: RawTime, unit: TimeUnit): bigint {
  if (unit === 'iso') return parseDate(String(time)) ?? 0n;
  const decimals = 9 - DIGITS[unit];
  const text = String(time);
  const plain = text.includes('e') ? normalizeDecimal(text) : text;
  const dot = plain.indexOf('.');
  const [whole, fraction] = dot < 0 ? [plain, ''] : [plain.slice(0, dot), plain.slice(dot + 1)];
  return BigInt(whole + fraction.slice(0, decimals).padEnd(decimals, '0'));
}

/** The inverse of `toNanoseconds`. */
export function formatTime(ns: bigint, unit: TimeUnit): string {
  if (unit === 'iso') {
    const seconds = new Date(Number(ns / 1_000_000n)).toISOString().slice(0, 19);
    return `${seconds}.${String(ns % 1_000_000_000n).padStart(9, '0')}`;
  }
  const decimals = 9 - DIGITS[unit];
  const digits = String(ns).padStart(decimals + 1, '0');
  return decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}

/** Returns nanoseconds since 1970, or null. A date without a zone is read as UTC. */
const parseDate = rememberLast((text): bigint | null => {
  const [, day, time, fraction = '', zone = 'Z'] = matchDate(text);
  // PostgreSQL writes an offset without minutes, such as `+02`.
  const offset = zone.length !== 3 ? zone : /^UTC/i.test(zone) ? 'Z' : `${zone}:00`;
  const second = parseSecond(`${day}T${time}${offset}`);
  return second === null ? null : second + BigInt(Number(fraction) * 10 ** (9 - fraction.length));
});

const parseSecond = rememberLast((text): bigint | null => {
  const ms = Date.parse(text);
  return Number.isNaN(ms) ? null : BigInt(ms) * 1_000_000n;
});

function matchDate(date: string): readonly (string | undefined)[] {
  return DATE.exec(date) ?? DATE.exec(date.replace(AFTER_ZONE, '')) ?? [];
}

/**
 * Returns a time as a number, or null if the value is not a time. A date becomes nanoseconds since
 * 1970. A number keeps its unit.
 */
export function toTime(value: unknown): number | null {
  if (typeof value === 'number') return value >= 0 ? value : null;
  if (typeof value !== 'string' || !/^\d/.test(value) || !isTimeText(value)) return null;
  return detectUnitSince1970(value) === 'iso' ? Number(toNanoseconds(value, 'iso')) : Number(value);
}
