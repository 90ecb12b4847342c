import type { Operation } from '../../history/operation.ts';
import type { AddsAndReads } from './adds-and-reads.ts';

/**
 * Window n is the time span in which the counter's n-th add can take effect. It opens at the last
 * call of a read that saw fewer than n adds, and closes at the first return of a read that saw n or
 * more. All arrays are indexed by n, which runs from 1 to the largest number of adds that a read
 * saw, plus 1.
 */
export interface Windows {
  readonly from: Float64Array;
  readonly to: Float64Array;
  /** The index in `reads` of the read that determines `from`; -1 if there is none. */
  readonly fromRead: Int32Array;
  /** The index in `reads` of the read that determines `to`; -1 if there is none. */
  readonly toRead: Int32Array;
}

/** @param maxCount the largest number of adds that a read saw */
export function buildWindows({ reads, counts }: AddsAndReads, maxCount: number): Windows {
  const windows: Windows = {
    from: new Float64Array(maxCount + 2).fill(Number.NEGATIVE_INFINITY),
    to: new Float64Array(maxCount + 2).fill(Number.POSITIVE_INFINITY),
    fromRead: new Int32Array(maxCount + 2).fill(-1),
    toRead: new Int32Array(maxCount + 2).fill(-1),
  };
  fillFrom(windows, reads, counts);
  fillTo(windows, reads, counts);
  return windows;
}

function fillFrom(windows: Windows, reads: readonly Operation[], counts: readonly number[]): void {
  const { fromRead, from } = windows;
  let next = 0;
  let [lastCalled, at] = [-1, Number.NEGATIVE_INFINITY];
  for (let n = 1; n < from.length; n++) {
    for (; (counts[next] ?? n) < n; next++) {
      const callAt = reads[next]?.callAt ?? 0;
      if (callAt > at) [lastCalled, at] = [next, callAt];
    }
    fromRead[n] = lastCalled;
    from[n] = at;
  }
}

function fillTo(windows: Windows, reads: readonly Operation[], counts: readonly number[]): void {
  const { toRead, to } = windows;
  let next = reads.length - 1;
  let [firstReturned, at] = [-1, Number.POSITIVE_INFINITY];
  for (let n = to.length - 1; n >= 1; n--) {
    for (; (counts[next] ?? -1) >= n; next--) {
      const returnAt = reads[next]?.returnAt ?? 0;
      if (returnAt < at) [firstReturned, at] = [next, returnAt];
    }
    toRead[n] = firstReturned;
    to[n] = at;
  }
}
