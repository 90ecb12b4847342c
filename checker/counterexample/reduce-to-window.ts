import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { isRefuted, type RefuteContext } from './refute.ts';
import { listUnits, removeUnits, type Unit } from './units.ts';
import { createValueLookup, type ValueLookup } from './values-used.ts';

const FIRST_WINDOW_SIZE = 8;
const WINDOW_GROWTH = 4;

/**
 * Looks for a violation in a small window, which is much faster to check than the whole history.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @returns a subset that has no linearization, or `operations` if none was found
 */
export function reduceToWindow(
  operations: readonly Operation[],
  violatingOperation: Operation,
  context: RefuteContext,
): readonly Operation[] {
  if (!context.canContinue()) return operations;
  const before = operations.filter(({ callAt }) => callAt <= violatingOperation.returnAt);
  for (
    let size = FIRST_WINDOW_SIZE;
    size < operations.length && context.canContinue();
    size *= WINDOW_GROWTH
  ) {
    const window = new Set([...before.slice(-size), violatingOperation]);
    const some = keepOnly(operations, window, context);
    if (some.length > operations.length / 2) break;
    if (isRefuted(some, context) === true) return some;
  }
  return operations;
}

/**
 * Returns the operations in `window`, plus all operations on the same values. Operations that are
 * unsafe to remove stay too. For example, without `add(1)` a correct read of a counter would look
 * wrong.
 */
function keepOnly(
  operations: readonly Operation[],
  window: ReadonlySet<Operation>,
  { model }: RefuteContext,
): Operation[] {
  const valuesUsed: ValueLookup = createValueLookup(model, operations) ?? (() => ({}));
  const values = collectValues(operations, window, valuesUsed);
  const isFar = (unit: Unit): boolean => {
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
