import type { Json } from '../../history/event.ts';
import { isList, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Holding } from '../hints.ts';
import { reportsChange } from '../operation-table.ts';

/** Whether the operation is a `read` of a register or a `get` of a key-value store. */
export function isRead(f: string): boolean {
  return f === 'read' || f === 'get';
}

/**
 * Whether the operation replaces the value and returns the old one. With an answer it acts like a
 * successful cas, and without one like a plain write or delete.
 */
export function isExchange(f: string): boolean {
  return f === 'get-and-put' || f === 'get-and-delete';
}

/** True for a delete that says that it removed a value. */
export function isCountedDelete(operation: Operation): boolean {
  return reportsChange(operation) && operation.f === 'delete';
}

/** True if the operation is read-only: a read, a cas whose comparison failed, or `cas(x, x)`. */
export function neverChangesRegister(operation: Operation): boolean {
  const { f, input, output, outcome } = operation;
  if (isRead(f) || outcome === 'mismatch') return true;
  if (isExchange(f)) return output !== undefined && sameJson(output, writtenValue(operation));
  return f === 'cas' && isList(input) && sameJson(input[0] ?? null, input[1] ?? null);
}

/** The value that a cas compares with, or that an exchange returned; otherwise undefined. */
export function comparedValue({ f, input, output }: Operation): Json | undefined {
  if (isExchange(f)) return output;
  return f === 'cas' && isList(input) ? (input[0] ?? null) : undefined;
}

/** The value that a write, delete, cas or exchange sets if it takes effect. */
export function writtenValue({ f, input }: Operation): Json {
  if (f === 'delete' || f === 'get-and-delete') return null;
  return (f === 'cas' && isList(input) ? input[1] : input) ?? null;
}

/** Says which value a register operation reads, and which it writes. */
export const registerHolding: Holding = {
  asksFor: (operation) => {
    const { f, output, outcome } = operation;
    if (isRead(f)) return output ?? null;
    return outcome === 'mismatch' ? undefined : comparedValue(operation);
  },
  sets: (operation) =>
    isRead(operation.f) || operation.outcome === 'mismatch' ? undefined : writtenValue(operation),
};
