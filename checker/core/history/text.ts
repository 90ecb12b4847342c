import type { Json } from './event.ts';
import { isList } from './json.ts';
import type { ClockKind, Operation } from './operation.ts';
import { partOf, visible } from './visible.ts';

const NS_PER_SECOND = 1e9;
const NS_PER_MS = 1e6;
const NS_PER_US = 1e3;
const MAX_LENGTH = 80;
/**
 * The number of characters shown from each end of a long key. Keys often differ only at the end.
 */
const KEY_END = 16;

/** Formats a value for a message, and truncates it if it is long. */
export function valueText(value: Json | undefined): string {
  const text = JSON.stringify(value ?? null);
  return text.length > MAX_LENGTH ? `${partOf(text, 0, MAX_LENGTH)}…` : text;
}

/** Whether the value is too long to show in full in a message. */
export function isLongValue(value: Json | undefined): boolean {
  return JSON.stringify(value ?? null).length > MAX_LENGTH;
}

/** Returns `once`, `2 times`, and so on. */
export function timesText(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** Formats a key for a message. A null key is shown as "the register" by default. */
export function keyText(key: string | null, withoutKey = 'the register'): string {
  if (key === null) return withoutKey;
  const isLong = key.length > 3 * KEY_END;
  const name = visible(isLong ? `${partOf(key, 0, KEY_END)}…${partOf(key, -KEY_END)}` : key);
  return /^\d/.test(name) ? `key ${name}` : name;
}

/** What people call an operation. Histories have a delete as a write of null. */
export function operationName(f: string, input: Json | undefined): string {
  return input === null && (f === 'write' || f === 'put') ? 'delete' : f;
}

/** An operation's name and argument: `write(9)`, `cas(7→8)`, `read`. */
export function callText({ f, input }: Operation): string {
  if (f === 'cas' && isList(input)) return `cas(${valueText(input[0])}→${valueText(input[1])})`;
  return (input ?? null) === null ? operationName(f, input) : `${f}(${valueText(input)})`;
}

/**
 * Describes a read's answer for a message: `read 7`, or `got the error "not-found"`.
 *
 * @param value the text to show instead of the output
 */
export function readText({ output, error }: Operation, value: string = valueText(output)): string {
  return error === undefined ? `read ${value}` : `got the error ${formatError(error)}`;
}

/**
 * Returns a function that formats a time as `1.204 s`, or as `event 12` if the history has no
 * times. The function prints enough decimals to distinguish all the times in `moments`. Where
 * seconds would be mostly zeros, it prints all times as `11 ns`, or all as `11 µs`.
 */
export function momentText(clock: ClockKind, moments: readonly number[]): (at: number) => string {
  if (clock === 'index') return (at) => `event ${at}`;
  const round = (at: number) => Number(at.toFixed(3));
  const times = moments.filter((at) => round(at) > 0 && Number.isFinite(at));
  const seconds = (at: number, digits: number) => (at / NS_PER_SECOND).toFixed(digits);
  const different = (digits: number) => new Set(moments.map((at) => seconds(at, digits))).size;
  const maxDifferent = different(9);
  const digits = [3, 6].find((few) => different(few) === maxDifferent) ?? 9;
  const small = times.filter((at) => at < NS_PER_MS).length;
  if (small === 0 || (small < times.length && digits < 9))
    return (at) => `${seconds(at, digits)} s`;
  if (times.every((at) => round(at) % NS_PER_US === 0))
    return (at) => `${round(at / NS_PER_US)} µs`;
  return (at) => `${round(at)} ns`;
}

/** The process that got an answer, and the one that made a call after it at the same time. */
export type Tie = readonly [answered: Operation['process'], called: Operation['process']];

/** Says what orders events that have the same time. The sentence has no final period. */
export function tiesText(ties: readonly Tie[]): string {
  const orders = ties.map(([answered, called]) => {
    const call = answered === called ? 'its next call' : `process ${called}'s call`;
    return `process ${answered}'s answer comes before ${call}`;
  });
  return `At equal times, the order of the history decides: ${[...new Set(orders)].join(', and ')}`;
}

/** Formats an error for a message. Adds quotes, unless the error is a JSON list or object. */
function formatError(error: string): string {
  try {
    return valueText(/^[[{]/.test(error) ? JSON.parse(error) : error);
  } catch {
    return valueText(error);
  }
}
