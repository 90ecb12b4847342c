import { type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { isCountedDelete, registerHolding } from '../../core/models/register/facts.ts';
import { isCountedChange } from '../../core/models/set/facts.ts';

/** The values that an operation depends on and changes. */
interface UsedValues {
  /** The value that the operation read, compared or removed. */
  readonly requires?: JsonKey | undefined;
  /** The value that the operation wrote or added. */
  readonly writes?: JsonKey | undefined;
}

export type ValueLookup = (operation: Operation) => UsedValues;

/**
 * Returns a function that tells which value an operation reads and which it writes. Minimizing uses
 * it to remove all operations on one value together.
 *
 * @returns null if values cannot be removed independently, as in a list, where one read returns
 *   many values
 */
export function createValueLookup(
  model: Model,
  operations: readonly Operation[],
): ValueLookup | null {
  if (!isBuiltIn(model)) return null;
  const some = (f: string) => operations.some((operation) => operation.f === f);
  if (model.isRegister === true) {
    // A delete that found a value does not say which one.
    return some('append') || operations.some(isCountedDelete) ? null : onRegister;
  }
  if (model.name === 'fifo-queue') return onQueue;
  if (model.name === 'set') return some('read') ? null : onSet;
  return null;
}

function onRegister(operation: Operation): UsedValues {
  const required = registerHolding.asksFor(operation);
  const written = registerHolding.sets(operation);
  return {
    requires: required === undefined ? undefined : jsonKey(required),
    writes: written === undefined ? undefined : jsonKey(written),
  };
}

function onQueue({ f, input, output }: Operation): UsedValues {
  if (f === 'enqueue') return { writes: jsonKey(input ?? null) };
  return output === undefined || output === null ? {} : { requires: jsonKey(output) };
}

function onSet(operation: Operation): UsedValues {
  const { f, input } = operation;
  const value = jsonKey(input ?? null);
  if (isCountedChange(operation)) return { requires: value, writes: value };
  return f === 'contains' ? { requires: value } : { writes: value };
}
