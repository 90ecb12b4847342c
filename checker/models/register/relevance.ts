import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { isRead } from './facts.ts';

/**
 * Drops crashed writes and cas operations whose value nobody observed. Any valid order is also
 * valid without them.
 *
 * One exception: a crashed write is kept if it may explain why a cas failed with `mismatch`.
 *
 * @param isNeeded returns true for a value whose writes must be kept even if nobody observed it
 */
export function dropUnobservedWrites(
  operations: readonly Operation[],
  isNeeded: (value: Json) => boolean = () => false,
): readonly Operation[] {
  const crashed = groupCrashedByValue(operations, isNeeded);
  if (crashed.size === 0) return operations;
  for (const operation of operations) {
    const seen = getObservedValue(operation);
    const same = seen === undefined ? undefined : crashed.get(jsonKey(seen));
    if (same !== undefined) same.observers += 1;
  }
  const dropped = dropUnobserved(crashed);
  return dropped.size === 0 ? operations : operations.filter((o) => !dropped.has(o));
}

interface CrashedWrites {
  readonly operations: Operation[];
  /** The number of operations that read the value or compare with it. */
  observers: number;
}

/**
 * Groups the crashed writes by the value that they write. Writes that must be kept in any case are
 * left out. For example, a crashed `write(2)` may be the reason why `cas(1, 3)` failed.
 */
function groupCrashedByValue(
  operations: readonly Operation[],
  isNeeded: (value: Json) => boolean,
): ReadonlyMap<JsonKey, CrashedWrites> {
  let lastMismatchAt = Number.NEGATIVE_INFINITY;
  let hasCrashed = false;
  for (const { outcome, returnAt } of operations) {
    if (outcome === 'mismatch') lastMismatchAt = Math.max(lastMismatchAt, returnAt);
    hasCrashed ||= outcome === 'info';
  }
  const crashed = new Map<JsonKey, CrashedWrites>();
  if (!hasCrashed) return crashed;
  for (const operation of operations) {
    if (operation.outcome !== 'info' || operation.callAt <= lastMismatchAt) continue;
    const set = getWrittenValue(operation);
    if (isNeeded(set)) continue;
    const value = jsonKey(set);
    const same = crashed.get(value);
    if (same === undefined) crashed.set(value, { operations: [operation], observers: 0 });
    else same.operations.push(operation);
  }
  return crashed;
}

/**
 * Only a crashed `cas(1, 2)` may have observed 1: if the cas is dropped, a crashed `write(1)` is,
 * too.
 */
function dropUnobserved(crashed: ReadonlyMap<JsonKey, CrashedWrites>): ReadonlySet<Operation> {
  const dropped = new Set<Operation>();
  const unobserved = [...crashed.values()].filter(({ observers }) => observers === 0);
  for (let one = unobserved.pop(); one !== undefined; one = unobserved.pop()) {
    for (const operation of one.operations) {
      dropped.add(operation);
      const seen = getObservedValue(operation);
      const found = seen === undefined ? undefined : crashed.get(jsonKey(seen));
      if (found === undefined) continue;
      found.observers -= 1;
      if (found.observers === 0) unobserved.push(found);
    }
  }
  return dropped;
}

function getObservedValue({ f, input, output }: Operation): Json | undefined {
  if (isRead(f)) return output;
  return isList(input) && f === 'cas' ? input[0] : undefined;
}

function getWrittenValue({ f, input }: Operation): Json {
  return (isList(input) && f === 'cas' ? input[1] : input) ?? null;
}
