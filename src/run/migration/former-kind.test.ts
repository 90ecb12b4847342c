import { expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { pairEvents } from '../../../workloads/pair-events.ts';
import { findKeyProblems } from '../findings/answers/misses.ts';
import { recallFormerKind } from './former-kind.ts';

const WRITES = '0 1 2 write 1 \n 0 3 4 write 2';

test.each([
  ['stale read', '1 5 6 read 1 \n 1 7 8 read 1', 'lost write'],
  ['missed write', '1 5 6 read 1 \n 1 7 8 read 1', 'lost write'],
  ['stale read', '1 5 6 read 1', 'missed write'],
  ['missed write', '1 5 6 read 2 \n 1 7 8 read 1', 'stale read'],
  ['stale read', '1 5 6 read 1 \n 1 7 8 read 2', undefined],
  ['lost write', '1 5 6 read 2 \n 1 7 8 read 1', undefined],
] as const)('a %s with the reads %j was stored as: %s', (kind, reads, formerKind) => {
  const problems = findKeyProblems(pairEvents(historyOf(`${WRITES} \n ${reads}`)), ['read']);
  expect(recallFormerKind(kind, [problems], []).formerKind).toBe(formerKind);
});
