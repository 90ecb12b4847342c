import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of a versioned key, to verify orders: the JSON text of its value, and its version.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnVersions(order: Iterable<Operation>): Operation | null {
  let [held, version] = ['null', 0];
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    const [value, at] = (f === 'get' ? (output ?? [null, 0]) : (input ?? [])) as unknown[];
    if (f === 'delete') {
      version = 0;
    } else if (f === 'get') {
      if (at !== version || (version > 0 && toJsonText(value) !== held)) return operation;
    } else {
      if ((at === version) === (outcome === 'mismatch')) return operation;
      if (outcome !== 'mismatch') [held, version] = [toJsonText(value), version + 1];
    }
  }
  return null;
}
