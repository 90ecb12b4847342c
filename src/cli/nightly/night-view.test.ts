import { expect, test } from 'vitest';
import type { FailureRow } from '../../report/night/night-page-data.ts';
import { failureLines } from './night-view.ts';

const failure: FailureRow = {
  claim: 'Reads are linearizable',
  what: 'not linearizable',
  verdict: 'violation',
  status: 'certain',
  isNew: false,
  since: '2026-12-22T22:00:00.000Z',
  failed: 3,
  runs: 3,
  sentence: 'process 1 read 1',
  command: 'npx splitbrain run --seed 7',
  href: null,
  seeds: 1,
};

test('a night lists what fails, with commands, and then what no longer does', () => {
  const fixed: FailureRow = { ...failure, what: 'answers out of order', status: 'fixed' };
  expect(failureLines([fixed, failure])).toMatchInlineSnapshot(`
    [
      "  since 2026-12-22, failed 3 of 3 runs: Reads are linearizable: process 1 read 1",
      "    repeat: npx splitbrain run --seed 7",
      "  fixed: Reads are linearizable: answers out of order",
    ]
  `);
  expect(failureLines(Array(7).fill(fixed)).at(-1)).toMatchInlineSnapshot(
    `"  and 2 more on the page"`,
  );
});
