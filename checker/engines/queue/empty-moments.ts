import type { Operation } from '../../history/operation.ts';
import { recordedId } from '../../history/sub-operations.ts';
import type { NeverEmpty } from '../../models/fifo-queue/explain.ts';
import { countLeading } from '../count-leading.ts';
import { groupByDrain } from './drains.ts';
import type { Item } from './items.ts';

/**
 * Returns a linearization point for each dequeue that found the queue empty: the earliest moment
 * between its call and its return at which the queue can be empty. This choice puts no extra
 * constraint on the order of the items.
 *
 * @returns one moment per dequeue, or the conflict if a dequeue has no such moment
 */
export function findEmptyMoments(
  emptyDequeues: readonly Operation[],
  items: readonly Item[],
): number[] | NeverEmpty<Item> {
  const certain = items.filter(({ enqueueTo, dequeueFrom }) => enqueueTo < dequeueFrom);
  certain.sort((a, b) => a.enqueueTo - b.enqueueTo);
  /** Entry i is the item that must stay in the queue longest, among `certain[0..i]`. */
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

function countEnqueuedBefore(items: readonly Item[], moment: number): number {
  return countLeading(items.length, (index) => (items[index] as Item).enqueueTo < moment);
}
