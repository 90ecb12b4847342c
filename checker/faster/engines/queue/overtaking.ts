import { groupByDrain } from './drains.ts';
import type { Item } from './items.ts';

/**
 * Finds a FIFO violation: an item that was enqueued before another item but dequeued after it.
 *
 * Item A must precede item B in the queue if A was enqueued before B, or dequeued before B. The
 * items can be ordered unless these constraints form a cycle. Checking pairs is enough, because
 * every cycle contains a FIFO violation between two items:
 *
 * 1. Take a shortest cycle. "Enqueued before" and "dequeued before" are both transitive, so the
 *    cycle alternates between them.
 * 2. Suppose that item A is enqueued before B, B is dequeued before C, and C is enqueued before D.
 * 3. Enqueues are time intervals, so A is enqueued before D, or C is enqueued before B.
 * 4. The first case would give a shorter cycle. In the second, B and C are a FIFO violation.
 *
 * A drain, which dequeues many items in one operation, also fixes their order. This adds no cycles:
 * its dequeues all end at the same time, and `delayDrained` makes them begin in order.
 */
export function findOvertaking(items: readonly Item[]): { first: Item; second: Item } | null {
  const byReturn = items.toSorted((a, b) => a.enqueueTo - b.enqueueTo);
  const byCall = items.toSorted((a, b) => a.enqueueFrom - b.enqueueFrom);
  let latest: Item | null = null;
  let next = 0;
  for (const second of byCall) {
    for (
      let item = byReturn[next];
      item && item.enqueueTo < second.enqueueFrom;
      item = byReturn[next]
    ) {
      if (latest === null || item.dequeueFrom > latest.dequeueFrom) latest = item;
      next += 1;
    }
    if (latest !== null && second.dequeueTo < latest.dequeueFrom) return { first: latest, second };
  }
  return null;
}

/**
 * Sorts the items into an order that real time allows both for their enqueues and for their
 * dequeues.
 *
 * @param items must have no FIFO violation: see `findOvertaking`
 */
export function sortItems(items: readonly Item[]): Item[] {
  const enqueues = new IntervalOrder(
    items,
    (item) => item.enqueueFrom,
    (item) => item.enqueueTo,
  );
  const dequeues = new IntervalOrder(
    items,
    (item) => item.dequeueFrom,
    (item) => item.dequeueTo,
  );
  const order: Item[] = [];
  const nextInDrain = mapNextInDrain(items);
  /**
   * For each item, a count from 0 to 3. At 3, the item can go next. Each of these adds 1:
   *
   * - No remaining item must be enqueued before it.
   * - No remaining item must be dequeued before it.
   * - No remaining item comes before it in the output of a drain.
   */
  const firstIn = new Uint8Array(items.length).fill(1);
  for (const index of nextInDrain.values()) firstIn[index] = 0;
  const ready: number[] = [];
  const onFirst = (index: number) => {
    firstIn[index] = (firstIn[index] ?? 0) + 1;
    if (firstIn[index] === 3) ready.push(index);
  };
  while (order.length < items.length) {
    enqueues.advance(onFirst);
    dequeues.advance(onFirst);
    const index = ready.pop();
    const item = index === undefined ? undefined : items[index];
    if (index === undefined || item === undefined) {
      throw new Error('internal error: the order of the queue items has a cycle');
    }
    order.push(item);
    enqueues.remove(index);
    dequeues.remove(index);
    const next = nextInDrain.get(index);
    if (next !== undefined) onFirst(next);
  }
  return order;
}

/** Maps the index of a drained item to the index of the next item in the same drain. */
function mapNextInDrain(items: readonly Item[]): ReadonlyMap<number, number> {
  const next = new Map<number, number>();
  const drains = groupByDrain(items);
  if (drains.size === 0) return next;
  const indexByItem = new Map(items.map((item, index) => [item, index]));
  for (const taken of drains.values()) {
    for (const [position, item] of taken.slice(1).entries()) {
      next.set(indexByItem.get(taken[position] as Item) as number, indexByItem.get(item) as number);
    }
  }
  return next;
}

/**
 * Tracks which items can go next while items are removed one by one. Each item has a time interval,
 * and must wait for all items whose intervals end before its own begins.
 */
class IntervalOrder {
  readonly #byBegin: Uint32Array;
  readonly #byEnd: Uint32Array;
  readonly #begin: (index: number) => number;
  readonly #end: (index: number) => number;
  readonly #isRemoved: Uint8Array;
  #begun = 0;
  #ended = 0;

  constructor(items: readonly Item[], begin: (item: Item) => number, end: (item: Item) => number) {
    const begins = new Float64Array(items.length);
    const ends = new Float64Array(items.length);
    for (let index = 0; index < items.length; index++) {
      const item = items[index];
      if (item === undefined) continue;
      begins[index] = begin(item);
      ends[index] = end(item);
    }
    this.#begin = (index) => begins[index] ?? 0;
    this.#end = (index) => ends[index] ?? 0;
    this.#byBegin = sortIndexesByTime(begins);
    this.#byEnd = sortIndexesByTime(ends);
    this.#isRemoved = new Uint8Array(items.length);
  }

  /** Calls `onFirst` once for each item, as soon as no remaining item precedes it. */
  advance(onFirst: (index: number) => void): void {
    while (this.#isRemoved[this.#byEnd[this.#ended] ?? -1] === 1) this.#ended += 1;
    const first = this.#byEnd[this.#ended];
    const limit = first === undefined ? Number.POSITIVE_INFINITY : this.#end(first);
    for (; this.#begun < this.#byBegin.length; this.#begun++) {
      const index = this.#byBegin[this.#begun] ?? 0;
      if (this.#begin(index) > limit) break;
      onFirst(index);
    }
  }

  remove(index: number): void {
    this.#isRemoved[index] = 1;
  }
}

function sortIndexesByTime(times: Float64Array): Uint32Array {
  const indexes = new Uint32Array(times.length);
  for (let position = 0; position < indexes.length; position++) indexes[position] = position;
  // `x - y` would be NaN if both times are Infinity.
  return indexes.sort((a, b) => {
    const x = times[a] ?? 0;
    const y = times[b] ?? 0;
    return x < y ? -1 : x > y ? 1 : 0;
  });
}
