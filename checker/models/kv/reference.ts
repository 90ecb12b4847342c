import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of a key, to verify orders. It holds a value as JSON text, and a list as
 * the texts of its elements.
 *
 * @param initial the value before the first operation
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnKv(
  order: Iterable<Operation>,
  initial: unknown = null,
): Operation | null {
  let held: string | string[] = toJsonText(initial);
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'get') {
      if (!holds(held, output)) return operation;
    } else if (f === 'append') {
      const list: string[] | null = held === 'null' ? [] : listOf(held);
      if (list === null) return operation;
      list.push(toJsonText(input));
      held = list;
    } else if (f === 'cas') {
      const [from, to] = input as readonly unknown[];
      if (holds(held, from) === (outcome === 'mismatch')) return operation;
      if (outcome !== 'mismatch') held = toJsonText(to);
    } else {
      held = f === 'delete' ? 'null' : toJsonText(input);
    }
  }
  return null;
}

function holds(held: string | readonly string[], value: unknown): boolean {
  if (typeof held === 'string') return held === toJsonText(value);
  if (!Array.isArray(value) || value.length !== held.length) return false;
  return held.every((text, index) => text === toJsonText(value[index]));
}

/** The texts of a list's elements; null if the value is not a list. */
function listOf(held: string | string[]): string[] | null {
  if (typeof held !== 'string') return held;
  const value: unknown = JSON.parse(held);
  return Array.isArray(value) ? value.map(toJsonText) : null;
}
