import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of a key with revisions, to verify orders: the JSON text of its value, the least and
 * the largest revision that it can have, and the least revision of the last value.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnRevisions(order: Iterable<Operation>): Operation | null {
  let [held, least, most, last] = ['null', 0, 0, 0];
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'delete') {
      [held, least, most] = ['null', 0, 0];
      continue;
    }
    const [value, at] = (f === 'get' ? (output ?? [null, 0]) : input) as [unknown, number | null];
    const isPossible = at === null || (at >= least && at <= most);
    if (outcome === 'mismatch') {
      if (at === null || (at === least && at === most)) return operation;
      continue;
    }
    if (!isPossible || (f === 'get' && toJsonText(value) !== held)) return operation;
    if (f === 'get') {
      [least, most] = [at ?? least, at ?? most];
      last = Math.max(last, least);
      continue;
    }
    held = toJsonText(value);
    least = Math.max(last, at ?? 0) + 1;
    last = least;
    most = Number.POSITIVE_INFINITY;
    if (typeof output !== 'number') continue;
    if (output < least) return operation;
    [least, most, last] = [output, output, output];
  }
  return null;
}
