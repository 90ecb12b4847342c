import { expect, test } from 'vitest';
import type { ErrorRow } from '../../report/night/night-page-data.ts';
import { errorLines, runningLines } from './night-view.ts';

const failure: ErrorRow = {
  claim: 'Reads are linearizable',
  what: 'no disk',
  status: 'certain',
  isNew: false,
  since: '2026-12-22T22:00:00.000Z',
  failed: 3,
  runs: 3,
  sentence: 'error: no disk',
  summary: 'no disk',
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

test('a night shows below a run what that waits for, and simulated runs in one line', () => {
  const delay = 'waiting for the nodes to start, 9 of at most 180 s';
  const runs = [
    { cluster: 'sim', seed: 4 },
    { cluster: 'docker', seed: 5, status: { delay } },
    { cluster: 'sim', seed: 6 },
  ] as const;
  expect(runningLines(runs, 40)).toEqual([
    '  docker seed 5: starting',
    '    waiting for the nodes to start, 9 of',
    '      at most 180 s',
    '  sim seeds 4, 6',
  ]);
});
