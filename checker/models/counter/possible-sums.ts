import type { Operation } from '../../history/operation.ts';

export type SumRange = readonly [min: number, max: number];

/**
 * Computes the range of values that each read can return, for a counter that starts at 0. An add is
 * certainly included if it returned before the read was called. It is possibly included if it
 * overlaps the read. So a read's range is:
 *
 * - minimum: all certain adds, plus the possible adds that are negative
 * - maximum: all certain adds, plus the possible adds that are positive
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
      const one = operations[next] as Operation;
      if (one.f === 'add') called.add(one);
      else atCall.set(one.id, [finished.positive, finished.negative]);
    }
    if (operation.f === 'add') finished.add(operation);
    const [positive, negative] = atCall.get(operation.id) ?? [0, 0];
    if (operation.f === 'read') {
      ranges.set(operation.id, [positive + called.negative, negative + called.positive]);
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
export function isImpossible({ output }: Operation, range: SumRange | undefined): boolean {
  return range !== undefined && (Number(output) < range[0] || Number(output) > range[1]);
}

/** The greatest common divisor of the amounts of all adds; 0 if they add nothing. */
export function findCommonDivisor(operations: readonly Operation[]): number {
  let divisor = 0;
  for (const { f, input } of operations) {
    if (f === 'add') divisor = greatestCommonDivisor(divisor, Math.abs(Number(input)));
    if (divisor === 1) break;
  }
  return divisor;
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

/**
 * Finds the first of up to two reads that the adds cannot explain, alone or after the other. It shares
 * no code with the engine, whose violations it confirms.
 */
export function findImpossibleRead(operations: readonly Operation[]): Operation | null {
  const reads = operations.filter(({ f }) => f === 'read').sort((a, b) => a.returnAt - b.returnAt);
  const [first, second] = reads;
  if (first === undefined || reads.length > 2) return null;
  const canFollow = (earlier: Operation | null, read: Operation) => {
    const callAt = earlier?.callAt ?? -Infinity;
    const returnAt = earlier?.returnAt ?? -Infinity;
    let min = 0;
    let max = 0;
    for (const add of operations) {
      if (add.f !== 'add' || add.returnAt < callAt || add.callAt > read.returnAt) continue;
      const isCertain = add.callAt > returnAt && add.returnAt < read.callAt;
      min += isCertain ? Number(add.input) : Math.min(0, Number(add.input));
      max += isCertain ? Number(add.input) : Math.max(0, Number(add.input));
    }
    const added = Number(read.output) - Number(earlier?.output ?? 0);
    return read.returnAt >= callAt && min <= added && added <= max;
  };
  const alone = reads.find((read) => !canFollow(null, read));
  if (alone !== undefined || second === undefined) return alone ?? null;
  return canFollow(first, second) || canFollow(second, first) ? null : second;
}
