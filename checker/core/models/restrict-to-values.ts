import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/**
 * Returns the part of a set or list operation that concerns `values`, or null if there is none.
 * With the values {1}, a read of `[1, 2]` becomes a read of `[1]`, and `add(2)` becomes null.
 */
export function restrictToValues(
  operation: Operation,
  values: ReadonlySet<JsonKey>,
): Operation | null {
  const { f, input, output } = operation;
  if (f !== 'read') return values.has(jsonKey(input ?? null)) ? operation : null;
  if (!isList(output)) return operation;
  return { ...operation, output: output.filter((value) => values.has(jsonKey(value))) };
}
