import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

export function restrictToValues(
  operation: Operation,
  values: ReadonlySet<JsonKey>,
): Operation | null {
  const { f, input, output } = operation;
  if (f !== 'read') return values.has(jsonKey(input ?? null)) ? operation : null;
  if (!isList(output)) return operation;
  return { ...operation, output: output.filter((value) => values.has(jsonKey(value))) };
}
