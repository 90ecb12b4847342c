import { isList, type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { createUnreadTest, hasAppend } from '../../core/models/kv/appends.ts';
import type { Model } from '../../core/models/model.ts';
import { isCountedDelete } from '../../core/models/register/facts.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';
import { createValueLookup, type ValueLookup } from './values-used.ts';

/**
 * A group of operations that minimizing removes together. A group is one of these:
 *
 * - a read-only operation
 * - a write or an append that nobody read
 * - all operations on one value, such as `write(5)` and every read of 5
 *
 * Removing a whole group never turns a linearizable history into a violation.
 */
export type RemovalUnit =
  | { readonly kind: 'operation'; readonly operation: Operation }
  | { readonly kind: 'value'; readonly value: JsonKey };

/** The units of a value come first, because they remove the most. */
export function listUnits(operations: readonly Operation[], model: Model): RemovalUnit[] {
  const valuesUsed = createValueLookup(model, operations);
  const required = new Set<JsonKey>();
  for (const operation of operations) {
    const value = valuesUsed?.(operation).requires;
    if (value !== undefined) required.add(value);
  }
  const single: RemovalUnit[] = [];
  const isSpareAppend = createSpareAppendTest(operations, model);
  for (const operation of operations) {
    const { writes } = valuesUsed?.(operation) ?? {};
    const isUnread = writes !== undefined && !required.has(writes);
    if (isUnread || isSpareAppend(operation) || model.isPure(operation))
      single.push({ kind: 'operation', operation });
  }
  return [...[...required].map((value): RemovalUnit => ({ kind: 'value', value })), ...single];
}

/**
 * Returns a test for the appends of `kv` that no answer depends on. A cas that failed or a delete
 * that found a value may depend on any earlier append, even if nobody read its value.
 */
function createSpareAppendTest(
  operations: readonly Operation[],
  model: Model,
): (operation: Operation) => boolean {
  if (!isBuiltIn(model) || model.isRegister !== true || !hasAppend(operations)) return () => false;
  const isUnread = createUnreadTest(operations);
  const neededUntil = operations
    .filter((operation) => operation.outcome === 'mismatch' || isCountedDelete(operation))
    .reduce((at, { returnAt }) => Math.max(at, returnAt), Number.NEGATIVE_INFINITY);
  return (operation) => operation.callAt > neededUntil && isUnread(operation);
}

/** Removes the units, and every operation that depends on them. */
export function removeUnits(
  operations: readonly Operation[],
  units: readonly RemovalUnit[],
  model: Model,
): Operation[] {
  const dropped = new Set<Operation>();
  const values = new Set<JsonKey>();
  for (const unit of units) {
    if (unit.kind === 'operation') dropped.add(unit.operation);
    else values.add(unit.value);
  }
  const valuesUsed = createValueLookup(model, operations);
  if (valuesUsed !== null && values.size > 0) dropOnValues(operations, values, valuesUsed, dropped);
  const isChange = (operation: Operation) => !model.isPure(operation);
  const changes = [...dropped].filter(isChange);
  if (valuesUsed !== null && changes.length > 0) {
    const since = changes.reduce(
      (at, { callAt }) => Math.min(at, callAt),
      Number.POSITIVE_INFINITY,
    );
    const initial = (possibleStarts(model, operations) ?? []).map(jsonKey);
    dropMismatches(operations, since, initial, valuesUsed, dropped);
  }
  return operations.filter((operation) => !dropped.has(operation));
}

/**
 * Adds to `dropped` every operation that reads or writes one of `values`. This spreads through cas:
 * if the history has `cas(1→2)`, dropping the value 1 also drops the value 2.
 */
function dropOnValues(
  operations: readonly Operation[],
  values: Set<JsonKey>,
  valuesUsed: ValueLookup,
  dropped: Set<Operation>,
): void {
  const replacedBy = new Map<JsonKey, JsonKey[]>();
  for (const { requires, writes } of operations.map(valuesUsed)) {
    if (requires === undefined || writes === undefined) continue;
    const known = replacedBy.get(requires);
    if (known === undefined) replacedBy.set(requires, [writes]);
    else known.push(writes);
  }
  // The loop also visits values that are added to the set meanwhile.
  for (const value of values) for (const next of replacedBy.get(value) ?? []) values.add(next);
  for (const operation of operations) {
    const { requires, writes } = valuesUsed(operation);
    const isOnValue = (value: JsonKey | undefined) => value !== undefined && values.has(value);
    if (isOnValue(requires) || isOnValue(writes)) dropped.add(operation);
  }
}

/**
 * Adds to `dropped` each failed cas that might succeed once the dropped writes are gone. For
 * example, take `write(1)`, `write(2)`, and then a failed `cas(1→3)`. Without `write(2)`, the
 * failure of the cas would be a false violation.
 */
function dropMismatches(
  operations: readonly Operation[],
  since: number,
  initial: readonly JsonKey[],
  valuesUsed: ValueLookup,
  dropped: Set<Operation>,
): void {
  const held = new Set<JsonKey | undefined>(initial);
  for (const operation of operations) {
    if (!dropped.has(operation)) held.add(valuesUsed(operation).writes);
  }
  for (const operation of operations) {
    const { input, outcome, returnAt } = operation;
    if (outcome !== 'mismatch' || returnAt < since || !isList(input)) continue;
    if (held.has(jsonKey(input[0] ?? null))) dropped.add(operation);
  }
}

/**
 * Returns the operations in `window`, plus all operations on the same values. Operations that are
 * unsafe to remove stay too. For example, without `add(1)` a correct read of a counter would look
 * wrong.
 */
export function keepOnly(
  operations: readonly Operation[],
  window: ReadonlySet<Operation>,
  model: Model,
): Operation[] {
  const valuesUsed: ValueLookup = createValueLookup(model, operations) ?? (() => ({}));
  const values = collectValues(operations, window, valuesUsed);
  const isFar = (unit: RemovalUnit): boolean => {
    if (unit.kind === 'value') return !values.has(unit.value);
    const { requires, writes } = valuesUsed(unit.operation);
    return !window.has(unit.operation) && !isAmong(values, requires) && !isAmong(values, writes);
  };
  return removeUnits(operations, listUnits(operations, model).filter(isFar), model);
}

/**
 * Returns the values that the operations in `window` read or write, plus the values from which a
 * cas produced them. For example, with `cas(1→2)` and `cas(2→3)`, a read of 3 gives 3, 2 and 1.
 */
function collectValues(
  operations: readonly Operation[],
  window: ReadonlySet<Operation>,
  valuesUsed: ValueLookup,
): Set<JsonKey> {
  const values = new Set<JsonKey>();
  const sources = new Map<JsonKey, JsonKey[]>();
  for (const operation of operations) {
    const { requires, writes } = valuesUsed(operation);
    if (window.has(operation))
      for (const v of [requires, writes]) if (v !== undefined) values.add(v);
    if (requires === undefined || writes === undefined) continue;
    const known = sources.get(writes);
    if (known === undefined) sources.set(writes, [requires]);
    else known.push(requires);
  }
  // The loop also visits values that are added to the set meanwhile.
  for (const value of values) for (const source of sources.get(value) ?? []) values.add(source);
  return values;
}

function isAmong(values: ReadonlySet<JsonKey>, value: JsonKey | undefined): boolean {
  return value !== undefined && values.has(value);
}
