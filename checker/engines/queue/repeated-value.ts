import type { Operation } from '../../history/operation.ts';
import type { ImpossibleDequeue } from '../../models/fifo-queue/explain.ts';
import type { Item } from './items.ts';

/** The operations on a value that is enqueued more than once, each list in the order of the calls. */
export interface RepeatedValue {
  readonly enqueues: Operation[];
  /** The answered ones. */
  readonly dequeues: Operation[];
}

/**
 * The items of a value that is enqueued more than once. It is not known which operation takes effect as
 * the n-th, but it does so between the n-th call and the n-th return. So a contradiction between these
 * times is a real one. Without one there may still be no order, because two items may need the same
 * operation.
 */
export function itemsOf(repeated: RepeatedValue): Item[] {
  const { enqueues, dequeues } = repeated;
  const answered = enqueues.filter(({ outcome }) => outcome === 'ok');
  const enqueueReturns = returnsOf(answered);
  const dequeueReturns = returnsOf(dequeues);
  const items: Item[] = [];
  for (let n = 0; n < Math.max(answered.length, dequeues.length); n++) {
    const enqueue = enqueues[n] as Operation;
    const dequeue = dequeues[n] ?? null;
    const dequeueTo = dequeueReturns[n] ?? Number.POSITIVE_INFINITY;
    items.push({
      enqueue,
      dequeue,
      enqueueFrom: enqueue.callAt,
      enqueueTo: Math.min(enqueueReturns[n] ?? Number.POSITIVE_INFINITY, dequeueTo),
      dequeueFrom: Math.max(dequeue?.callAt ?? Number.POSITIVE_INFINITY, enqueue.callAt),
      dequeueTo,
      repeated,
    });
  }
  return items;
}

/** Finds a dequeue by whose return the value was dequeued more often than it can have been enqueued. */
export function findSurplusDequeue({
  enqueues,
  dequeues,
}: RepeatedValue): ImpossibleDequeue | null {
  const byReturn = dequeues.toSorted((a, b) => a.returnAt - b.returnAt);
  for (const [n, { returnAt, output: value = null }] of byReturn.entries()) {
    const enqueue = enqueues[n];
    if (enqueue !== undefined && enqueue.callAt <= returnAt) continue;
    const kind = enqueue === undefined ? 'too often' : 'too early';
    const culprits = [...enqueues.slice(0, n + 1), ...byReturn.slice(0, n + 1)];
    return { kind, value, culprits };
  }
  return null;
}

function returnsOf(operations: readonly Operation[]): number[] {
  return operations.map(({ returnAt }) => returnAt).sort((a, b) => a - b);
}
