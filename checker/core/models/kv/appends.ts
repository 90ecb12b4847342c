import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Holding, Simplified } from '../hints.ts';
import {
  comparedValue,
  isCountedDelete,
  isExchange,
  isRead,
  registerHolding,
} from '../register/facts.ts';
import { dropUnobservedWrites, mergeUnobservedWrites } from '../register/relevance.ts';

/**
 * The `f` that `rewriteAppendsAsCas` gives to `append(7)` if no read or cas saw the 7. Nobody reads
 * the list that this append produces, so the operation writes the placeholder `[]` instead.
 */
export const UNREAD_APPEND = 'append unread';

/** An append whose value appears in a list that a read or cas observed. */
interface ObservedAppend {
  /**
   * The list that this append extended; null if the key had no value. A list that was built by
   * appends is abbreviated to its last element: `[1, 2]` is stored as `[2]`.
   */
  readonly before: Json;
  /** The return time of the first read or cas that observed the appended value. */
  readonly at: number;
  /** The id of the first read or cas that observed the appended value. */
  readonly id: number;
}

/**
 * Rewrites the history of a key as a register history, which has far fewer states. This requires
 * that no value is appended twice. Then each list can be built in only one way, so its last element
 * identifies it: `[1, 2, 3]` is shortened to `[3]`. If a read returned `[1, 2, 3]`, then
 * `append(3)` becomes `cas([2], [3])`.
 *
 * @param initial the value before the first operation
 * @returns null if nothing was appended, or a list can have been built in several ways
 */
export function rewriteAppendsAsCas(
  operations: readonly Operation[],
  initial: Json,
): Simplified | null {
  const appended = collectUniqueAppends(operations, initial);
  if (appended === null) return null;
  const seen = findObservedAppends(operations, appended);
  if (operations.some((operation) => mayCompare(operation, appended, seen))) return null;
  const toShortName = (value: Json | undefined = null): Json => {
    const last = isList(value) ? value.at(-1) : undefined;
    if (!isList(value) || last === undefined || !appended.has(jsonKey(last))) return value;
    const isSeen = listAppends(value, appended).every(([element, before]) => {
      const known = seen.get(jsonKey(element));
      // In `[1, 9, 2]`, where nobody appended 9, `[9]` is no short name and may be a written list.
      return (
        appended.has(jsonKey(element)) && known !== undefined && sameJson(known.before, before)
      );
    });
    // Reads of `[1, 2]` and `[3, 2]` contradict each other, and shortening both to `[2]` would hide
    // that. So one of the lists becomes `[2, 2]`, a value that no operation writes.
    return isSeen ? [last] : [last, last];
  };
  let knownAt = Number.NEGATIVE_INFINITY;
  const simpler = operations.map((operation): Operation => {
    const { f, input = null, output } = operation;
    if (isRead(f)) return { ...operation, output: toShortName(output) };
    if (isExchange(f) && output !== undefined) return { ...operation, output: toShortName(output) };
    if (f === 'cas' && isList(input)) return { ...operation, input: input.map(toShortName) };
    if (f !== 'append') return operation;
    const known = seen.get(jsonKey(input));
    // The answer may repeat the value. Without it, all unread appends are identical.
    if (known === undefined)
      return { ...operation, f: UNREAD_APPEND, input: [], output: undefined };
    knownAt = Math.max(knownAt, known.at);
    return { ...operation, f: 'cas', input: [known.before, [input]], output: undefined };
  });
  return {
    operations: dropUnobservedKvWrites(simpler),
    knownAt,
    states: [...collectStates(simpler, initial).values()],
    withSources: (ids) => withSources(ids, operations, seen),
  };
}

function collectStates(
  operations: readonly Operation[],
  initial: Json,
): ReadonlyMap<JsonKey, Json> {
  const states = new Map<JsonKey, Json>([[jsonKey(initial), initial]]);
  for (const operation of operations) {
    const state = registerHolding.sets(operation);
    if (state !== undefined) states.set(jsonKey(state), state);
  }
  return states;
}

/**
 * Returns `ids`, plus the id of every operation that was needed to rewrite them. For example, a
 * read of `[5]` needs `append(5)` and the first read or cas that observed 5.
 */
function withSources(
  ids: readonly number[],
  operations: readonly Operation[],
  seen: ReadonlyMap<JsonKey, ObservedAppend>,
): readonly number[] {
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  const appends = new Map<JsonKey, number>();
  for (const { f, id, input = null } of operations) {
    if (f === 'append') appends.set(jsonKey(input), id);
  }
  const all = new Set(ids);
  // Iterating over a Set also visits the ids that are added during the loop.
  for (const id of all) {
    const operation = byId.get(id) as Operation;
    const value =
      operation.f === 'append' ? [operation.input ?? null] : getObservedValue(operation);
    for (const element of isList(value) ? value : []) {
      for (const source of [appends.get(jsonKey(element)), seen.get(jsonKey(element))?.id]) {
        if (source !== undefined) all.add(source);
      }
    }
  }
  return [...all];
}

/**
 * Returns the set of appended values. Returns null if nothing was appended, or if a list could be
 * built in several ways, for example because a value was appended twice.
 */
