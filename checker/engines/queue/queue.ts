import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { explainQueue, type QueueConflict } from '../../models/fifo-queue/explain.ts';
import { fifoQueue } from '../../models/fifo-queue/fifo-queue.ts';
import { replay } from '../../replay.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { assignCrashedDequeues, type TooManyLost } from './crashed-dequeues.ts';
import { delayDrained, findReversed } from './drains.ts';
import { findEmptyMoments } from './empty-moments.ts';
import { findItems, type Item, pairRepeated } from './items.ts';
import { findLeftOver, type LeftOver } from './left-over.ts';
import { orderOperations } from './order.ts';
import { findOvertaking } from './overtaking.ts';

/**
 * Decides FIFO queues, in O(n log n). With unique values there are only three kinds of violation
 * (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013):
 *
 * - a dequeue returns a value that was not in the queue
 * - a value is dequeued before one that was enqueued earlier
 * - a dequeue finds the queue empty while an item is certainly in it
 *
 * If dequeues crashed or values repeat, the engine must guess which enqueue belongs to which
 * dequeue. If its guess gives no linearization, it leaves the history to the search.
 */
export const queueEngine: Engine = {
  name: 'fifo-queue',
  models: ['fifo-queue'],
  decide({ operations }: Subject): Decision | null {
    const found = findItems(operations);
    if ('kind' in found) return violation(found.culprits, found);
    const { emptyDequeues, crashedDequeues } = found;
    const hasRepeated = !found.items.every(isUnique);
    const leftOver = hasRepeated ? findLeftOver(operations) : null;
    if (leftOver !== null) {
      const culprits = blameLeftOver(leftOver, operations);
      return violation(culprits, { kind: 'left over', ...leftOver, culprits });
    }
    const items = delayDrained(found.items);
    // In a prefix of a history, a dequeue that is still running counts as crashed, but has an output.
    if (crashedDequeues.some(({ output }) => output !== undefined)) {
      // A running drain must take its items in order, which the assignment does not know.
      if (hasRepeated || crashedDequeues.some(({ partOf }) => partOf !== undefined)) return null;
      const assigned = assignCrashedDequeues({ ...found, items });
      const decision = 'lost' in assigned ? null : findOrder(assigned, emptyDequeues);
      return decision?.verdict === 'valid' && replay(operations, decision.order, fifoQueue) === null
        ? decision
        : null;
    }
    // First check only the items that no crashed dequeue can have taken. If any dequeue crashed,
    // these are the items with a unique value and an answered dequeue.
    const certain =
      crashedDequeues.length === 0
        ? items
        : items.filter(({ dequeue, repeated }) => dequeue !== null && repeated === null);
    const result = findProblem(certain, emptyDequeues);
    if ('verdict' in result) return result;
    const assigned = assignCrashedDequeues({ ...found, items });
    if ('lost' in assigned) {
      return violation(blameLost(assigned), toLostConflict(assigned));
    }
    if (items.every(isUnique)) return findOrder(assigned, emptyDequeues);
    const paired = pairRepeated(items);
    const both = paired && assignCrashedDequeues({ ...found, items: paired });
    return both === null || 'lost' in both ? null : findOrder(both, emptyDequeues);
  },
};

/**
 * Null does not prove a violation, because the engine may have paired an enqueue with the wrong
 * dequeue.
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

function blameLeftOver(
  { dequeue, values }: LeftOver,
  operations: readonly Operation[],
): Operation[] {
  const left = new Set(values.map(jsonKey));
  const others = operations.filter((one) => {
    if (one.f === 'enqueue') return left.has(jsonKey(one.input ?? null));
    const isCrashed = one.output === undefined && one.callAt <= dequeue.returnAt;
    return isCrashed || left.has(jsonKey(one.output ?? null));
  });
  return [dequeue, ...others];
}

function blameLost({ lost, crashed }: TooManyLost): Operation[] {
  const others = lost.flatMap(({ item, reason }) => [
    ...listOperations(item),
    ...('enqueue' in reason ? listOperations(reason) : [reason]),
  ]);
  return [...crashed, ...others];
}

function listOperations({ enqueue, dequeue, repeated }: Item): readonly Operation[] {
  if (repeated !== null) return [...repeated.enqueues, ...repeated.dequeues];
  return dequeue === null ? [enqueue] : [enqueue, dequeue];
}

function isUnique({ repeated }: Item): boolean {
  return repeated === null;
}

function toLostConflict({ lost, crashed }: TooManyLost): QueueConflict | null {
  const reason = lost.at(-1)?.reason;
  if (reason === undefined || !lost.every(({ item }) => isUnique(item))) return null;
  if ('enqueue' in reason && !isUnique(reason)) return null;
  const dequeue = 'enqueue' in reason ? reason.dequeue : reason;
  if (dequeue === null) return null;
  return { kind: 'lost', enqueues: lost.map(({ item }) => item.enqueue), dequeue, crashed };
}

function violation(culprits: readonly Operation[], conflict: QueueConflict | null): Decision {
  return {
    verdict: 'violation',
    culprits: [...new Set(culprits.map(({ id }) => id))],
    explanation: conflict === null ? null : (history) => explainQueue(history, conflict),
  };
}
