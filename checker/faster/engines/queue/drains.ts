import type { Operation } from '../../../core/history/operation.ts';
import { partIndex } from '../../../core/history/sub-operations.ts';
import type { Item } from './items.ts';

/**
 * A drain is one operation that dequeues all items. This maps the id of each drain to the items
 * that it took, in the order of its output. An item is left out if its value was enqueued more than
 * once, because we cannot tell which dequeue took which copy.
 */
export function groupByDrain(items: readonly Item[]): ReadonlyMap<number, readonly Item[]> {
  const drains = new Map<number, Item[]>();
  for (const item of items) {
    const drain = item.dequeue?.partOf?.id;
    if (drain === undefined || item.repeated !== null) continue;
    const taken = drains.get(drain);
    if (taken === undefined) drains.set(drain, [item]);
    else taken.push(item);
  }
  const indexInDrain = ({ dequeue }: Item) => partIndex(dequeue as Operation);
  for (const taken of drains.values()) taken.sort((a, b) => indexInDrain(a) - indexInDrain(b));
  return drains;
}

/**
 * Finds a FIFO violation within one drain: A was enqueued before B, but the drain lists B first.
 */
export function findReversed(items: readonly Item[]): { first: Item; second: Item } | null {
  for (const taken of groupByDrain(items).values()) {
    let latest: Item | null = null;
    for (const item of taken) {
      if (latest !== null && item.enqueueTo < latest.enqueueFrom) {
        return { first: item, second: latest };
      }
      if (latest === null || item.enqueueFrom > latest.enqueueFrom) latest = item;
    }
  }
  return null;
}

/**
 * Returns the items with a corrected earliest dequeue time (`dequeueFrom`). If a drain returned
 * [1, 2], then 2 cannot have left the queue before 1 did.
 */
export function delayDrained(items: readonly Item[]): readonly Item[] {
  const delayed = new Map<Item, Item>();
  for (const taken of groupByDrain(items).values()) {
    let latest = Number.NEGATIVE_INFINITY;
    for (const item of taken) {
      latest = Math.max(latest, item.dequeueFrom);
      if (latest > item.dequeueFrom) delayed.set(item, { ...item, dequeueFrom: latest });
    }
  }
  return delayed.size === 0 ? items : items.map((item) => delayed.get(item) ?? item);
}
