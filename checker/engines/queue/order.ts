import type { Operation } from '../../history/operation.ts';
import { countLeading } from '../count-leading.ts';
import type { Item } from './items.ts';
import { sortItems } from './overtaking.ts';

/**
 * Builds the linearization of a queue history that has no FIFO violation. It splits the history at
 * the moments when a dequeue finds the queue empty. Between two of those moments, items are
 * enqueued and dequeued as early as possible.
 *
 * @param items no two items may share an enqueue or a dequeue
 * @param moments for each of `emptyDequeues`, the time at which it finds the queue empty
 */
export function orderOperations(
  items: readonly Item[],
  emptyDequeues: readonly Operation[],
  moments: readonly number[],
): number[] {
  const ends = [...new Set(moments)].sort((a, b) => a - b);
  const phases: Phase[] = [...ends, Number.POSITIVE_INFINITY].map(() => ({
    items: [],
    emptyDequeues: [],
  }));
  for (const one of items) phases[findFirstNotBefore(ends, one.dequeueFrom)]?.items.push(one);
  for (const [i, one] of emptyDequeues.entries()) {
    phases[findFirstNotBefore(ends, moments[i] ?? 0)]?.emptyDequeues.push(one);
  }
  const order: number[] = [];
  for (const [number, phase] of phases.entries()) {
    addItems(order, phase.items, ends[number - 1]);
    for (const { id } of phase.emptyDequeues) order.push(id);
  }
  return order;
}

/**
 * A part of the history between two moments at which the queue is empty. Its `items` are enqueued
 * and dequeued within it, and its `emptyDequeues` take effect at its end.
 */
interface Phase {
  readonly items: Item[];
  readonly emptyDequeues: Operation[];
}

function addItems(order: number[], items: readonly Item[], start = Number.NEGATIVE_INFINITY): void {
  const sorted = sortItems(items);
  const enqueueAt = new Float64Array(sorted.length);
  const dequeueAt = new Float64Array(sorted.length);
  let [lastEnqueue, lastDequeue] = [start, start];
  for (const [index, { enqueueFrom, dequeueFrom }] of sorted.entries()) {
    lastEnqueue = Math.max(lastEnqueue, enqueueFrom);
    lastDequeue = Math.max(lastDequeue, lastEnqueue, dequeueFrom);
    enqueueAt[index] = lastEnqueue;
    dequeueAt[index] = lastDequeue;
  }
  let next = 0;
  const dequeueUntil = (moment: number): void => {
    for (; next < sorted.length && (dequeueAt[next] as number) < moment; next++) {
      const { dequeue } = sorted[next] as Item;
      if (dequeue !== null) order.push(dequeue.id);
    }
  };
  for (const [index, { enqueue }] of sorted.entries()) {
    dequeueUntil(enqueueAt[index] as number);
    order.push(enqueue.id);
  }
  // This skips the items that are never dequeued, because their `dequeueAt` is Infinity.
  dequeueUntil(Number.POSITIVE_INFINITY);
}

function findFirstNotBefore(moments: readonly number[], moment: number): number {
  return countLeading(moments.length, (index) => (moments[index] as number) < moment);
}
