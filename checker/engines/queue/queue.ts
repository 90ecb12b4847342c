import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import {
  explainImpossibleDequeue,
  explainLeftOver,
  explainNeverEmpty,
  explainOvertaking,
  explainReversed,
  explainTooManyLost,
} from '../../models/fifo-queue/explain.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { assignCrashedDequeues, type TooManyLost } from './crashed-dequeues.ts';
import { delayDrained, findReversed } from './drains.ts';
import { findEmptyMoments } from './empty-moments.ts';
import { findItems, type Item } from './items.ts';
import { findLeftOver, type LeftOver } from './left-over.ts';
import { orderOperations } from './order.ts';
import { findOvertaking } from './overtaking.ts';
import { pairRepeated } from './pair-repeated.ts';

/**
 * Decides first-in-first-out queues, in O(n log n). If every value is enqueued once, only three things
 * can be wrong: a dequeue of a value that was not there, a value that overtakes another (also within a drain), and
 * a dequeue that finds the queue empty while something is certainly in it. If a value is enqueued more than once,
 * its n-th enqueue and n-th dequeue must pass the same tests, but there may be no order nevertheless.
 *
 * Two things are guessed: which item a crashed dequeue took, and which enqueue of a repeated value
 * belongs to which dequeue. If that leads to no order, the history is left to the search.
 *
 * Source of the patterns: Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs",
 * CONCUR 2013. That there are no others is argued at each of them, and fuzzed against brute force.
 */
export const queueEngine: Engine = {
  name: 'fifo-queue',
  models: ['fifo-queue'],
  decide(subject: Subject): Decision | null {
    const found = findItems(subject.operations);
    if ('kind' in found) return violation(found.culprits, explainImpossibleDequeue(subject, found));
    const { emptyDequeues, crashedDequeues } = found;
    const hasRepeated = found.items.some(({ repeated }) => repeated !== null);
    const leftOver = hasRepeated ? findLeftOver(subject.operations) : null;
    if (leftOver !== null) {
      const culprits = culpritsOfLeftOver(leftOver, subject.operations);
      return violation(culprits, explainLeftOver(subject, leftOver, culprits));
    }
    const items = delayDrained(found.items);
    // If the history was cut off at some moment, a dequeue can have an output but no return. It took
    // that value and no other, which this engine does not take into account.
    if (crashedDequeues.some(({ output }) => output !== undefined)) return null;
    // A crashed dequeue may have taken any of the other items, at an unknown time.
    const certain =
      crashedDequeues.length === 0
        ? items
        : items.filter(({ dequeue, repeated }) => dequeue !== null && repeated === null);
    const result = findProblem(subject, certain, emptyDequeues);
    if ('verdict' in result) return result;
    const assigned = assignCrashedDequeues({ ...found, items });
    if ('lost' in assigned) {
      return violation(culpritsOf(assigned), explainTooManyLost(subject, assigned));
    }
    if (items.every(({ repeated }) => repeated === null)) return findOrder(assigned, emptyDequeues);
    const paired = pairRepeated(items);
    const both = paired && assignCrashedDequeues({ ...found, items: paired });
    return both === null || 'lost' in both ? null : findOrder(both, emptyDequeues);
  },
};

/** Returns null if the guesses of what belongs together lead to no order. */
function findOrder(items: readonly Item[], emptyDequeues: readonly Operation[]): Decision | null {
  const ordered = delayDrained(items);
  if (findReversed(ordered) !== null || findOvertaking(ordered) !== null) return null;
  const moments = findEmptyMoments(emptyDequeues, ordered);
  if ('cover' in moments) return null;
  return { verdict: 'valid', order: orderOperations(ordered, emptyDequeues, moments) };
}

/** Returns a violation; if there is none, the moment at which each empty dequeue found nothing. */
function findProblem(
  subject: Subject,
  items: readonly Item[],
  emptyDequeues: readonly Operation[],
): Decision | readonly number[] {
  const reversed = findReversed(items);
  if (reversed !== null) {
    const culprits = [reversed.first, reversed.second].flatMap(operationsOf);
    return violation(culprits, explainReversed(subject, reversed.first, reversed.second));
  }
  const pair = findOvertaking(items);
  if (pair !== null) {
    const culprits = [pair.first, pair.second].flatMap(operationsOf);
    return violation(culprits, explainOvertaking(subject, pair.first, pair.second));
  }
  const moments = findEmptyMoments(emptyDequeues, items);
  if (!('cover' in moments)) return moments;
  const { dequeue, cover, after } = moments;
  const involved = after === null ? cover : [after, ...cover];
  const culprits = [dequeue, ...involved.flatMap(operationsOf)];
  return violation(culprits, explainNeverEmpty(subject, moments));
}

/** The enqueues of what must be left, and the dequeues that may have taken some of it. */
function culpritsOfLeftOver(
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

function culpritsOf({ lost, crashed }: TooManyLost): Operation[] {
  const others = lost.flatMap(({ item, reason }) => [
    ...operationsOf(item),
    ...('enqueue' in reason ? operationsOf(reason) : [reason]),
  ]);
  return [...crashed, ...others];
}

/** All operations on the value if it is not known which of them belong to the item. */
function operationsOf({ enqueue, dequeue, repeated }: Item): readonly Operation[] {
  if (repeated !== null) return [...repeated.enqueues, ...repeated.dequeues];
  return dequeue === null ? [enqueue] : [enqueue, dequeue];
}

function violation(culprits: readonly Operation[], explanation: string | null): Decision {
  return {
    verdict: 'violation',
    culprits: [...new Set(culprits.map(({ id }) => id))],
    explanation,
  };
}
