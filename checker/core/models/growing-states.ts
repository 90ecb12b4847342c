import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { isAdd, showsSum } from './counter/facts.ts';
import { comparedValue, isRead } from './register/facts.ts';

/** True if the whole value is known after the operation, as after a successful read or write. */
export function fixesValue(operation: Operation): boolean {
  const { f, outcome } = operation;
  return outcome === 'ok' && f !== 'append' && (!isAdd(f) || showsSum(operation));
}

/**
 * Returns the operations that can depend on the initial value: those that were called before the
 * first successful read or write returned.
 */
export function takeUntilValueIsKnown(operations: readonly Operation[]): readonly Operation[] {
  let knownAt = Number.POSITIVE_INFINITY;
  for (const operation of operations)
    if (fixesValue(operation)) knownAt = Math.min(knownAt, operation.returnAt);
  return operations.filter(({ callAt }) => callAt <= knownAt);
}

/**
 * Returns the values to try if a key's initial value is unknown:
 *
 * - null
 * - every value that a read or an exchange returned, or a cas compared with
 * - the prefixes of those values that appends may have extended, such as `[1]` for `[1, 2]`
 * - one string and one list that nobody observed, which stand for all other values
 */
export function listStartValues(operations: readonly Operation[]): readonly Json[] {
  const seen = operations.flatMap((operation): Json[] => {
    const value = isRead(operation.f) ? (operation.output ?? null) : comparedValue(operation);
    return value === undefined ? [] : [value];
  });
  const appended = operations.filter(({ f }) => f === 'append').length;
  const single = new Map(
    seen.filter((value) => !isList(value)).map((value) => [jsonKey(value), value]),
  );
  const texts = seen.filter((value) => typeof value === 'string');
  const [other = ''] = listTextPrefixStates(texts, 0).slice(-1);
  single.set(null, null).set(jsonKey(other), other);
  return [...single.values(), ...listPrefixStates(seen.filter(isList), appended)];
}

/**
 * Returns the initial lists that are worth trying, given that reads returned the lists `seen`. For
 * example, if a read saw `[1, 2]` and there was one append, the list may have started as `[1]` or
 * `[1, 2]`. The last entry is a list that no read saw; it represents all other initial lists.
 *
 * @param appended the maximum number of elements that were appended
 */
export function listPrefixStates(
  seen: readonly (readonly Json[])[],
  appended: number,
): readonly Json[] {
  const states = new Map<JsonKey, Json>();
  let longest: readonly Json[] = [];
  for (const list of seen) {
    if (list.length > longest.length) longest = list;
    for (let length = Math.max(0, list.length - appended); length <= list.length; length++) {
      const state = list.slice(0, length);
      states.set(jsonKey(state), state);
    }
  }
  return [...states.values(), [...longest, null]];
}

/**
 * Returns the initial strings that are worth trying, given that reads returned the strings `seen`.
 * The last entry is a string that no read saw; it stands for all other initial strings.
 *
 * @param appended the maximum number of characters that were appended
 */
export function listTextPrefixStates(seen: readonly string[], appended: number): readonly string[] {
  const states = new Set<string>();
  let longest = '';
  for (const text of seen) {
    if (text.length > longest.length) longest = text;
    for (let length = Math.max(0, text.length - appended); length <= text.length; length++) {
      states.add(text.slice(0, length));
    }
  }
  return [...states, `${longest}?`];
}
