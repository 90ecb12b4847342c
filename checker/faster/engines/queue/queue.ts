import { jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { recordedId } from '../../../core/history/sub-operations.ts';
import {
  explainQueue,
  type NeverEmpty,
  type QueueConflict,
} from '../../../core/models/fifo-queue/explain.ts';
import { fifoQueue } from '../../../core/models/fifo-queue/fifo-queue.ts';
import { countLeading } from '../../../count-leading.ts';
import { replay } from '../../../replay.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { delayDrained, findReversed, groupByDrain } from './drains.ts';
import { assignInfoDequeues, type TooManyLost } from './info-dequeues.ts';
import { findItems, type Item, pairRepeated } from './items.ts';
import { findLeftOver, type LeftOver } from './left-over.ts';
import { findOvertaking, sortItems } from './overtaking.ts';

/**
 * Decides FIFO queues, in O(n log n). With unique values there are only three kinds of violation
 * (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013):
 *
 * - a dequeue returns a value that was not in the queue
 * - a value is dequeued before one that was enqueued earlier
 * - a dequeue finds the queue empty while an item is certainly in it
 *
 * If dequeues are `info` or values repeat, the engine must guess which enqueue belongs to which
 * dequeue. If its guess gives no linearization, it leaves the history to the search.
 */
export const queueEngine: Engine = {
  name: 'fifo-queue',
  models: ['fifo-queue'],
  decide({ operations }: Subject): Decision | null {
    const found = findItems(operations);
    if ('kind' in found) return violation(found.culprits, found);
    const { emptyDequeues, infoDequeues } = found;
    const hasRepeated = !found.items.every(isUnique);
    const leftOver = hasRepeated ? findLeftOver(operations) : null;
    if (leftOver !== null) {
      const culprits = blameLeftOver(leftOver, operations);
      return violation(culprits, { kind: 'left over', ...leftOver, culprits });
    }
    const items = delayDrained(found.items);
    // In a prefix of a history, a dequeue that is still running counts as `info`, but has an
    // output.
    if (infoDequeues.some(({ output }) => output !== undefined)) {
      // A running drain must take its items in order, which the assignment does not know.
      if (hasRepeated || infoDequeues.some(({ partOf }) => partOf !== undefined)) return null;
      const assigned = assignInfoDequeues({ ...found, items });
      const decision = 'lost' in assigned ? null : findOrder(assigned, emptyDequeues);
      return decision?.verdict === 'valid' && replay(operations, decision.order, fifoQueue) === null
        ? decision
        : null;
    }
    // First check only the items that no info dequeue can have taken. If any dequeue is `info`,
    // these are the items with a unique value and an answered dequeue.
    const certain =
      infoDequeues.length === 0
        ? items
        : items.filter(({ dequeue, repeated }) => dequeue !== null && repeated === null);
    const result = findProblem(certain, emptyDequeues);
    if ('verdict' in result) return result;
    const assigned = assignInfoDequeues({ ...found, items });
    if ('lost' in assigned) {
      return violation(blameLost(assigned), toLostConflict(assigned));
    }
    if (items.every(isUnique)) return findOrder(assigned, emptyDequeues);
    const paired = pairRepeated(items);
    const both = paired && assignInfoDequeues({ ...found, items: paired });
    return both === null || 'lost' in both ? null : findOrder(both, emptyDequeues);
  },
};

/**
 * Returns `valid` with a linearization, or null if `items` allow none. Null does not prove a
 * violation, because the engine may have paired an enqueue with the wrong dequeue.
 */
function findOrder(items: readonly Item[], emptyDequeues: readonly Operation[]): Decision | null {
  const ordered = delayDrained(items);
  if (findReversed(ordered) !== null || findOvertaking(ordered) !== null) return null;
  const moments = findEmptyMoments(emptyDequeues, ordered);
  if ('cover' in moments) return null;
  return { verdict: 'valid', order: orderOperations(ordered, emptyDequeues, moments) };
}

/**
 * Returns a violation if it finds one. Otherwise it returns, for each dequeue that found the queue
 * empty, a time at which that dequeue can take effect.
 */
function findProblem(
  items: readonly Item[],
  emptyDequeues: readonly Operation[],
): Decision | readonly number[] {
  const reversed = findReversed(items);
  if (reversed !== null) {
    const culprits = [reversed.first, reversed.second].flatMap(listOperations);
    return violation(culprits, { kind: 'reversed in drain', ...reversed });
  }
  const pair = findOvertaking(items);
  if (pair !== null) {
    const both = [pair.first, pair.second];
    return violation(
      both.flatMap(listOperations),
      both.every(isUnique) ? { kind: 'overtaken', ...pair } : null,
    );
  }
  const moments = findEmptyMoments(emptyDequeues, items);
  if (!('cover' in moments)) return moments;
  const { dequeue, cover, after } = moments;
  const involved = after === null ? cover : [after, ...cover];
  const culprits = [dequeue, ...involved.flatMap(listOperations)];
  return violation(culprits, cover.every(isUnique) ? moments : null);
}

/**
 * Returns the operations that prove that `dequeue` wrongly found the queue empty, while some of
 * `values` were still in it. These are `dequeue` itself, the enqueues of `values`, and every
 * dequeue that may have taken one of `values`.
 */
function blameLeftOver(
  { dequeue, values }: LeftOver,
  operations: readonly Operation[],
): Operation[] {
  const left = new Set(values.map(jsonKey));
  const others = operations.filter((operation) => {
    if (operation.f === 'enqueue') return left.has(jsonKey(operation.input ?? null));
    const isInfo = operation.output === undefined && operation.callAt <= dequeue.returnAt;
    return isInfo || left.has(jsonKey(operation.output ?? null));
  });
  return [dequeue, ...others];
}

function blameLost({ lost, infos }: TooManyLost): Operation[] {
  const others = lost.flatMap(({ item, reason }) => [
    ...listOperations(item),
    ...('enqueue' in reason ? listOperations(reason) : [reason]),
  ]);
  return [...infos, ...others];
}

/**
 * Returns the item's enqueue and dequeue. If the item's value was enqueued more than once, it
 * returns all operations on that value.
 */
function listOperations({ enqueue, dequeue, repeated }: Item): readonly Operation[] {
  if (repeated !== null) return [...repeated.enqueues, ...repeated.dequeues];
  return dequeue === null ? [enqueue] : [enqueue, dequeue];
}

function isUnique({ repeated }: Item): boolean {
  return repeated === null;
}

/**
 * Converts a `TooManyLost` violation to the form that `explainQueue` puts into words. Returns null
 * if the violation involves a value that was enqueued more than once.
 */
function toLostConflict({ lost, infos }: TooManyLost): QueueConflict | null {
  const reason = lost.at(-1)?.reason;
  if (reason === undefined || !lost.every(({ item }) => isUnique(item))) return null;
  if ('enqueue' in reason && !isUnique(reason)) return null;
  const dequeue = 'enqueue' in reason ? reason.dequeue : reason;
  if (dequeue === null) return null;
  return { kind: 'lost', enqueues: lost.map(({ item }) => item.enqueue), dequeue, infos };
}

function violation(culprits: readonly Operation[], conflict: QueueConflict | null): Decision {
  return {
    verdict: 'violation',
    culprits: [...new Set(culprits.map(({ id }) => id))],
    explanation: conflict === null ? null : (history) => explainQueue(history, conflict),
  };
}

/**
 * Returns a linearization point for each dequeue that found the queue empty: the earliest moment
 * between its call and its return at which the queue can be empty. This choice puts no extra
 * constraint on the order of the items.
 *
 * @returns one moment per dequeue, or the conflict if a dequeue has no such moment
 */
function findEmptyMoments(
  emptyDequeues: readonly Operation[],
  items: readonly Item[],
): number[] | NeverEmpty<Item> {
  const certain = items.filter(({ enqueueTo, dequeueFrom }) => enqueueTo < dequeueFrom);
  certain.sort((a, b) => a.enqueueTo - b.enqueueTo);
  /** Entry i is the item that must stay in the queue longest, among `certain[0..i]`. */
  const longest: Item[] = [];
  for (const item of certain) {
    const before = longest.at(-1);
    longest.push(before !== undefined && before.dequeueFrom >= item.dequeueFrom ? before : item);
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
      const item = longest[countEnqueuedBefore(certain, moment) - 1];
      if (item === undefined || item.dequeueFrom <= moment) break;
      cover.push(item);
      moment = item.dequeueFrom;
      if (moment > dequeue.returnAt) return { kind: 'never empty', dequeue, cover, after };
    }
    moments.push(moment);
  }
  return moments;
}

