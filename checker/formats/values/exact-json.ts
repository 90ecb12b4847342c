import { normalizeDecimal } from './decimal.ts';

/**
 * Matches a JSON timestamp that `JSON.parse` may round: `"time":1790000000123456789`. Long
 * timestamps are common, and this pattern is faster than the general search for long numbers.
 */
const LONG_TIME =
  /("(?:time|ts|@?timestamp|@t|callAt|returnAt)"\s*:\s*)((?=[\d.]{17})[1-9]\d*(?:\.\d+)?)(?=\s*[,}])/gi;
/** Matches text that may contain a number with many digits or an exponent. */
const MAYBE_LONG = /(?:^|[\s:,[])-?\d(?:[\d.]{15}|[\d.]*[eE]\+?\d)/;
/** Matches text that may contain a number that JavaScript prints differently: `1.10` or `007`. */
const MAYBE_REPRINTED = /\d[.eE]|\d{16}|(?<!\d)0\d|-0/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** Matches a number in a table cell. It may have leading zeros, as in `007`. */
const CELL_NUMBER = /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** `JSON.parse` never rounds a number that is shorter than this and has no exponent. */
const MIN_INEXACT_LENGTH = 16;
/** JavaScript prints a number with at most this many significant digits. */
const MAX_DIGITS = 17;
/** A decimal with up to this many digits survives a round trip through a double. */
const EXACT_DIGITS = 15;

/**
 * Like `JSON.parse`, but keeps very long numbers as strings, because rounding could make two
 * different values equal. This applies to integers from 2^53 up, and to fractions with more than 17
 * digits. The strings are normalized: `1e16` becomes `"10000000000000000"`.
 *
 * @throws SyntaxError if the text is not JSON
 */
export function parseExactJson(text: string): unknown {
  const timed = text.replace(LONG_TIME, quoteTime);
  return JSON.parse(MAYBE_LONG.test(timed) ? timed.replace(STRING_OR_NUMBER, quoteLong) : timed);
}

/** Like `parseExactJson` for one token. Returns undefined if the name of its field matters. */
export function parseExactToken(token: string): unknown {
  if (token.startsWith('"') || isShort(token)) return JSON.parse(token);
  return /^[1-9]\d{16,99}$/.test(token) ? token : undefined;
}

function isShort(number: string): boolean {
  return number.length < MIN_INEXACT_LENGTH && !/e/i.test(number);
}

/** Puts a timestamp in quotes if it has so many digits that `JSON.parse` may round it. */
function quoteTime(property: string, name: string, time: string): string {
  const plain = time.includes('.') ? normalizeDecimal(time) : time;
  return plain.length > EXACT_DIGITS + 1 ? `${name}"${plain}"` : property;
}

function quoteLong(token: string): string {
  if (isShort(token) || !NUMBER.test(token)) return token;
  const plain = normalizeDecimal(token);
  const isExact = plain.includes('.')
    ? plain.replace(/^-?0?\.?0*/, '').replace('.', '').length <= MAX_DIGITS
    : Number.isSafeInteger(Number(plain));
  return isExact ? token : `"${plain}"`;
}

/**
 * Parses untyped text, such as a CSV cell. The text becomes a number only if that number prints as
 * the same text. So `1.10` stays a string: it may be a version that differs from `1.1`. The same
 * goes for `007`, `5.0`, `12e4` and `+5`.
 */
export function parseVerbatimNumber(text: string): number | string {
  const number = Number(text);
  const isExact = !Number.isInteger(number) || Number.isSafeInteger(number);
  return CELL_NUMBER.test(text) && isExact && String(number) === text ? number : text;
}

/**
 * Like `JSON.parse`, but a number becomes a string if JavaScript would print it differently. For
 * example, `[1.10,2]` becomes `["1.10",2]`.
 *
 * @throws SyntaxError if the text is not JSON
 */
export function parseVerbatimJson(text: string): unknown {
  if (!MAYBE_REPRINTED.test(text)) return JSON.parse(text);
  const quoted = text.replace(STRING_OR_NUMBER, (token) => {
    return CELL_NUMBER.test(token) && parseVerbatimNumber(token) === token ? `"${token}"` : token;
  });
  return JSON.parse(quoted);
}
