import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/** Whether the value after this operation is certain, whatever it was before. */
export function fixesValue({ f, outcome }: Operation): boolean {
  return outcome === 'ok' && f !== 'append' && f !== 'add';
}

/** The operations that can depend on the initial value: those called before the first answer that fixes the value. */
export function untilValueIsKnown(operations: readonly Operation[]): readonly Operation[] {
  let knownAt = Number.POSITIVE_INFINITY;
  for (const one of operations) if (fixesValue(one)) knownAt = Math.min(knownAt, one.returnAt);
  return operations.filter(({ callAt }) => callAt <= knownAt);
}

/** The values that answers show or a cas compares, lists that can grow into them, and others that cannot. */
export function valuesBefore(operations: readonly Operation[]): readonly Json[] {
  const seen = operations.flatMap(({ f, input, output = null }): Json[] => {
    if (f === 'get' || f === 'read') return [output];
    return f === 'cas' && isList(input) ? [input[0] ?? null] : [];
  });
  const appended = operations.filter(({ f }) => f === 'append').length;
  const single = new Map(seen.filter((value) => !isList(value)).map((one) => [jsonKey(one), one]));
  const texts = seen.filter((value) => typeof value === 'string');
  const [other = ''] = textsBefore(texts, 0).slice(-1);
  single.set(null, null).set(jsonKey(other), other);
  return [...single.values(), ...listsBefore(seen.filter(isList), appended)];
}

/**
 * States from which some lists may have come about by appending, and a longer one, from which none can.
 *
 * @param appended how many elements may have been appended at most
 */
export function listsBefore(seen: readonly (readonly Json[])[], appended: number): readonly Json[] {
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

/** The same for texts. @param appended how many characters */
export function textsBefore(seen: readonly string[], appended: number): readonly string[] {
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