/** Counts the items certainly enqueued before `moment`. They must be sorted by `enqueueTo`. */
function countEnqueuedBefore(items: readonly Item[], moment: number): number {
  return countLeading(items.length, (index) => (items[index] as Item).enqueueTo < moment);
}

/**
 * Builds the linearization of a queue history that has no FIFO violation. It splits the history at
 * the moments when a dequeue finds the queue empty. Between two of those moments, items are
 * enqueued and dequeued as early as possible.
 *
 * @param items no two items may share an enqueue or a dequeue
 * @param moments for each of `emptyDequeues`, the time at which it finds the queue empty
 */
function orderOperations(
  items: readonly Item[],
  emptyDequeues: readonly Operation[],
  moments: readonly number[],
): number[] {
  const ends = [...new Set(moments)].sort((a, b) => a - b);
  const phases: Phase[] = [...ends, Number.POSITIVE_INFINITY].map(() => ({
    items: [],
    emptyDequeues: [],
  }));
  for (const item of items) phases[findFirstNotBefore(ends, item.dequeueFrom)]?.items.push(item);
  for (const [i, dequeue] of emptyDequeues.entries()) {
    phases[findFirstNotBefore(ends, moments[i] ?? 0)]?.emptyDequeues.push(dequeue);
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

/** Appends each item's enqueue and dequeue to the order. At equal times, enqueues come first. */
function addItems(order: number[], items: readonly Item[], start = Number.NEGATIVE_INFINITY): void {
  const sorted = sortItems(items);
  const enqueueAt = new Float64Array(sorted.length);
  const dequeueAt = new Float64Array(sorted.length);
  let lastEnqueue = start;
  let lastDequeue = start;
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

/** Returns the index of the first entry of the sorted `moments` that is at least `moment`. */
function findFirstNotBefore(moments: readonly number[], moment: number): number {
  return countLeading(moments.length, (index) => (moments[index] as number) < moment);
}
