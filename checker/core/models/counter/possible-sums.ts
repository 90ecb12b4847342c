import type { Operation } from '../../history/operation.ts';
import { getAmount, getSumAfter, getSumBefore, isAdd, showsSum } from './facts.ts';
import { findClash } from './moves.ts';

export type SumRange = readonly [min: number, max: number];

/**
 * Computes the range of values that each read can return, for a counter that starts at 0. An add is
 * certainly included if it returned before the read was called. It is possibly included if it
 * overlaps the read. So a read's range is:
 *
 * - minimum: all certain adds, plus the possible adds that are negative
 * - maximum: all certain adds, plus the possible adds that are positive
 *
 * An add that shows the sum counts as a read of the sum before it.
 *
 * @param operations in call order, without failed operations
 * @returns the range of each read, by its id
 */
export function computeSumRanges(operations: readonly Operation[]): ReadonlyMap<number, SumRange> {
  const returned = operations.filter(({ returnAt }) => Number.isFinite(returnAt));
  returned.sort((a, b) => a.returnAt - b.returnAt);
  const called = new Sums();
  const finished = new Sums();
  const atCall = new Map<number, SumRange>();
  const ranges = new Map<number, SumRange>();
  let next = 0;
  for (const operation of returned) {
    for (; (operations[next]?.callAt ?? Number.POSITIVE_INFINITY) <= operation.returnAt; next++) {
      const current = operations[next] as Operation;
      if (isAdd(current.f)) called.add(current);
      if (showsSum(current)) atCall.set(current.id, [finished.positive, finished.negative]);
    }
    if (isAdd(operation.f)) finished.add(operation);
    const [positive, negative] = atCall.get(operation.id) ?? [0, 0];
    if (showsSum(operation)) {
      const own = getAmount(operation);
      const min = positive + called.negative - Math.min(own, 0);
      ranges.set(operation.id, [min, negative + called.positive - Math.max(own, 0)]);
    }
  }
  return ranges;
}

/** The totals of some adds, separately for positive and negative amounts. */
class Sums {
  positive = 0;
  negative = 0;

  add({ input }: Operation): void {
    const amount = Number(input);
    if (amount > 0) this.positive += amount;
    else this.negative += amount;
  }
}

/** True if the read returned a value outside this range of sums. */
function isImpossible(read: Operation, range: SumRange | undefined): boolean {
  return range !== undefined && (getSumBefore(read) < range[0] || getSumBefore(read) > range[1]);
}

/** The first answer whose sum is too high or too low, if there is one. */
export function findOutOfRange(operations: readonly Operation[]): Operation[] {
  const ranges = computeSumRanges(operations);
  const wrong = operations.filter((operation) => isImpossible(operation, ranges.get(operation.id)));
  return wrong.sort((a, b) => a.returnAt - b.returnAt).slice(0, 1);
}

/** Finds one or two answers that look impossible, in a history whose adds show the sum. */
export function findSuspects(operations: readonly Operation[]): Operation[] {
  return findClash(operations) ?? findOutOfRange(operations);
}

/** The greatest common divisor of the amounts of all adds; 0 if they add nothing. */
export function findCommonDivisor(operations: readonly Operation[]): number {
  let divisor = 0;
  for (const { f, input } of operations) {
    if (isAdd(f)) divisor = greatestCommonDivisor(divisor, Math.abs(Number(input)));
    if (divisor === 1) break;
  }
  return divisor;
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

/**
 * Finds the first of up to two reads that the adds cannot explain, alone or after the other. It
 * shares no code with the engine, whose violations it confirms. An add that shows the sum counts as
 * a read. Such adds cannot be left out of the culprits, so only the suspects among them are tested.
 */
export function findImpossibleRead(operations: readonly Operation[]): Operation | null {
  const answers = operations.filter(
    (operation) => showsSum(operation) && operation.outcome !== 'info',
  );
  const hasMany = answers.length > 2 && answers.some(({ f }) => isAdd(f));
  const reads = (hasMany ? findSuspects(operations) : answers).sort(
    (a, b) => a.returnAt - b.returnAt,
  );
  const [first, second] = reads;
  if (first === undefined || reads.length > 2) return null;
  const canFollow = (earlier: Operation | null, read: Operation) => {
    const callAt = earlier?.callAt ?? -Infinity;
    const returnAt = earlier?.returnAt ?? -Infinity;
    let min = 0;
    let max = 0;
    for (const add of operations) {
      if (add === earlier || add === read) continue;
      if (!isAdd(add.f) || add.returnAt < callAt || add.callAt > read.returnAt) continue;
      const isCertain = add.callAt > returnAt && add.returnAt < read.callAt;
      min += isCertain ? Number(add.input) : Math.min(0, Number(add.input));
      max += isCertain ? Number(add.input) : Math.max(0, Number(add.input));
    }
    const added = getSumBefore(read) - (earlier === null ? 0 : getSumAfter(earlier));
    return read.returnAt >= callAt && min <= added && added <= max;
  };
  const alone = reads.find((read) => !canFollow(null, read));
  if (alone !== undefined || second === undefined) return alone ?? null;
  return canFollow(first, second) || canFollow(second, first) ? null : second;
}
