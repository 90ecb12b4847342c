import { expect, test } from 'vitest';
import { paired } from '../../../core/history/operations.ts';
import type { Consistency } from '../consistency.ts';
import { parseTransactions } from '../testing/history.ts';
import { Transactions } from '../transactions.ts';
import { replay } from './replay.ts';

test.each<[string, Consistency, number[], string]>([
  ['x+1 | x?[]', 'serializable', [0, 1], 'T2 reads something else'],
  ['x=1 | x=2 | x?1', 'serializable', [0, 1, 2], 'T4 reads something else'],
  ['x+1 | x?[]', 'strict-serializable', [1, 0], 'T2 is out of place'],
  ['x+1 | x?[]', 'strong-snapshot-isolation', [0, 1], 'T2 is out of place'],
  ['x+1 | x?[]', 'serializable', [1], 'T0 is missing'],
  ['x+1 fail | x?[1]', 'serializable', [0, 1], 'T0 is out of place'],
  ['x+1 | x+2', 'snapshot-isolation', [0, 1], 'has a conflict'],
  ['x+1 x+2 | x?[1]', 'read-committed', [0, 1], 'T2 reads something else'],
  ['x=1 x=2 | x?1', 'read-committed', [0, 1], 'T2 reads something else'],
])('%s is not %s in the order %j', (text, consistency, rows, problem) => {
  const history = new Transactions(paired(parseTransactions(...text.split(' | '))), null);
  const commitAt = (row: number) => 1 + rows.indexOf(row);
  expect(
    replay(history, consistency, { order: new Int32Array(rows), commitAt, snapshotAt: () => 0 }),
  ).toContain(problem);
});
