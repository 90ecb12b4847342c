import { expect, test } from 'vitest';
import { formatBody, type PublishedNight, type PublishedRun } from './page.ts';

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
  const body = formatBody({
    runs: [RUN, { ...RUN, seed: 2, foundS: null, isSeenByClients: false }],
    nights: [],
  });
  expect(body).toContain(
    '| v3.6.8 | 2 of 2 runs (1 without a wrong answer to a client) | 12 s | v3.6.12 | not run | abc1234, 2030-01-31 |',
  );
  expect(body).toContain('| v3.5.0 | not run |  | v3.6.12 | not run |  |');
});

test('a night counts for a bug only if it has shown its symptom on its release', () => {
  const stale = {
    foundS: 100,
    symptom: 'stale read',
    findings: ['not linearizable'],
    points: ['sync:member/wal/#.wal'],
    sentence: '',
  };
  const diverged = { ...stale, foundS: 300, points: ['sync:member/snap/db.tmp.#'] };
  const night: PublishedNight = {
    system: 'examples/etcd',
    version: 'v3.5.4',
    number: 1,
    runs: 3,
    errors: 0,
    violations: [stale, diverged],
    commit: 'abc1234',
    date: '2030-01-31',
    jobs: 2,
  };
  const nights = [night, { ...night, number: 2, errors: 1, violations: [stale] }];
  const body = formatBody({ runs: [], nights });
  expect(body).toContain(
    'twice | v3.5.4 | 1 of 2 nights | 300 s | abc1234, 2030-01-31, 2 at a time |',
  );
  const timed = nights.map((one) => ({ ...one, lengthS: 600 }));
  expect(formatBody({ runs: [], nights: timed })).toContain('2 at a time | 4.0 |');
  expect(body).toContain('* night 2, 3 runs, 1 with an error: stale read (not counted)');
  expect(body).toContain('old data | v3.6.8 | not run |');
  expect(body).toContain('| 2.12.1 | no: its seeds damage no files |');
});
