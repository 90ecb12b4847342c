import { countLeading } from '../../../count-leading.ts';
import { MISMATCH, NONE } from './columns.ts';
import type { Register } from './register.ts';

/**
 * Inserts each failed cas into a linearization of the other operations. The cas goes to the first
 * position where real time allows it and the register does not hold the value that it expected.
 *
 * @returns null if a cas fits nowhere, or expected a value that has several writers. This does not
 *   prove a violation, because a different linearization may still work.
 */
export function insertMismatches(register: Register, order: Int32Array): Int32Array | null {
  const { columns, writers } = register;
  const mismatches: number[] = [];
  const { answers } = columns;
  for (let at = answers.indexOf(MISMATCH); at >= 0; at = answers.indexOf(MISMATCH, at + 1)) {
    mismatches.push(at);
  }
  if (mismatches.length === 0) return order;
  const hasOneWriter = (at: number) => writers.isRepeated[columns.valueRead[at] as number] === 0;
  if (!mismatches.every(hasOneWriter)) return null;
  const gaps = findGaps(register, order, mismatches);
  return gaps && merge(order, mismatches, gaps);
}

/**
 * Returns, for each failed cas, the index in `order` at which to insert it (its "gap"). Returns
 * null if some cas fits nowhere.
 */
function findGaps(
  { columns, writers }: Register,
  order: Int32Array,
  mismatches: readonly number[],
): Int32Array | null {
  const limits = new GapLimits(columns.calledAtReturn, order);
  const held = listVersionsByGap(writers.versionWritten, order);
  const nextChange = findNextChanges(held);
  const gaps = new Int32Array(mismatches.length);
  const byReturn = Array.from(mismatches.keys()).sort(
    (a, b) => getCalledAtReturn(columns, mismatches, a) - getCalledAtReturn(columns, mismatches, b),
  );
  let returned = 0;
  /**
   * The lowest index in `order` at which the current cas may be inserted, so that it follows every
   * failed cas that returned before it was called.
   */
  let lowest = 0;
  for (const [mismatch, at] of mismatches.entries()) {
    for (; returned < byReturn.length; returned++) {
      const earlier = byReturn[returned] as number;
      if (getCalledAtReturn(columns, mismatches, earlier) > at) break;
      lowest = Math.max(lowest, gaps[earlier] as number);
    }
    let gap = Math.max(lowest, limits.first(at));
    if (held[gap] === columns.valueRead[at]) gap = nextChange[gap] as number;
    if (gap > limits.last(at)) return null;
    gaps[mismatch] = gap;
  }
  return gaps;
}

function getCalledAtReturn(
  { calledAtReturn }: Register['columns'],
  mismatches: readonly number[],
  mismatch: number,
): number {
  return calledAtReturn[mismatches[mismatch] as number] as number;
}

/**
 * Returns what the register holds at each point of `order`. Entry n identifies the last write among
 * the first n operations, by its number in `versionWritten`. 0 is the initial value.
 */
function listVersionsByGap(versionWritten: Int32Array, order: Int32Array): Int32Array {
  const held = new Int32Array(order.length + 1);
  order.forEach((at, index) => {
    const version = versionWritten[at] as number;
    held[index + 1] = version === NONE ? (held[index] as number) : version;
  });
  return held;
}

/**
 * Returns, for each index of `held`, the next index with a different entry, or else `held.length`.
 * For example, `[5, 5, 7]` gives `[2, 2, 3]`.
 */
function findNextChanges(held: Int32Array): Int32Array {
  const next = new Int32Array(held.length).fill(held.length);
  for (let gap = held.length - 2; gap >= 0; gap--) {
    next[gap] = held[gap] === held[gap + 1] ? (next[gap + 1] as number) : gap + 1;
  }
  return next;
}

/** Tells where an operation can be inserted into a linearization without violating real time. */
class GapLimits {
  readonly #calledAtReturn: Int32Array;
  /**
   * Entry n is the time of the earliest return in `order.slice(n)`. Time is counted in calls: 5
   * means that five operations had been called.
   */
  readonly #returnAfter: Int32Array;
  /** Entry n is the index of the operation that was called last among `order.slice(0, n)`. */
  readonly #callBefore: Int32Array;

  constructor(calledAtReturn: Int32Array, order: Int32Array) {
    const length = order.length;
    this.#calledAtReturn = calledAtReturn;
    this.#returnAfter = new Int32Array(length + 1).fill(calledAtReturn.length + 1);
    this.#callBefore = new Int32Array(length + 1).fill(NONE);
    for (let gap = length - 1; gap >= 0; gap--) {
      const returned = calledAtReturn[order[gap] as number] as number;
      this.#returnAfter[gap] = Math.min(returned, this.#returnAfter[gap + 1] as number);
    }
    for (let gap = 1; gap <= length; gap++) {
      this.#callBefore[gap] = Math.max(
        order[gap - 1] as number,
        this.#callBefore[gap - 1] as number,
      );
    }
  }

  /**
   * Returns the earliest position in the linearization at which the operation can be inserted:
   * after all operations that returned before it was called.
   */
  first(at: number): number {
    return countLeading(
      this.#returnAfter.length,
      (gap) => (this.#returnAfter[gap] as number) <= at,
    );
  }

  /**
   * Returns the latest position in the linearization at which the operation can be inserted: before
   * all operations that were called after it returned.
   */
  last(at: number): number {
    const returned = this.#calledAtReturn[at] as number;
    const isInTime = (gap: number) => (this.#callBefore[gap] as number) < returned;
    return countLeading(this.#callBefore.length, isInTime) - 1;
  }
}

/**
 * Inserts each failed cas into `order`: `mismatches[i]` goes right before `order[gaps[i]]`. If
 * several go to the same place, they stay in call order.
 */
function merge(order: Int32Array, mismatches: readonly number[], gaps: Int32Array): Int32Array {
  const result = new Int32Array(order.length + mismatches.length);
  const byGap = Array.from(gaps.keys()).sort(
    (a, b) => (gaps[a] as number) - (gaps[b] as number) || a - b,
  );
  let count = 0;
  let next = 0;
  for (let gap = 0; gap <= order.length; gap++) {
    while (next < byGap.length && gaps[byGap[next] as number] === gap) {
      result[count++] = mismatches[byGap[next] as number] as number;
      next += 1;
    }
    if (gap < order.length) result[count++] = order[gap] as number;
  }
  return result;
}
