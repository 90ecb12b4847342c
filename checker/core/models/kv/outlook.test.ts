import { expect, test } from 'vitest';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { prunedTrial } from '../../../testing/trials/search-trials.ts';
import { TestCase } from '../../../testing/trials/test-case.ts';
import { kv } from './kv.ts';

/** The key can end as `[1]` only if append(2) goes first, although it returns later. */
const RACE = `
  0 1 2 put [9]
  1 3 7 append 1
  2 3 8 append 2
  3 4 5 delete`;
const FAILED_CAS = `
  0 9 10 cas null 7 mismatch
  0 11 12 cas [2] 7 mismatch
  0 13 14 cas [1,2] 7 mismatch
  0 15 16 cas [2,1] 7 mismatch`;

test.each([
  ['failed cas', FAILED_CAS, 'valid'],
  ['failed cas that rule out every list', `${FAILED_CAS}\n0 17 18 cas [1] 7 mismatch`, 'violation'],
  ['a cas that timed out', '4 9 10 cas [1] 7 info\n0 11 12 get 7', 'valid'],
])('appends that no get sees are not interchangeable before %s', (_, end, verdict) => {
  expect(prunedTrial(new TestCase(historyOf(`${RACE}\n${end}`), kv))).toBe(verdict);
});
