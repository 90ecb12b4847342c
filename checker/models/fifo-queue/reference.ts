import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of the queue, to verify orders: the JSON text of every value ever
 * enqueued, and how many of them have been dequeued.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnQueue(order: Iterable<Operation>): Operation | null {
  const texts: string[] = [];
  let dequeued = 0;
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'enqueue') {
      texts.push(toJsonText(input));
      continue;
    }
    const isEmpty = dequeued === texts.length;
    const saw = outcome === 'ok' ? toJsonText(output) : null;
    if (isEmpty !== (saw === 'null')) return operation;
    if (isEmpty) continue;
    if (saw !== null && saw !== texts[dequeued]) return operation;
    dequeued += 1;
  }
  return null;
}
