import { expect, test } from 'vitest';
import type { FailureRow } from '../../report/night/night-page-data.ts';
import { errorLines } from './night-view.ts';

const failure: FailureRow = {
  claim: 'Reads are linearizable',
  what: 'no disk',
  verdict: 'error',
  status: 'certain',
  isNew: false,
  since: '2026-12-22T22:00:00.000Z',
  failed: 3,
  runs: 3,
  sentence: 'error: no disk',
  command: 'npx splitbrain run --seed 7',
  href: null,
  seeds: 1,
};

test('a night lists its first errors, with commands', () => {
  expect(errorLines([failure])).toEqual([
    '  since 2026-12-22, failed 3 of 3 runs: Reads are linearizable: error: no disk',
    '    repeat: npx splitbrain run --seed 7',
  ]);
  expect(errorLines(Array(7).fill(failure)).at(-1)).toBe('  and 2 more on the page');
});
