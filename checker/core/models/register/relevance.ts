import type { Json } from '../../history/event.ts';
import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { comparedValue, isCountedDelete, isRead, writtenValue } from './facts.ts';

/**
 * Drops info writes and cas operations whose value nobody observed. Any valid order is also
 * valid without them.
 *
 * One exception: an info write is kept if it may explain why a cas failed with `mismatch`, or why
 * a delete found a value.
 *
 * @param isNeeded returns true for a value whose writes must be kept even if nobody observed it
 */
export function dropUnobservedWrites(
  operations: readonly Operation[],
  isNeeded: (value: Json) => boolean = () => false,
): readonly Operation[] {
  const infos = groupInfosByValue(operations, isNeeded);
  if (infos.size === 0) return operations;
  for (const operation of operations) {
    const seen = getObservedValue(operation);
    const same = seen === undefined ? undefined : infos.get(jsonKey(seen));
    if (same !== undefined) same.observers += 1;
  }
  const dropped = dropUnobserved(infos);
  return dropped.size === 0 ? operations : operations.filter((o) => !dropped.has(o));
}

/**
 * Gives all info puts whose values nobody observed the same value. Any of them can explain a delete
 * that answered yes, and the search need not try the subsets of identical operations.
 *
 * @param isNeeded returns true for a value that must stay as it is
 */
export function mergeUnobservedWrites(
  operations: readonly Operation[],
  isNeeded: (value: Json) => boolean = () => false,
): readonly Operation[] {
  const observed = new Set(
    operations.map((operation) => jsonKey(getObservedValue(operation) ?? null)),
  );
  let first: Operation | undefined;
  return operations.map((operation) => {
    const { f, input = null, output, outcome } = operation;
    const isPut = f === 'put' || (f === 'get-and-put' && output === undefined);
    if (outcome !== 'info' || !isPut || input === null) return operation;
    if (isNeeded(input) || observed.has(jsonKey(input))) return operation;
    first ??= operation;
    return { ...operation, f: first.f, input: first.input };
  });
}

/** The info operations that set the same value. */
interface InfoWrites {
  readonly operations: Operation[];
  /** The number of operations that read the value or compare with it. */
  observers: number;
}

/**
 * Groups the info writes by the value that they write. Writes that must be kept in any case are
 * left out. For example, an info `write(2)` may be the reason why `cas(1, 3)` failed.
 */
function groupInfosByValue(
  operations: readonly Operation[],
  isNeeded: (value: Json) => boolean,
): ReadonlyMap<JsonKey, InfoWrites> {
  let lastMismatchAt = Number.NEGATIVE_INFINITY;
  let hasInfo = false;
  for (const operation of operations) {
    const { outcome, returnAt } = operation;
    if (outcome === 'mismatch' || isCountedDelete(operation))
      lastMismatchAt = Math.max(lastMismatchAt, returnAt);
    hasInfo ||= outcome === 'info';
  }
  const infos = new Map<JsonKey, InfoWrites>();
  if (!hasInfo) return infos;
  for (const operation of operations) {
    if (operation.outcome !== 'info' || operation.callAt <= lastMismatchAt) continue;
    const set = writtenValue(operation);
    if (isNeeded(set)) continue;
    const value = jsonKey(set);
    const same = infos.get(value);
    if (same === undefined) infos.set(value, { operations: [operation], observers: 0 });
    else same.operations.push(operation);
  }
  return infos;
}

/**
 * Returns the info operations that can be dropped, because nobody observed their value. Only a
 * info `cas(1, 2)` may have observed 1: if the cas is dropped, an info `write(1)` is, too.
 */
function dropUnobserved(infos: ReadonlyMap<JsonKey, InfoWrites>): ReadonlySet<Operation> {
  const dropped = new Set<Operation>();
  const unobserved = [...infos.values()].filter(({ observers }) => observers === 0);
  for (let writes = unobserved.pop(); writes !== undefined; writes = unobserved.pop()) {
    for (const operation of writes.operations) {
      dropped.add(operation);
      const seen = getObservedValue(operation);
      const found = seen === undefined ? undefined : infos.get(jsonKey(seen));
      if (found === undefined) continue;
      found.observers -= 1;
      if (found.observers === 0) unobserved.push(found);
    }
  }
  return dropped;
}

/** The value that the operation reads or compares with; undefined for a write. */
function getObservedValue(operation: Operation): Json | undefined {
  return isRead(operation.f) ? operation.output : comparedValue(operation);
}
