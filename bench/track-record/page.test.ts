import { expect, test } from 'vitest';
import { addResults } from './bench-track-record.ts';
import { formatPage, formatTable, type PublishedNight, type PublishedRun } from './page.ts';
import { NIGHT_DESIGN } from './run-night.ts';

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

test('a row says how many runs it rests on, and what was not run. Commits stand once, under the method', () => {
  const { lead, intro, body } = formatPage({
    runs: [RUN, { ...RUN, seed: 2, foundS: null, jobs: 2 }],
    nights: [],
  });
  expect(lead).toContain('| v3.6.8 | not run |  | 2 of 2 runs, after 12 s | not run |  |');
  expect(`${lead}${body}`).not.toContain('abc1234');
  expect(intro).toContain('at the commits abc1234, with up to 2 runs or nights at a time');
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
    design: 1,
    runs: 3,
    errors: 0,
    violations: [stale, diverged],
    commit: 'abc1234',
    date: '2030-01-31',
    jobs: 2,
  };
  const nights = [night, { ...night, number: 2, errors: 1, violations: [stale] }];
  const { lead, body } = formatPage({ runs: [], nights });
  expect(lead).toContain('twice | v3.5.4 | 1 of 2 nights, after 300 s † |  |');
  const timed = nights.map((tested) => ({ ...tested, design: NIGHT_DESIGN, lengthS: 600 }));
  expect(formatTable({ runs: [], nights: timed })).toContain('after 300 s | 4.0 |');
  expect(body).toContain('* night 2, 3 runs, 1 with an error: stale read (not counted)');
  expect(lead).toContain('| 2.12.1 | never: random runs damage no files |');
});

test('no row mixes nights of different designs, and a miss of the present design stays', () => {
  const stamp = { commit: 'abc1234', date: '2030-01-31', jobs: 1 };
  const night = { system: 'examples/etcd', runs: 3, errors: 0, lengthS: 600, violations: [] };
  const old = ['v3.5.4', 'v3.5.7'].flatMap((version) =>
    [1, 2, 3].map((number) => ({ ...night, ...stamp, version, number, design: 2 })),
  );
  const add = (record: Parameters<typeof addResults>[0], number: number) =>
    addResults(
      record,
      [{ ...night, version: 'v3.5.4', number, design: NIGHT_DESIGN }],
      stamp,
      () => true,
    );
  const text = formatTable(add(add({ runs: [], nights: old }, 1), 2));
  expect(text).toContain('twice | v3.5.4 | 0 of 2 nights |');
  expect(text).toContain('| v3.5.7 | 0 of 3 nights ‡ |');
  expect(text).toContain('‡ These nights had only random chains');
  expect(text).not.toContain('†');
});
