import type { Operation } from '../history/operation.ts';
import type { Model } from './model.ts';

/** Returns the same object if nothing changes. */
export function interpret(model: Model, operation: Operation): Operation {
  const meaning = model.interpret?.(operation) ?? operation;
  if (meaning === operation) return operation;
  const { f, outcome, output } = meaning;
  const input = 'input' in meaning ? meaning.input : operation.input;
  const returnAt = outcome === 'info' ? Number.POSITIVE_INFINITY : operation.returnAt;
  return { ...operation, f: f ?? operation.f, input, outcome, output, returnAt };
}
