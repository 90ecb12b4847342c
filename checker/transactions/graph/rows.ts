import { countLeading } from '../../engines/count-leading.ts';

// The methods `filter` and `sort` of a typed array need several times its memory, and more time.

export function select(rows: Int32Array, matches: (row: number) => boolean): Int32Array {
  const selected = new Int32Array(rows.length);
  let count = 0;
  for (let at = 0; at < rows.length; at++) {
    if (matches(rows[at] as number)) selected[count++] = rows[at] as number;
  }
  return selected.subarray(0, count);
}

/** @param times by row. Rows with equal times keep their order */
export function sortRows(rows: Int32Array, times: Float64Array): Int32Array {
  const inOrder = new Float64Array(rows).map((row) => times[row] as number).sort();
  const [sorted, taken] = [new Int32Array(rows.length), new Int32Array(rows.length)];
  for (const row of rows) {
    const first = countLeading(
      rows.length,
      (at) => (inOrder[at] as number) < (times[row] as number),
    );
    sorted[first + (taken[first] as number)] = row;
    taken[first] = (taken[first] as number) + 1;
  }
  return sorted;
}
