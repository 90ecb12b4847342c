import { plainDecimal } from './decimal.ts';

/** A time since 1970 with all its nanoseconds, also as loggers call it: the only long number that is common. */
const LONG_TIME =
  /("(?:time|ts|@?timestamp|@t|callAt|returnAt)"\s*:\s*)((?=[\d.]{17})[1-9]\d*(?:\.\d+)?)(?=\s*[,}])/gi;
/** What may be a number with many digits or an exponent. */
const MAYBE_LONG = /(?:^|[\s:,[])-?\d(?:[\d.]{15}|[\d.]*[eE]\+?\d)/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** In a table, a number may begin with zeros. */
const WRITTEN = /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** Numbers with fewer characters are exact, unless they have an exponent. */
const SHORT = 16;
/** Enough for every double. */
const MAX_DIGITS = 17;
/** A decimal number with more digits may be a double that is written differently. */
const EXACT_DIGITS = 15;

/**
 * Like `JSON.parse`, but a number that JavaScript would round becomes a string: an integer from
 * 2^53 on, and a fraction of more than 17 digits. Otherwise two different keys or values could
 * become one. Equal numbers become equal strings.
 *
 * @throws SyntaxError if the text is not JSON
 */
export function parseExactJson(text: string): unknown {
  const timed = text.replace(LONG_TIME, quoteTime);
  return JSON.parse(MAYBE_LONG.test(timed) ? timed.replace(STRING_OR_NUMBER, quoteLong) : timed);
}

/** Programs write all nine decimal places, also if the last ones are zeros. */
function quoteTime(member: string, name: string, time: string): string {
  const plain = time.includes('.') ? plainDecimal(time) : time;
  return plain.length > EXACT_DIGITS + 1 ? `${name}"${plain}"` : member;
}

function quoteLong(token: string): string {
  if ((token.length < SHORT && !/e/i.test(token)) || !NUMBER.test(token)) return token;
  const plain = plainDecimal(token);
  const isExact = plain.includes('.')
    ? plain.replace(/^-?0?\.?0*/, '').replace('.', '').length <= MAX_DIGITS
    : Number.isSafeInteger(Number(plain));
  return isExact ? token : `"${plain}"`;
}

/**
 * A number in text that does not say whether it is one, such as a cell of CSV. If writing the number again gives another
 * text, it stays text: `1.10` may be a version, which is not `1.1`. So may `007`, `5.0`, `12e4` and `+5`.
 */
export function writtenNumber(text: string): number | string {
  const number = Number(text);
  const isExact = !Number.isInteger(number) || Number.isSafeInteger(number);
  return WRITTEN.test(text) && isExact && String(number) === text ? number : text;
}

/**
 * Like `JSON.parse`, but its numbers are read by the same rule: the cas `[1.10,2]` expects what the write `1.10` wrote.
 *
 * @throws SyntaxError if the text is not JSON
 */
export function parseWrittenJson(text: string): unknown {
  const quoted = text.replace(STRING_OR_NUMBER, (token) => {
    return WRITTEN.test(token) && writtenNumber(token) === token ? `"${token}"` : token;
  });
  return JSON.parse(quoted);
}
