import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import { APPEND, READ, WRITE } from '../../../core/history/steps.ts';
import { OK } from '../../../core/history/table/outcomes.ts';
import type { Transactions } from '../transactions.ts';

/** The time of a write that did not commit. It can appear anywhere. */
const ANY_TIME = -1;

/**
 * Verifies an order for read uncommitted, independently of the dependency graph. It applies the
 * writes of the committed transactions in that order. Then it checks that no read contradicts it.
 *
 * @returns a description of the first problem, or null if the order is valid
 */
export function replayWrites(history: Transactions, order: Int32Array): string | null {
  const { table, firstSteps, kinds, keyNumbers, values, keys } = history;
  /** For each key and value, the times at which it was written, in ascending order. */
  const times = keys.map(() => new Map<JsonKey, number[]>());
  const endsAt = new Int32Array(table.length).fill(-1);
  let now = 0;
  const apply = (row: number, isCommitted: boolean) => {
    for (let step = firstSteps[row] as number; step < (firstSteps[row + 1] as number); step++) {
      if (kinds[step] === READ) continue;
      const ofKey = times[keyNumbers[step] as number];
      const name = jsonKey(values[step] as Json);
      const time = isCommitted ? now++ : ANY_TIME;
      if (ofKey?.get(name)?.push(time) === undefined) ofKey?.set(name, [time]);
    }
    endsAt[row] = now;
  };
  for (let row = 0; row < table.length; row++) if (table.outcomes[row] !== OK) apply(row, false);
  for (const row of order) apply(row, true);
  if (endsAt.includes(-1)) return `${history.formatName(endsAt.indexOf(-1))} is missing`;
  for (const row of order) {
    const writtenLater = new Set<number>();
    for (
      let step = (firstSteps[row + 1] as number) - 1;
      step >= (firstSteps[row] as number);
      step--
    ) {
      const key = keyNumbers[step] as number;
      const value = values[step] as Json;
      if (kinds[step] !== READ) {
        writtenLater.add(key);
        continue;
      }
      const kind = keys[key]?.kind;
      const ofKey = times[key] as Map<JsonKey, number[]>;
      const isEmpty = sameJson(value ?? [], []) && (value !== null || history.hasLists);
      const before = writtenLater.has(key) ? (endsAt[row] as number) : Number.POSITIVE_INFINITY;
      const fits =
        kind === APPEND
          ? isInOrder(value ?? [], ofKey)
          : (kind !== WRITE && isEmpty) ||
            sameJson(value, history.initialValue) ||
            ofKey.get(jsonKey(value))?.some((time) => time < before);
      if (!fits) return `${history.formatName(row)} reads something else`;
    }
  }
  const fits = keys.every(
    ({ kind }, key) => kind !== APPEND || areUnreadLast(history, key, endsAt),
  );
  return fits ? null : 'an append that no read shows comes too early';
}

/** Whether the appends that no read shows come after those that others made to the longest list. */
function areUnreadLast(history: Transactions, key: number, endsAt: Int32Array): boolean {
  const { table, keys, kinds, nextOfKey, rows, values } = history;
  const writers = new Map<JsonKey, number>();
  const shown = new Set<JsonKey>();
  let longest = { list: [] as readonly Json[], row: -1 };
  for (let step = keys[key]?.firstStep ?? -1; step >= 0; step = nextOfKey[step] as number) {
    const row = rows[step] as number;
    const value = values[step] as Json;
    const isCommitted = table.outcomes[row] === OK;
    if (kinds[step] !== READ) {
      writers.set(jsonKey(value), isCommitted && !writers.has(jsonKey(value)) ? row : -1);
    } else if (isCommitted && isList(value)) {
      for (const element of value) shown.add(jsonKey(element));
      if (value.length > longest.list.length) longest = { list: value, row };
    }
  }
  const others = longest.list.map((element) => writers.get(jsonKey(element)) ?? -1);
  const lastAt = endsAt[others.findLast((row) => row >= 0 && row !== longest.row) ?? -1] ?? 0;
  return [...writers].every(([name, row]) => shown.has(name) || (endsAt[row] ?? lastAt) >= lastAt);
}

function isInOrder(list: Json, times: ReadonlyMap<JsonKey, readonly number[]>): boolean {
  if (!isList(list)) return false;
  const counts = new Map<JsonKey, number>();
  let last = ANY_TIME;
  return list.every((element) => {
    const name = jsonKey(element);
    const written = times.get(name) ?? [];
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    if (count > written.length) return false;
    if (written[0] === ANY_TIME) return true;
    last = written.find((time) => time > last) ?? Number.POSITIVE_INFINITY;
    return Number.isFinite(last);
  });
}
