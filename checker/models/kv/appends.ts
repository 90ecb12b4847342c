import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Holding, Simplified } from '../hints.ts';
import { comparedValue, isRead, registerHolding } from '../register/facts.ts';
import { relevantOnRegister } from '../register/relevance.ts';

/** An append whose value no answer shows. It leads to the empty list, which nothing else does. */
export const UNREAD_APPEND = 'append unread';

/** An append whose value an answer shows. */
interface Seen {
  /** The name of the list before it, or null. */
  readonly before: Json;
  /** When the first answer that shows it was given, and its id. */
  readonly at: number;
  readonly id: number;
}

/**
 * Makes the history of a register out of that of a key to which every value is appended once. A
 * list came about in only one way then, so its last value names it, and an append whose value was
 * read is a cas from the list before it to the list after it. This takes far fewer states.
 *
 * @param initial the value before the first operation
 * @returns null if nothing was appended, or a list may have come about in several ways
 */
export function withoutAppends(operations: readonly Operation[], initial: Json): Simplified | null {
  const appended = appendedOnce(operations, initial);
  if (appended === null) return null;
  const seen = findSeen(operations, appended);
  if (operations.some((one) => mayCompare(one, appended, seen))) return null;
  const nameOf = (value: Json | undefined = null): Json => {
    const last = isList(value) ? value.at(-1) : undefined;
    if (!isList(value) || last === undefined || !appended.has(jsonKey(last))) return value;
    const isSeen = appendsIn(value, appended).every(([one, before]) => {
      const known = seen.get(jsonKey(one));
      return known !== undefined && sameJson(known.before, before);
    });
    // Two answers contradict each other. No list has a value twice.
    return isSeen ? [last] : [last, last];
  };
  let knownAt = Number.NEGATIVE_INFINITY;
  const simpler = operations.map((operation): Operation => {
    const { f, input = null, output } = operation;
    if (isRead(f)) return { ...operation, output: nameOf(output) };
    if (f === 'cas' && isList(input)) return { ...operation, input: input.map(nameOf) };
    if (f !== 'append') return operation;
    const known = seen.get(jsonKey(input));
    if (known === undefined) return { ...operation, f: UNREAD_APPEND, input: [] };
    knownAt = Math.max(knownAt, known.at);
    return { ...operation, f: 'cas', input: [known.before, [input]], output: undefined };
  });
  return {
    operations: relevantOnKey(simpler),
    knownAt,
    states: [...statesAfter(simpler, initial).values()],
    withSources: (ids) => withSources(ids, operations, seen),
  };
}

function statesAfter(operations: readonly Operation[], initial: Json): ReadonlyMap<JsonKey, Json> {
  const states = new Map<JsonKey, Json>([[jsonKey(initial), initial]]);
  for (const operation of operations) {
    const state = registerHolding.sets(operation);
    if (state !== undefined) states.set(jsonKey(state), state);
  }
  return states;
}

/**
 * Adds the first answers that show what was appended to a list, and the appends of all values in
 * these lists.
 */
function withSources(
  ids: readonly number[],
  operations: readonly Operation[],
  seen: ReadonlyMap<JsonKey, Seen>,
): readonly number[] {
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  const appends = new Map<JsonKey, number>();
  for (const { f, id, input = null } of operations) {
    if (f === 'append') appends.set(jsonKey(input), id);
  }
  const all = new Set(ids);
  // The loop also visits what is added meanwhile.
  for (const id of all) {
    const operation = byId.get(id) as Operation;
    const value = operation.f === 'append' ? [operation.input ?? null] : valueIn(operation);
    for (const one of isList(value) ? value : []) {
      for (const source of [appends.get(jsonKey(one)), seen.get(jsonKey(one))?.id]) {
        if (source !== undefined) all.add(source);
      }
    }
  }
  return [...all];
}

/** The appended values; null if there are none, or one may have been written twice. */
function appendedOnce(
  operations: readonly Operation[],
  initial: Json,
): ReadonlySet<JsonKey> | null {
  const appended = new Set<JsonKey>();
  for (const { f, input = null } of operations) {
    if (f !== 'append') continue;
    if (appended.has(jsonKey(input))) return null;
    appended.add(jsonKey(input));
  }
  const written = operations.map(({ f, input }) => {
    return f === 'cas' && isList(input) ? input[1] : f === 'put' ? input : null;
  });
  const isClear = [initial, ...written].every((value) => {
    return !isList(value) || (value.length > 0 && !value.some((one) => appended.has(jsonKey(one))));
  });
  return isClear && appended.size > 0 ? appended : null;
}

/** Finds what each append was made to, according to the first answer that shows it. */
function findSeen(
  operations: readonly Operation[],
  appended: ReadonlySet<JsonKey>,
): ReadonlyMap<JsonKey, Seen> {
  const seen = new Map<JsonKey, Seen>();
  for (const operation of operations) {
    const { id, outcome, returnAt: at } = operation;
    if (outcome !== 'ok') continue;
    for (const [value, before] of appendsIn(valueIn(operation), appended)) {
      const known = seen.get(jsonKey(value));
      if (known === undefined || at < known.at) seen.set(jsonKey(value), { before, at, id });
    }
  }
  return seen;
}

/** Whether the operation may have compared the key with a list that no answer shows. */
function mayCompare(
  operation: Operation,
  appended: ReadonlySet<JsonKey>,
  seen: ReadonlyMap<JsonKey, Seen>,
): boolean {
  const value = valueIn(operation);
  if (!isList(value)) return false;
  return (
    value.length === 0 || value.some((one) => appended.has(jsonKey(one)) && !seen.has(jsonKey(one)))
  );
}

/** The value that the operation read, or compared with. */
function valueIn(operation: Operation): Json | undefined {
  return isRead(operation.f) ? operation.output : comparedValue(operation);
}

/** The appended values of a list, each with the name of the list before it. */
function appendsIn(
  list: Json | undefined,
  appended: ReadonlySet<JsonKey>,
): readonly (readonly [value: Json, before: Json])[] {
  if (!isList(list)) return [];
  const start = list.findIndex((value) => appended.has(jsonKey(value)));
  if (start < 0) return [];
  const base = start === 0 ? null : list.slice(0, start);
  return list.slice(start).map((value, place, all) => {
    return [value, place === 0 ? base : [all[place - 1] as Json]];
  });
}

/** An append that no answer shows still needs a list, or no value. */
function isNeeded(value: Json): boolean {
  return value === null || (isList(value) && value.length > 0);
}

/** Leaves out crashed operations that nothing depends on. */
export function relevantOnKey(operations: readonly Operation[]): readonly Operation[] {
  if (operations.some(({ f }) => f === 'append')) return operations;
  const hasUnread = operations.some(({ f }) => f === UNREAD_APPEND);
  return relevantOnRegister(operations, hasUnread ? isNeeded : undefined);
}

/** For operations from `withoutAppends`. */
export const listHolding: Holding = { ...registerHolding, isNeeded };

/** Whether an append may have happened. */
export function hasAppend(operations: readonly Operation[]): boolean {
  return operations.some(({ f, outcome }) => f === 'append' && outcome !== 'fail');
}
