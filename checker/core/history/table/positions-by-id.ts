import type { Operation } from '../operation.ts';
import type { Rows } from './rows.ts';

/** The maximum number of array slots per operation. Ids that need more go into a `Map`. */
const MAX_ENTRIES_PER_OPERATION = 8;

/** Returns a function that finds the position of an operation by its id, or -1 if there is none. */
export function indexById(ids: Float64Array): (id: number) => number {
  const [min, max] = findRange(ids);
  // Use a `Map` if the ids are too sparse for an array, or if `max - min` is NaN.
  if (!(max - min < MAX_ENTRIES_PER_OPERATION * ids.length)) {
    const positions = new Map<number, number>();
    for (let position = 0; position < ids.length; position++)
      positions.set(ids[position] as number, position);
    return (id) => positions.get(id) ?? -1;
  }
  // An array is ten times as fast as a `Map`. It stores each position plus 1, because empty slots
  // hold 0.
  const table = new Int32Array(max - min + 1);
  for (let position = 0; position < ids.length; position++) {
    table[(ids[position] as number) - min] = position + 1;
  }
  return (id) => (table[id - min] ?? 0) - 1;
}

/** Returns the operations that have these ids, sorted by call time. */
export function pickByIds(rows: Rows, ids: readonly number[]): readonly Operation[] {
  const findPosition = indexById(rows.ids.subarray(0, rows.length));
  return rows.pick(Int32Array.from(new Set(ids), findPosition).sort()).list;
}

function findRange(ids: Float64Array): [min: number, max: number] {
  let min = ids[0] ?? 0;
  let max = ids[0] ?? 0;
  for (let position = 0; position < ids.length; position++) {
    const id = ids[position] as number;
    if (id < min) min = id;
    else if (id > max) max = id;
  }
  return [min, max];
}
