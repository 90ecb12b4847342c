import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { UNREAD_STATE } from '../hints.ts';
import { createPrefixTest } from '../prefixes.ts';
import { getObservedValue, hasAppend } from './appends.ts';

/**
 * Returns a `keyOf` that gives all unread lists the same key; null if nothing is appended.
 *
 * A list is unread if it is no prefix of any list that an operation returned or compared with. The
 * operations cannot tell two such lists apart: no get returns them, every cas fails on them, a
 * delete finds a value, and an append makes another unread list.
 */
export function mergeUnreadLists(
  operations: readonly Operation[],
): ((state: Json) => JsonKey) | null {
  if (!hasAppend(operations)) return null;
  const observed = operations.map(getObservedValue).filter(isList);
  const isPrefix = createPrefixTest(observed.map((list) => leaveOpen(jsonKey(list))));
  return (state) => {
    const key = jsonKey(state);
    return !isList(state) || isPrefix(leaveOpen(key)) ? key : UNREAD_STATE;
  };
}

/** Turns the key `[1,2]` into `[1,2,`, which is a prefix of `[1,2,3,` but not of `[1,23,`. */
function leaveOpen(key: JsonKey): string {
  return key === '[]' ? '[' : `${String(key).slice(0, -1)},`;
}
