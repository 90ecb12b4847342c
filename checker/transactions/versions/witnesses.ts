import { INFO } from '../../history/table/outcomes.ts';
import type { Transactions } from '../transactions.ts';
import { addReads } from './reads.ts';
import { Writes } from './writes.ts';

/**
 * A transaction with an unknown outcome has committed if somebody read one of its writes. Otherwise the history is
 * easiest to explain without it.
 *
 * @returns such a reader, by the row of the writer
 */
export function findWitnesses(history: Transactions): ReadonlyMap<number, number> {
  const { table, firstSteps, keyNumbers } = history;
  const keys = new Set<number>();
  for (let row = 0; row < table.length; row++) {
    if (table.outcomes[row] !== INFO) continue;
    for (const key of keyNumbers.subarray(firstSteps[row], firstSteps[row + 1])) keys.add(key);
  }
  const witnesses = new Map<number, number>();
  for (const key of keys) {
    const writes = new Writes(history, key);
    if (writes.repeated === undefined) addReads(writes, false);
    for (const { row, seenBy } of writes.versions) {
      if (seenBy >= 0 && table.outcomes[row] === INFO) witnesses.set(row, seenBy);
    }
  }
  return witnesses;
}
