import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { findingOf } from '../failures.ts';
import { isRead } from './facts.ts';

/**
 * Makes a register's `interpret`. An operation that failed with the error `not-found` read null, whatever it
 * wanted to do. One that failed because a value `exists` is a cas from null that found another value.
 *
 * @param read the name of a read: `read` or `get`
 * @param hasCas whether the model knows `cas`
 */
export function interpretFailures(
  read: string,
  hasCas: boolean,
): (operation: Operation) => Meaning {
  return (operation) => {
    const finding = findingOf(operation);
    if (finding === 'not found') return { f: read, input: null, outcome: 'ok', output: null };
    const isCas = hasCas && operation.f === 'cas';
    if (finding === 'other value' && isCas) return { outcome: 'mismatch', output: undefined };
    if (finding !== 'exists' || !hasCas || isRead(operation.f)) return operation;
    return { f: 'cas', input: [null, newValue(operation)], outcome: 'mismatch', output: undefined };
  };
}

function newValue({ f, input }: Operation): Json {
  return (f === 'cas' && isList(input) ? input[1] : input) ?? null;
}