function collectUniqueAppends(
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
    if (f === 'put' || f === 'get-and-put') return input;
    return f === 'cas' && isList(input) ? input[1] : null;
  });
  const isClear = [initial, ...written].every((value) => {
    return (
      !isList(value) ||
      (value.length > 0 && !value.some((element) => appended.has(jsonKey(element))))
    );
  });
  return isClear && appended.size > 0 ? appended : null;
}

/**
 * For each appended value, finds the list that it was appended to. For example, a read of `[1, 2]`
 * shows that 2 was appended to `[1]`. If answers disagree, the earliest one is used.
 */
function findObservedAppends(
  operations: readonly Operation[],
  appended: ReadonlySet<JsonKey>,
): ReadonlyMap<JsonKey, ObservedAppend> {
  const seen = new Map<JsonKey, ObservedAppend>();
  for (const operation of operations) {
    const { id, outcome, returnAt: at } = operation;
    if (outcome !== 'ok') continue;
    for (const [value, before] of listAppends(getObservedValue(operation), appended)) {
      const known = seen.get(jsonKey(value));
      if (known === undefined || at < known.at) seen.set(jsonKey(value), { before, at, id });
    }
  }
  return seen;
}

/**
 * True if the operation makes the rewrite to a register impossible. That happens if its result, or
 * the expected value of a cas, is one of these lists:
 *
 * - the empty list
 * - a list with an appended value that no successful read or cas observed
 */
function mayCompare(
  operation: Operation,
  appended: ReadonlySet<JsonKey>,
  seen: ReadonlyMap<JsonKey, ObservedAppend>,
): boolean {
  const value = getObservedValue(operation);
  if (!isList(value)) return false;
  return (
    value.length === 0 ||
    value.some((element) => appended.has(jsonKey(element)) && !seen.has(jsonKey(element)))
  );
}

/** Returns the value that a read or an exchange returned, or that a cas compared with. */
export function getObservedValue(operation: Operation): Json | undefined {
  return isRead(operation.f) ? operation.output : comparedValue(operation);
}

/**
 * Returns the appends that built `list`, as `[value, state before]` pairs. For example, `[1, 2, 3]`
 * gives `[1, null]`, `[2, [1]]` and `[3, [2]]`, where `[2]` is short for the list that ends in 2.
 */
function listAppends(
  list: Json | undefined,
  appended: ReadonlySet<JsonKey>,
): readonly (readonly [value: Json, before: Json])[] {
  if (!isList(list)) return [];
  const start = list.findIndex((value) => appended.has(jsonKey(value)));
  if (start < 0) return [];
  const base = start === 0 ? null : list.slice(0, start);
  return list.slice(start).map((value, index, all) => {
    return [value, index === 0 ? base : [all[index - 1] as Json]];
  });
}

/**
 * True if a write of `value` matters even if nobody reads it, because an append can extend the
 * value. That holds for null and for lists, except for `[]`. Here `[]` is only the placeholder that
 * an unread append writes (see `UNREAD_APPEND`).
 */
function isNeeded(value: Json): boolean {
  return value === null || (isList(value) && value.length > 0);
}

/**
 * Drops info writes whose value nobody observed. In a history with appends, it only makes the info
 * appends identical whose values nobody observed.
 */
export function dropUnobservedKvWrites(operations: readonly Operation[]): readonly Operation[] {
  if (operations.some(({ f }) => f === 'append')) return mergeUnreadInfos(operations);
  const hasUnread = operations.some(({ f }) => f === UNREAD_APPEND);
  const needed = hasUnread ? isNeeded : undefined;
  const kept = dropUnobservedWrites(operations, needed);
  return kept.some(isCountedDelete) ? mergeUnobservedWrites(kept, needed) : kept;
}

/** Any of these appends can explain a failed cas, so the search need not try their subsets. */
function mergeUnreadInfos(operations: readonly Operation[]): readonly Operation[] {
  const infos = operations.filter(({ f, outcome }) => f === 'append' && outcome === 'info');
  if (infos.length < 2) return operations;
  const unread = new Set(infos.filter(createUnreadTest(operations)));
  const [{ input = null } = {}] = unread;
  return operations.map((operation) =>
    unread.has(operation) ? { ...operation, input, output: undefined } : operation,
  );
}

/** Returns a test for appends whose value is in no list that was returned or compared with. */
export function createUnreadTest(
  operations: readonly Operation[],
): (operation: Operation) => boolean {
  const observed = new Set<JsonKey>();
  for (const list of operations.map(getObservedValue).filter(isList)) {
    for (const value of list) observed.add(jsonKey(value));
  }
  return ({ f, input = null }) => f === 'append' && !observed.has(jsonKey(input));
}

/** Says which value a get, put, cas or delete reads, and which it writes. */
export const listHolding: Holding = { ...registerHolding, isNeeded };

/** True if any of the operations is an append that did not fail. */
export function hasAppend(operations: readonly Operation[]): boolean {
  return operations.some(({ f, outcome }) => f === 'append' && outcome !== 'fail');
}
