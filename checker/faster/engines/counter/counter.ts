import type { Operation } from '../../../core/history/operation.ts';
import { getAmount, isAdd, showsSum, startAtZero } from '../../../core/models/counter/facts.ts';
import { findOutOfRange, findSuspects } from '../../../core/models/counter/possible-sums.ts';
import { findHardShortage } from '../../../core/models/counter/shortage.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { type AddsAndReads, findIndivisible, separateReads } from './adds-and-reads.ts';
import { orderByAnswers } from './answered-sums.ts';
import { assignAdds, type WrongCount } from './assign-adds.ts';
import { orderAmounts } from './order-amounts.ts';
import { buildWindows, type IncrementWindows } from './windows.ts';

/**
 * Decides counters whose adds all have the same amount, in O(n log n). Suppose that each add adds
 * 1. A read of 2 shows that the 2nd increment came before its return, and the 3rd after its call.
 * So the reads give each increment a time window. The engine matches each increment with an add of
 * its own that was running during that window.
 *
 * If the amounts differ, the engine decides only some histories. A heuristic finds a linearization
 * for most valid ones. A violation is found only if a read is outside the range of possible sums,
 * is not a multiple of the GCD of the amounts, or if the reads change more often than the adds
 * allow.
 *
 * Adds that answer with the sum are first turned into reads: see `answered-sums.ts`.
 */
export const counterEngine: Engine = {
  name: 'counter',
  models: ['counter'],
  decide(subject: Subject, initialValue, hasTime = () => true): Decision | null {
    const operations = startAtZero(subject.operations, initialValue);
    // Beyond 2^53, the sums of this engine would be rounded.
    const total = operations.reduce((sum, operation) => sum + Math.abs(getAmount(operation)), 0);
    if (!Number.isSafeInteger(total)) return null;
    const hasSums = operations.some((operation) => isAdd(operation.f) && showsSum(operation));
    const decision = hasSums
      ? decideAnsweredSums(operations, hasTime)
      : decidePlainAdds(operations, hasTime);
    if (decision !== null) return decision;
    const shortage = findHardShortage(operations);
    return shortage && blame(shortage.reads, operations);
  },
};

function decideAnsweredSums(
  operations: readonly Operation[],
  hasTime: () => boolean,
): Decision | null {
  const order = orderByAnswers(operations, (plain) => decidePlainAdds(plain, hasTime));
  if (order !== null) return { verdict: 'valid', order };
  const wrong = findSuspects(operations);
  return wrong.length === 0 ? null : blame(wrong, operations);
}

/** The violation of these answers, with every add that they may have seen. */
function blame(wrong: readonly Operation[], operations: readonly Operation[]): Decision {
  const own = new Set(wrong);
  const others = operations.filter((operation) => isAdd(operation.f) && !own.has(operation));
  return violation(withPossibleAdds(wrong, others));
}

function decidePlainAdds(all: readonly Operation[], hasTime: () => boolean): Decision | null {
  const operations = separateReads(all);
  if (operations === null) return decideDifferentAmounts(all, hasTime);
  if ('impossible' in operations) return violation([operations.impossible]);
  const { reads, counts, adds } = operations;
  const maxCount = counts.at(-1) ?? 0;
  const last = reads.at(-1);
  if (last !== undefined && maxCount > adds.length) {
    // A read saw more adds than the history has. Report this before calling `buildWindows`, which
    // would allocate `maxCount` entries, and that number can be as large as 2^53.
    return violation(withPossibleAdds([last], adds));
  }
  const windows = buildWindows(operations, maxCount);
  const assigned = findEmptyWindow(windows) ?? assignAdds(adds, windows);
  if ('kind' in assigned) {
    return violation(withPossibleAdds(findBoundingReads(operations, windows, assigned), adds));
  }
  return { verdict: 'valid', order: buildOrder(operations, windows, assigned) };
}

function decideDifferentAmounts(
  operations: readonly Operation[],
  hasTime: () => boolean,
): Decision | null {
  const indivisible = findIndivisible(operations);
  if (indivisible !== null) return violation([indivisible]);
  const order = orderAmounts(operations, hasTime);
  return order === null ? refuteRead(operations) : { verdict: 'valid', order };
}

/** Returns a violation for the first read whose result is too high or too low, or else null. */
function refuteRead(operations: readonly Operation[]): Decision | null {
  const [read] = findOutOfRange(operations);
  if (read === undefined) return null;
  return violation(
    operations.filter(
      (operation) =>
        operation === read || (isAdd(operation.f) && operation.callAt <= read.returnAt),
    ),
  );
}

/**
 * Detects a counter that went backward, or returns null. With adds of 1: a read of 3 returns, and a
 * later read returns 2. The 3rd increment would have to come before the first read and after the
 * second, so its time window is empty.
 */
function findEmptyWindow({ from, to }: IncrementWindows): WrongCount | null {
  const n = from.findIndex((moment, index) => moment > (to[index] ?? 0));
  return n < 0 ? null : { kind: 'too many', first: n + 1, last: n - 1 };
}

/**
 * Returns the reads that prove that the counter had the wrong value:
 *
 * - 'too few': the read that saw more adds than were possible.
 * - 'too many': the read that missed an add. An earlier read may be included to show how high the
 *   counter already was.
 */
function findBoundingReads(
  { reads }: AddsAndReads,
  windows: IncrementWindows,
  { kind, first, last }: WrongCount,
): Operation[] {
  const indexes =
    kind === 'too few'
      ? [windows.toRead[last]]
      : [windows.toRead[first - 1], windows.fromRead[last + 1]];
  return indexes.flatMap((index) => reads[index ?? -1] ?? []);
}

/**
 * Returns the reads, plus every add that any of the reads may have seen. Without those adds, a
 * correct read could look like a violation.
 */
function withPossibleAdds(reads: readonly Operation[], adds: readonly Operation[]): Operation[] {
  const end = reads.reduce((last, { returnAt }) => Math.max(last, returnAt), 0);
  return [...reads, ...adds.filter(({ callAt }) => callAt <= end)];
}

function violation(culprits: readonly Operation[]): Decision {
  return { verdict: 'violation', culprits: culprits.map(({ id }) => id), explanation: null };
}

/**
 * Builds the linearization: the reads that saw no add, the first add, the reads that saw one add,
 * the second add, and so on. Each add takes effect as early as its call and the reads allow.
 */
function buildOrder(
  { adds, reads, counts }: AddsAndReads,
  { from }: IncrementWindows,
  assigned: readonly number[],
): number[] {
  const points = assigned.map((add, index) => ({
    add: adds[add],
    at: Math.max(adds[add]?.callAt ?? 0, from[Math.min(index + 1, from.length - 1)] ?? 0),
  }));
  points.sort((a, b) => a.at - b.at);
  const order: number[] = [];
  let next = 0;
  for (let n = 0; n <= points.length; n++) {
    const add = points[n - 1]?.add;
    if (add !== undefined) order.push(add.id);
    for (; counts[next] === n; next++) order.push(reads[next]?.id ?? 0);
  }
  return order;
}
