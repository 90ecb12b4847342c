import { expect, test } from 'vitest';
import { paired } from '../../../core/history/operations.ts';
import { parseTransactions } from '../testing/history.ts';
import { Transactions } from '../transactions.ts';
import { VisibilityReplay } from './visibility-replay.ts';
import { replayWrites } from './writes-replay.ts';

const parse = (text: string) =>
  new Transactions(paired(parseTransactions(...text.split(' | '))), null);

test.each([
  ['x=1 y=1 | x?1 y?null', [0, 1]],
  ['x+1 y+1 | x?[1] y?[]', [0, 1]],
  ['x=1 | x=2 y=2 | x?1 y?2', [0, 1, 2]],
])('%s is not read atomic in the order %j', (text, rows) => {
  expect(new VisibilityReplay(parse(text)).verifyAtomic(new Int32Array(rows))).toContain('misses');
});

test.each([
  ['x=1 | x?1 y=1 | y?1 x?null', [0, 1, 2], [2]],
  ['@a x+1 | @a x?[]', [0, 1], [0, 1]],
  ['x=1 | x=2 | @a x?2 | @a x?1', [0, 1, 2, 3], [2, 3]],
])('%s is read atomic in the order %j, but not causal for %j', (text, rows, session) => {
  const verifier = new VisibilityReplay(parse(text));
  const order = new Int32Array(rows);
  expect(verifier.verifyAtomic(order)).toBeNull();
  expect(verifier.verifyCausal(order, session)).toContain('misses');
});

test.each([
  ['x+1 | x+2 | x?[2,1]', [0, 1, 2], 'T4 reads something else'],
  ['x+1 | x?[1,1]', [0, 1], 'T2 reads something else'],
  ['x=1 | x?1 x=2', [1, 0], 'T2 reads something else'],
  ['x=1 | x?3', [0, 1], 'T2 reads something else'],
  ['x+1 | x+2 | x?[2]', [0, 1, 2], 'an append that no read shows comes too early'],
  ['x=1 | x?1', [1], 'T0 is missing'],
])('%s is not read uncommitted in the order %j', (text, rows, problem) => {
  expect(replayWrites(parse(text), new Int32Array(rows))).toBe(problem);
});
