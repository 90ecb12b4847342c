import type { Json } from '../../../core/history/event.ts';
import { isList } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { isCountedDelete, writtenValue } from '../../../core/models/register/facts.ts';

/** What one operation says about the register's value. */
interface RegisterValues {
  /** The value that a read returned, or that a successful cas replaced. */
  readonly valueRead?: Json;
  /** The value that a write or a successful cas stored. */
  readonly valueWritten?: Json;
  /** The value that a failed cas expected but did not find. */
  readonly valueNotHeld?: Json;
}

/**
 * Returns the values that an operation read and wrote. Returns null for an operation that computes
 * the new value from the old one, such as an append, and for a delete that found some value.
 */
export function readRegisterValues(operation: Operation): RegisterValues | null {
  const { f, input, output, outcome } = operation;
  switch (f) {
    case 'read':
    case 'get':
      return { valueRead: output ?? null };
    case 'write':
    case 'put':
      return { valueWritten: input ?? null };
    case 'delete':
      return isCountedDelete(operation) ? null : { valueWritten: null };
    case 'get-and-put':
    case 'get-and-delete': {
      const valueWritten = writtenValue(operation);
      return output === undefined ? { valueWritten } : { valueRead: output, valueWritten };
    }
    case 'cas': {
      const [from, to] = isList(input) ? input : [];
      if (outcome === 'mismatch') return { valueNotHeld: from ?? null };
      return { valueRead: from ?? null, valueWritten: to ?? null };
    }
    default:
      return null;
  }
}
