import type { Operation } from '../../../core/history/operation.ts';
import type { AddsAndReads } from './adds-and-reads.ts';

/**
 * The time windows in which the counter's 1st, 2nd, 3rd increment and so on can take effect. For
 * example, the 3rd increment must come after the call of every read that saw at most 2 adds. It
 * must come before the return of every read that saw 3 or more. These times are `from[3]` and
 * `to[3]`.
 *
 * All arrays are indexed by the increment's number. The last entry is for the increments that no
 * read saw. For example, if the reads saw at most 5 adds, the entries are 1 to 6.
 */
export interface IncrementWindows {
  readonly from: Float64Array;
  readonly to: Float64Array;
  /** For each increment, the index of the read whose call time is in `from`; -1 if none. */
  readonly fromRead: Int32Array;
  /** For each increment, the index of the read whose return time is in `to`; -1 if none. */
  readonly toRead: Int32Array;
}

/**
 * Computes, for each increment of the counter, the time window in which it can take effect.
 *
 * @param maxCount the largest number of adds that a read saw
 */
export function buildWindows({ reads, counts }: AddsAndReads, maxCount: number): IncrementWindows {
  const windows: IncrementWindows = {
    from: new Float64Array(maxCount + 2).fill(Number.NEGATIVE_INFINITY),
    to: new Float64Array(maxCount + 2).fill(Number.POSITIVE_INFINITY),
    fromRead: new Int32Array(maxCount + 2).fill(-1),
    toRead: new Int32Array(maxCount + 2).fill(-1),
  };
  fillFrom(windows, reads, counts);
  fillTo(windows, reads, counts);
  return windows;
}

function fillFrom(
  windows: IncrementWindows,
  reads: readonly Operation[],
  counts: readonly number[],
): void {
  const { fromRead, from } = windows;
  let next = 0;
  let lastCalled = -1;
  let at = Number.NEGATIVE_INFINITY;
  for (let n = 1; n < from.length; n++) {
    for (; (counts[next] ?? n) < n; next++) {
      const callAt = reads[next]?.callAt ?? 0;
      if (callAt > at) {
        lastCalled = next;
        at = callAt;
      }
    }
    fromRead[n] = lastCalled;
    from[n] = at;
  }
}

function fillTo(
  windows: IncrementWindows,
  reads: readonly Operation[],
  counts: readonly number[],
): void {
  const { toRead, to } = windows;
  let next = reads.length - 1;
  let firstReturned = -1;
  let at = Number.POSITIVE_INFINITY;
  for (let n = to.length - 1; n >= 1; n--) {
    for (; (counts[next] ?? -1) >= n; next--) {
      const returnAt = reads[next]?.returnAt ?? 0;
      if (returnAt < at) {
        firstReturned = next;
        at = returnAt;
      }
    }
    toRead[n] = firstReturned;
    to[n] = at;
  }
}
