// These helpers replace `filter` and `sort` of typed arrays, which are slow and use much more
// memory.

/** Returns the row numbers from 0 to `count - 1` for which `matches` is true. */
export function findRows(count: number, matches: (row: number) => boolean): Int32Array {
  const rows = new Int32Array(count);
  let length = 0;
  for (let row = 0; row < count; row++) if (matches(row)) rows[length++] = row;
  return rows.subarray(0, length);
}

export function select(rows: Int32Array, matches: (row: number) => boolean): Int32Array {
  const selected = new Int32Array(rows.length);
  let count = 0;
  for (let at = 0; at < rows.length; at++) {
    if (matches(rows[at] as number)) selected[count++] = rows[at] as number;
  }
  return selected.subarray(0, count);
}

/**
 * Sorts rows by time. This stable merge sort is fast for nearly sorted input, such as return times.
 *
 * @param times the time of each row
 */
export function sortRows(rows: Int32Array, times: Float64Array): Int32Array {
  const sorted = rows.slice();
  const spare = new Int32Array(rows.length);
  for (let width = 1; width < rows.length; width *= 2) {
    for (let middle = width; middle < rows.length; middle += 2 * width)
      merge(sorted, spare, times, middle, width);
  }
  return sorted;
}

/** Merges the two sorted runs of length `width` that meet at `middle`. */
function merge(
  rows: Int32Array,
  spare: Int32Array,
  times: Float64Array,
  middle: number,
  width: number,
): void {
  const end = Math.min(middle + width, rows.length);
  const earliest = times[rows[middle] as number] as number;
  let at = middle;
  let waiting = 0;
  while (at > middle - width && (times[rows[at - 1] as number] as number) > earliest)
    spare[waiting++] = rows[--at] as number;
  for (let right = middle; waiting > 0; at++) {
    const left = spare[waiting - 1] as number;
    const isRightFirst =
      right < end && (times[rows[right] as number] as number) < (times[left] as number);
    rows[at] = (isRightFirst ? rows[right++] : spare[--waiting]) as number;
  }
}

/** Merges the linearizations of several objects. Each row takes effect as early as it can. */
export function mergeLinearizations(
  orders: readonly (readonly number[])[],
  callsAt: ArrayLike<number>,
): Int32Array {
  const effectsAt = new Float64Array(callsAt.length);
  for (const order of orders) {
    let at = Number.NEGATIVE_INFINITY;
    for (const row of order) {
      at = Math.max(at, callsAt[row] as number);
      effectsAt[row] = at;
    }
  }
  return sortRows(Int32Array.from(orders.flat()), effectsAt);
}
