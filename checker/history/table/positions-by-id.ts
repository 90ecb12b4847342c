import type { Operation } from '../operation.ts';
import type { Rows } from './rows.ts';

/**
 * The table may have this many entries per operation. Without other objects there are two: one per
 * event.
 */
const MAX_ENTRIES_PER_OPERATION = 4;

/** Returns a function that finds the position of an operation by its id, or -1 if there is none. */
export function positionsById(ids: Float64Array): (id: number) => number {
  const [least, most] = findRange(ids);
  // This is false for ids that are not numbers, too.
  if (!(most - least < MAX_ENTRIES_PER_OPERATION * ids.length)) {
    const positions = new Map<number, number>();
    for (let position = 0; position < ids.length; position++)
      positions.set(ids[position] as number, position);
    return (id) => positions.get(id) ?? -1;
  }
  // A table of position + 1 takes a tenth of the time of a Map.
  const table = new Int32Array(most - least + 1);
  for (let position = 0; position < ids.length; position++) {
    table[(ids[position] as number) - least] = position + 1;
  }
  return (id) => (table[id - least] ?? 0) - 1;
}

/** The operations with these ids, in the order of their calls. Makes no objects for the others. */
export function pickByIds(rows: Rows, ids: readonly number[]): readonly Operation[] {
  const findPosition = positionsById(rows.ids.subarray(0, rows.length));
  return rows.pick(Int32Array.from(new Set(ids), findPosition).sort()).list;
}

function findRange(ids: Float64Array): [least: number, most: number] {
  let [least, most] = [ids[0] ?? 0, ids[0] ?? 0];
  for (let position = 0; position < ids.length; position++) {
    const id = ids[position] as number;
    if (id < least) least = id;
    else if (id > most) most = id;
  }
  return [least, most];
}
