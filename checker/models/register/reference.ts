import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of the register, with its own test for equal values. It verifies orders
 * that were found with `step`, so that a mistake in `step` does not verify itself.
 *
 * @param initial the register's initial value
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnRegister(
  order: Iterable<Operation>,
  initial: unknown = null,
): Operation | null {
  let held = initial;
  for (const operation of order) {
    const { f, outcome } = operation;
    switch (f) {
      case 'write':
        held = operation.input;
        break;
      case 'read':
        if (!isSame(operation.output, held)) return operation;
        break;
      default: {
        const [from, to] = operation.input as readonly unknown[];
        if (isSame(from, held) !== (outcome !== 'mismatch')) return operation;
        if (outcome !== 'mismatch') held = to;
      }
    }
  }
  return null;
}

/** Compares lists and objects by their JSON text. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object') return false;
  return toJsonText(a) === toJsonText(b);
}
