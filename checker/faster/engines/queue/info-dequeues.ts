import { sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { countLeading } from '../../../count-leading.ts';
import type { Item, Items } from './items.ts';

/** An item that no answered dequeue returned, but that must have left the queue. */
interface LostItem {
  readonly item: Item;
  readonly goneBy: number;
  /**
   * The proof that the item left the queue: either an item that was enqueued later and has been
   * dequeued, or a later dequeue that found the queue empty.
   */
  readonly reason: Item | Operation;
}

/** A violation: items vanished from the queue, and too few dequeues are `info` to explain that. */
export interface TooManyLost {
  readonly lost: readonly LostItem[];
  /** The info dequeues that were called early enough to have taken an item in `lost`. */
  readonly infos: readonly Operation[];
}

/**
 * Explains vanished items by info dequeues. For example, after enqueue(1), enqueue(2) and a
 * dequeue of 2, an info dequeue must have taken 1. The item that had to leave the queue first
 * gets the info dequeue that was called first, and so on.
 *
 * @returns all items, or a violation if a vanished item gets no dequeue
 */
export function assignInfoDequeues({
  items,
  emptyDequeues,
  infoDequeues,
}: Items): Item[] | TooManyLost {
  const lost = findLost(items, emptyDequeues);
  const dequeueByItem = new Map<Item, Operation>();
  const running = infoDequeues.filter(({ output }) => output !== undefined);
  const unknown = infoDequeues.filter(({ output }) => output === undefined);
  let used = 0;
  for (const [n, { item, goneBy }] of lost.entries()) {
    const own = running.find(({ output }) => sameJson(output ?? null, item.enqueue.input ?? null));
    const info = own ?? unknown[used++];
    if (info === undefined || info.callAt > goneBy) {
      return { lost: lost.slice(0, n + 1), infos: infoDequeues.slice(0, n) };
    }
    dequeueByItem.set(item, info);
  }
  return items.map((item) => {
    const dequeue = dequeueByItem.get(item);
    if (dequeue === undefined) return item;
    return { ...item, dequeue, dequeueFrom: Math.max(dequeue.callAt, item.enqueueFrom) };
  });
}

/**
 * Finds the items that no answered dequeue returned, but that must have left the queue. They are
 * sorted by the time by which they must have left.
 */
function findLost(items: readonly Item[], emptyDequeues: readonly Operation[]): LostItem[] {
  const firstDequeuedBehind = indexFirstToEnd(
    items.filter(({ dequeue }) => dequeue !== null),
    ({ enqueueFrom }) => enqueueFrom,
    ({ dequeueTo }) => dequeueTo,
  );
  const firstEmptyDequeue = indexFirstToEnd(
    emptyDequeues,
    ({ callAt }) => callAt,
    ({ returnAt }) => returnAt,
  );
  const lost: LostItem[] = [];
  for (const item of items) {
    if (item.dequeue !== null) continue;
    const behind = firstDequeuedBehind(item.enqueueTo);
    const empty = firstEmptyDequeue(item.enqueueTo);
    const reason =
      empty === null || (behind !== null && behind.dequeueTo <= empty.returnAt) ? behind : empty;
    if (reason === null) continue;
    const goneBy = 'dequeueTo' in reason ? reason.dequeueTo : reason.returnAt;
    lost.push({ item, goneBy, reason });
  }
  return lost.sort((a, b) => a.goneBy - b.goneBy);
}

/**
 * Treats each entry of `list` as a time interval, and returns a lookup function. Given a moment,
 * that function returns the entry that ends first among those that begin after the moment.
 */
function indexFirstToEnd<T>(
  list: readonly T[],
  begin: (item: T) => number,
  end: (item: T) => number,
): (moment: number) => T | null {
  const sorted = list.toSorted((a, b) => begin(a) - begin(b));
  /** Entry i is the interval with the earliest end in `sorted.slice(i)`. */
  const first: T[] = [];
  for (let index = sorted.length - 1; index >= 0; index--) {
    const item = sorted[index] as T;
    const next = first[index + 1];
    first[index] = next !== undefined && end(next) < end(item) ? next : item;
  }
  return (moment) => {
    const from = countLeading(sorted.length, (index) => begin(sorted[index] as T) <= moment);
    return first[from] ?? null;
  };
}
