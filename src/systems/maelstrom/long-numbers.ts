import type { Json } from '../../../checker/history/event.ts';

/** Shorter numbers without an exponent are exact in JavaScript. */
const MAYBE_LONG = /\d[\d.]{15}|\d[eE]/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** Begins with a code point that Unicode reserves for internal use, so no text of a program has it. */
const MARK = '\uFDD0number ';
const MARKED = new RegExp(`"${MARK}([\\d.eE+-]+)"`, 'g');

/** Like `JSON.parse`, but a number that JavaScript would round becomes a string of its digits, as in histories. */
export function parseWithDigits(json: string): Json {
  return JSON.parse(quoteLongNumbers(json, ''));
}

/** Like `parseWithDigits`, but these strings differ from all others, and `stringifyMarked` writes them as numbers. */
export function parseMarked(json: string): Json {
  return JSON.parse(quoteLongNumbers(json, MARK));
}

export function stringifyMarked(value: unknown): string {
  return JSON.stringify(value).replace(MARKED, '$1');
}

function quoteLongNumbers(json: string, prefix: string): string {
  if (!MAYBE_LONG.test(json)) return json;
  return json.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') || isExact(token) ? token : `"${prefix}${token}"`,
  );
}

function isExact(token: string): boolean {
  const number = Number(token);
  const isSafe = Math.abs(number) <= Number.MAX_SAFE_INTEGER;
  return isSafe && significantDigits(token) === significantDigits(String(number));
}

function significantDigits(number: string): string {
  return number.replace(/[eE].*|\D/g, '').replace(/^0+|0+$/g, '');
}
