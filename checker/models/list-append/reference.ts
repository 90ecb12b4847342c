import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of the list, to verify orders: one array that only grows.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnList(order: Iterable<Operation>): Operation | null {
  const held: unknown[] = [];
  for (const operation of order) {
    if (operation.f === 'append') {
      held.push(operation.input);
      continue;
    }
    const seen = (operation.output ?? []) as readonly unknown[];
    if (seen.length !== held.length) return operation;
    if (seen.some((value, index) => isDifferent(value, held[index]))) return operation;
  }
  return null;
}

function isDifferent(a: unknown, b: unknown): boolean {
  return a !== b && toJsonText(a) !== toJsonText(b);
}
