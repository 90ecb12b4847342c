import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/**
 * Implements `Model.restrict` for sets and lists. A read keeps only the given `values` in its
 * result. Any other operation is kept if its argument is in `values`, and else becomes null.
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
