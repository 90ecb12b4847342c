import type { Meaning, Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';

/**
 * Translates a `put-if-absent`, so that no engine needs to know it. One that found a value is a get
 * of that value, and any other is a cas from null. A malformed one is left for the model to refuse.
 */
export function translatePutIfAbsent(operation: Operation): Meaning {
  const { input, output, outcome } = operation;
  if (input === undefined || (outcome === 'ok' && output === undefined)) return operation;
  if (outcome === 'ok' && output !== null) return { f: 'get', input: null, outcome, output };
  const finding = interpretFailure(operation);
  const wasPresent = finding === 'exists' || finding === 'other value';
  return {
    f: 'cas',
    input: [null, input],
    outcome: wasPresent ? 'mismatch' : outcome,
    output: undefined,
  };
}
