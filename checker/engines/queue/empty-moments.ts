import type { Operation } from '../../history/operation.ts';
import { recordedId } from '../../history/sub-operations.ts';
import type { NeverEmpty } from '../../models/fifo-queue/explain.ts';
import { countLeading } from '../count-leading.ts';
import { groupByDrain } from './drains.ts';
import type { Item } from './items.ts';

/**
 * Finds the first moment of each empty dequeue at which no item is certainly in the queue. An item
 * certainly is between the latest moment of its enqueue and the earliest moment of its dequeue.
 * Such moments are compatible with any order of the items: what had to be dequeued before the
 * moment comes before what was enqueued after it.
 *
 * @returns one moment for each of the dequeues, in their order
 */
export function findEmptyMoments(
  emptyDequeues: readonly Operation[],
  items: readonly Item[],
): number[] | NeverEmpty<Item> {
  const certain = items.filter(({ enqueueTo, dequeueFrom }) => enqueueTo < dequeueFrom);
  certain.sort((a, b) => a.enqueueTo - b.enqueueTo);
  /** For each place in `certain`, the item up to there that stays longest. */
  const longest: Item[] = [];
  for (const one of certain) {
    const before = longest.at(-1);
    longest.push(before !== undefined && before.dequeueFrom >= one.dequeueFrom ? before : one);
  }
  const drains = groupByDrain(items);
  const moments: number[] = [];
  for (const dequeue of emptyDequeues) {
    const cover: Item[] = [];
    let moment = dequeue.callAt;
    let after: Item | null = null;
    for (const item of drains.get(recordedId(dequeue)) ?? []) {
      if (item.enqueueFrom <= moment) continue;
      after = item;
      moment = item.enqueueFrom;
    }
    for (;;) {
      const one = longest[countEnqueuedBefore(certain, moment) - 1];
      if (one === undefined || one.dequeueFrom <= moment) break;
      cover.push(one);
      moment = one.dequeueFrom;
      if (moment > dequeue.returnAt) return { kind: 'never empty', dequeue, cover, after };
    }
    moments.push(moment);
  }
  return moments;
}

/** @param items sorted by `enqueueTo` */
function countEnqueuedBefore(items: readonly Item[], moment: number): number {
  return countLeading(items.length, (place) => (items[place] as Item).enqueueTo < moment);
}
