import type { Meaning, Operation } from '../history/operation.ts';
import type { Model } from './model.ts';

/** Applies the model's `interpret`. Returns the same object if nothing changes. */
export function interpret(model: Model, operation: Operation): Operation {
  return rewrite(operation, model.interpret?.(operation) ?? operation);
}

/** Returns the operation with the fields of `meaning`. */
export function rewrite(operation: Operation, meaning: Meaning): Operation {
  if (meaning === operation) return operation;
  const { f, outcome, output } = meaning;
  const input = 'input' in meaning ? meaning.input : operation.input;
  // An operation with an unknown outcome stays pending until the end of the history.
  const returnAt = outcome === 'info' ? Number.POSITIVE_INFINITY : operation.returnAt;
  return { ...operation, f: f ?? operation.f, input, outcome, output, returnAt };
}
