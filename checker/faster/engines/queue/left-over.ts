import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { foundEmpty } from '../../../core/models/fifo-queue/facts.ts';

/** A violation: a dequeue found the queue empty, but more items had gone in than come out. */
export interface LeftOver {
  readonly dequeue: Operation;
  /**
   * Values that were enqueued more often than dequeued. Only as many are listed as the proof needs.
   */
  readonly values: readonly Json[];
}

/** The number of enqueues that certainly added `value`, and of dequeues that may have taken it. */
interface ValueCount {
  readonly value: Json;
  enqueued: number;
  taken: number;
}

/**
 * Finds the first dequeue that found the queue empty while it still held an item. It compares the
 * number of enqueues and dequeues of each value. An info dequeue may have removed one item of any
 * value.
 *
 * @param operations in call order
 */
export function findLeftOver(operations: readonly Operation[]): LeftOver | null {
  const empties = operations.filter(foundEmpty).sort((a, b) => a.returnAt - b.returnAt);
  if (empties.length === 0) return null;
  const counts = new Map<JsonKey, ValueCount>();
  const getCount = (value: Json): ValueCount => {
    const count = counts.get(jsonKey(value)) ?? { value, enqueued: 0, taken: 0 };
    counts.set(jsonKey(value), count);
    return count;
  };
  const enqueues = operations
    .filter(({ f, outcome }) => f === 'enqueue' && outcome === 'ok')
    .sort((a, b) => a.returnAt - b.returnAt)
    .map(({ returnAt, input = null }) => ({ returnAt, count: getCount(input) }));
  const takers = operations.filter(
    (operation) => operation.f === 'dequeue' && !foundEmpty(operation),
  );
  let returned = 0;
  let called = 0;
  let infos = 0;
  let left = 0;
  for (const dequeue of empties) {
    for (let next = takers[called]; next !== undefined; next = takers[called]) {
      if (next.callAt > dequeue.returnAt) break;
      called += 1;
      if (next.output === undefined || next.output === null) infos += 1;
      else {
        const count = getCount(next.output);
        if (count.enqueued > count.taken) left -= 1;
        count.taken += 1;
      }
    }
    // Count exactly the enqueues that returned before this dequeue was called. `empties` is not in
    // call order, so the count may have to go up (first loop) or down (second loop).
    while ((enqueues[returned]?.returnAt ?? Number.POSITIVE_INFINITY) < dequeue.callAt) {
      const { count } = enqueues[returned] as (typeof enqueues)[number];
      if (count.enqueued >= count.taken) left += 1;
      count.enqueued += 1;
      returned += 1;
    }
    while ((enqueues[returned - 1]?.returnAt ?? Number.NEGATIVE_INFINITY) >= dequeue.callAt) {
      returned -= 1;
      const { count } = enqueues[returned] as (typeof enqueues)[number];
      count.enqueued -= 1;
      if (count.enqueued >= count.taken) left -= 1;
    }
    if (left > infos) return { dequeue, values: selectLeftOverValues([...counts.values()], infos) };
  }
  return null;
}

function selectLeftOverValues(counts: readonly ValueCount[], infos: number): readonly Json[] {
  const bySurplus = counts.toSorted((a, b) => b.enqueued - b.taken - (a.enqueued - a.taken));
  let sum = 0;
  const enough = bySurplus.findIndex(({ enqueued, taken }) => {
    sum += enqueued - taken;
    return sum > infos;
  });
  return bySurplus.slice(0, enough + 1).map(({ value }) => value);
}
