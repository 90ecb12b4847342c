import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** The register values that an operation reveals. */
interface RegisterValues {
  /** The value before the operation, for a read or a successful cas. */
  readonly valueRead?: Json;
  /** The value after the operation, for a write or a successful cas. */
  readonly valueWritten?: Json;
  /** The value that the register did not hold, for a failed cas. */
  readonly valueNotHeld?: Json;
}

/**
 * Returns the values that an operation read and wrote. Returns null for an operation that computes
 * the new value from the old one, such as an append.
 */
export function readRegisterValues({
  f,
  input,
  output,
  outcome,
}: Operation): RegisterValues | null {
  switch (f) {
    case 'read':
    case 'get':
      return { valueRead: output ?? null };
    case 'write':
    case 'put':
      return { valueWritten: input ?? null };
    case 'delete':
      return { valueWritten: null };
    case 'cas': {
      const [from, to] = isList(input) ? input : [];
      if (outcome === 'mismatch') return { valueNotHeld: from ?? null };
      return { valueRead: from ?? null, valueWritten: to ?? null };
    }
    default:
      return null;
  }
}
