import { groupByDrain } from './drains.ts';
import type { Item } from './items.ts';

/**
 * Finds an item that was enqueued before another one and dequeued after it.
 *
 * If there is none, the items can be ordered, because "enqueued before" (E) and "dequeued before"
 * (D) have no cycle together. Proof: take the shortest cycle. Two steps of one kind in a row could
 * be replaced by one, so the kinds alternate: a E b D c E d. Both relations compare intervals, so a
 * E b and c E d imply a E d or c E b. The first would make the cycle shorter, the second
 * contradicts b D c. The order in which a drain took items belongs to D. It adds no other cycles,
 * because all its dequeues end at the same time, and `delayDrained` lets them begin in their order.
 */
export function findOvertaking(items: readonly Item[]): { first: Item; second: Item } | null {
  const byReturn = items.toSorted((a, b) => a.enqueueTo - b.enqueueTo);
  const byCall = items.toSorted((a, b) => a.enqueueFrom - b.enqueueFrom);
  let latest: Item | null = null;
  let next = 0;
  for (const second of byCall) {
    for (
      let one = byReturn[next];
      one && one.enqueueTo < second.enqueueFrom;
      one = byReturn[next]
    ) {
      if (latest === null || one.dequeueFrom > latest.dequeueFrom) latest = one;
      next += 1;
    }
    if (latest !== null && second.dequeueTo < latest.dequeueFrom) return { first: latest, second };
  }
  return null;
}

/**
 * Sorts the items so that their enqueues can take effect in this order, and their dequeues as well.
 *
 * @param items none of them may overtake another
 */
export function sortItems(items: readonly Item[]): Item[] {
  const enqueues = new IntervalOrder(
    items,
    (one) => one.enqueueFrom,
    (one) => one.enqueueTo,
  );
  const dequeues = new IntervalOrder(
    items,
    (one) => one.dequeueFrom,
    (one) => one.dequeueTo,
  );
  const order: Item[] = [];
  const nextInDrain = nextInDrains(items);
  /**
   * Per item: in how many of the two orders, and of the drains, nothing that is left comes before
   * it.
   */
  const firstIn = new Uint8Array(items.length).fill(1);
  for (const number of nextInDrain.values()) firstIn[number] = 0;
  const ready: number[] = [];
  const onFirst = (number: number) => {
    firstIn[number] = (firstIn[number] ?? 0) + 1;
    if (firstIn[number] === 3) ready.push(number);
  };
  while (order.length < items.length) {
    enqueues.advance(onFirst);
    dequeues.advance(onFirst);
    const number = ready.pop();
    const one = number === undefined ? undefined : items[number];
    if (number === undefined || one === undefined) {
      throw new Error('internal error: the order of the queue items has a cycle');
    }
    order.push(one);
    enqueues.remove(number);
    dequeues.remove(number);
    const next = nextInDrain.get(number);
    if (next !== undefined) onFirst(next);
  }
  return order;
}

/** The number of the item that a drain took next, by the number of an item. */
function nextInDrains(items: readonly Item[]): ReadonlyMap<number, number> {
  const next = new Map<number, number>();
  const drains = groupByDrain(items);
  if (drains.size === 0) return next;
  const numberOf = new Map(items.map((item, number) => [item, number]));
  for (const taken of drains.values()) {
    for (const [place, item] of taken.slice(1).entries()) {
      next.set(numberOf.get(taken[place] as Item) as number, numberOf.get(item) as number);
    }
  }
  return next;
}

/**
 * One interval per item, ordered by time: an interval comes before another if it ends before the
 * other begins. Finds the items whose interval comes after no other one that is left.
 */
class IntervalOrder {
  readonly #byBegin: Uint32Array;
  readonly #byEnd: Uint32Array;
  readonly #begin: (number: number) => number;
  readonly #end: (number: number) => number;
  readonly #isRemoved: Uint8Array;
  #begun = 0;
  #ended = 0;

  constructor(items: readonly Item[], begin: (one: Item) => number, end: (one: Item) => number) {
    const begins = new Float64Array(items.length);
    const ends = new Float64Array(items.length);
    for (let number = 0; number < items.length; number++) {
      const one = items[number];
      if (one === undefined) continue;
      begins[number] = begin(one);
      ends[number] = end(one);
    }
    this.#begin = (number) => begins[number] ?? 0;
    this.#end = (number) => ends[number] ?? 0;
    this.#byBegin = placesInOrder(begins);
    this.#byEnd = placesInOrder(ends);
    this.#isRemoved = new Uint8Array(items.length);
  }

  /** Reports each item once: as soon as no interval that is left ends before its own begins. */
  advance(onFirst: (number: number) => void): void {
    while (this.#isRemoved[this.#byEnd[this.#ended] ?? -1] === 1) this.#ended += 1;
    const first = this.#byEnd[this.#ended];
    const limit = first === undefined ? Number.POSITIVE_INFINITY : this.#end(first);
    for (; this.#begun < this.#byBegin.length; this.#begun++) {
      const number = this.#byBegin[this.#begun] ?? 0;
      if (this.#begin(number) > limit) break;
      onFirst(number);
    }
  }

  remove(number: number): void {
    this.#isRemoved[number] = 1;
  }
}

/** The places of the times, the earliest time first. */
function placesInOrder(times: Float64Array): Uint32Array {
  const places = new Uint32Array(times.length);
  for (let place = 0; place < places.length; place++) places[place] = place;
  // Subtracting would not do: infinity minus infinity is not a number.
  return places.sort((a, b) => {
    const x = times[a] ?? 0;
    const y = times[b] ?? 0;
    return x < y ? -1 : x > y ? 1 : 0;
  });
}
