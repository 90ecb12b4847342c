import { expect, test } from 'vitest';
import { formatBody, type PublishedRun } from './page.ts';

const RUN: PublishedRun = {
  bug: 'etcd#20418',
  release: 'v3.6.8',
  seed: 1,
  verdict: 'violation',
  sentence: 'violation',
  isSeenByClients: true,
  rounds: 2,
  foundS: 12,
  commit: 'abc1234',
  date: '2030-01-31',
};

test('a row says how many runs it rests on, where they were made, and what was not run', () => {
  const body = formatBody([RUN, { ...RUN, seed: 2, foundS: null, isSeenByClients: false }]);
  expect(body).toContain(
    '| v3.6.8 | 2 of 2 runs (1 without a wrong answer to a client) | 12 s | v3.6.12 | not run | abc1234, 2030-01-31 |',
  );
  expect(body).toContain('| v3.5.0 | not run |  | v3.6.12 | not run |  |');
});
