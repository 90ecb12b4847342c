import type { Json } from './event.ts';
import { isList } from './json.ts';
import type { ClockKind, Operation } from './operation.ts';
import { partOf, visible } from './visible.ts';

const NS_PER_SECOND = 1e9;
const MAX_LENGTH = 80;
/** How much of a long name is shown at each end. Names often differ only at the end. */
const KEY_END = 16;

/** A value for a sentence. Long values are cut. */
export function valueText(value: Json | undefined): string {
  const text = JSON.stringify(value ?? null);
  return text.length > MAX_LENGTH ? `${partOf(text, 0, MAX_LENGTH)}…` : text;
}

/** Whether `valueText` cuts the value. */
export function isLongValue(value: Json | undefined): boolean {
  return JSON.stringify(value ?? null).length > MAX_LENGTH;
}

/** `1 add`, `2 adds`. */
export function plural(count: number, one: string, many: string = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** `once`, `2 times`. */
export function timesText(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** The name of an object for a sentence. @param withoutKey its name if the history has no keys */
export function keyText(key: string | null, withoutKey = 'the register'): string {
  if (key === null) return withoutKey;
  const isLong = key.length > 3 * KEY_END;
  const name = visible(isLong ? `${partOf(key, 0, KEY_END)}…${partOf(key, -KEY_END)}` : key);
  return /^\d/.test(name) ? `key ${name}` : name;
}

/** An operation's name and argument: `write(9)`, `cas(7→8)`, `read`. */
export function callText({ f, input }: Operation): string {
  if (f === 'cas' && isList(input)) return `cas(${valueText(input[0])}→${valueText(input[1])})`;
  return input === undefined || input === null ? f : `${f}(${valueText(input)})`;
}

/**
 * What a read saw: `read 7`. An operation that failed because there was no value counts as a read
 * of null, whatever it wanted to do: `got the error "not-found"`.
 *
 * @param value what it saw, if that is shown in another way
 */
export function readText({ output, error }: Operation, value: string = valueText(output)): string {
  return error === undefined ? `read ${value}` : `got the error ${errorText(error)}`;
}

/**
 * Returns a function that formats moments: `1.204 s`, or `event 12` if the history has no times. It
 * shows as many decimals as the given moments need to differ.
 */
export function momentText(clock: ClockKind, moments: readonly number[]): (at: number) => string {
  if (clock === 'index') return (at) => `event ${at}`;
  const seconds = (at: number, digits: number) => (at / NS_PER_SECOND).toFixed(digits);
  const different = (digits: number) => new Set(moments.map((at) => seconds(at, digits))).size;
  const most = different(9);
  const digits = [3, 6].find((few) => different(few) === most) ?? 9;
  return (at) => `${seconds(at, digits)} s`;
}

/** An error that is a list or an object is JSON already. */
function errorText(error: string): string {
  try {
    return valueText(/^[[{]/.test(error) ? JSON.parse(error) : error);
  } catch {
    return valueText(error);
  }
}
