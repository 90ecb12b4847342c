import { expect, test } from 'vitest';
import { addResults } from './bench-track-record.ts';
import { formatPage, type PublishedNight, type PublishedRun } from './page.ts';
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

test('a row says how many runs it rests on, and what was not run', () => {
  const { lead, intro, body } = formatPage({
    runs: [RUN, { ...RUN, seed: 2, foundS: null, jobs: 2 }],
    nights: [],
  });
  expect(lead).toContain('| v3.6.8 | not run |  | 2 of 2 runs, after 12 s | not run | the classic');
  expect(intro).toContain('Up to 2 runs or nights shared the machine');
  expect(body).toMatch(/# etcd#20418\nnpx splitbrain run .*20418-stale-reads/);
});

test('a bug that nothing has found is not in the table, but under a heading that says so', () => {
  const { lead = '' } = formatPage({ runs: [{ ...RUN, verdict: 'valid' }], nights: [] });
  const [found, missed] = lead.split('## Bugs that nothing has found');
  expect(found).not.toContain('etcd#20418');
  expect(missed).toMatch(/etcd#20418.*Default night: not run. Scenario: 0 of 1 run\./);
  expect(missed).toContain('(2.12.1). Default night: never: random runs damage no files');
});

test('a night counts for a bug only if it has shown its symptom on its release', () => {
  const stale = {
    foundS: 100,
    symptom: 'stale read',
    findings: ['not linearizable'],
    after: ['sync:member/wal/#.wal'],
    sentence: '',
  };
  const diverged = {
    ...stale,
    foundS: 300,
    classic: 'rivals',
    after: ['sync:member/snap/db.tmp.#'],
  };
  const night: PublishedNight = {
    system: 'examples/etcd',
    version: 'v3.5.4',
    number: 1,
    design: NIGHT_DESIGN,
    lengthS: 600,
    runs: 3,
    errors: 0,
    violations: [stale, diverged],
    commit: 'abc1234',
    date: '2030-01-31',
    jobs: 2,
  };
  const nights = [night, { ...night, number: 2, errors: 1, violations: [stale] }];
  const { lead } = formatPage({ runs: [], nights });
  expect(lead).toContain('twice | v3.5.4 | 1 of 2 nights, after 300 s, in `rivals` | abc1234 |');
  expect(lead).toContain('1 of 19 known bugs**, 1 of them within ten minutes. Of those 1, 1 had');
  expect(lead).toContain('The misses include 18 bugs without a night.');
  const late = { ...night, violations: [{ ...diverged, foundS: 601 }] };
  expect(formatPage({ runs: [], nights: [late] }).lead).toContain('0 of them within ten minutes');
});

test('a new night replaces no earlier one, so a miss stays', () => {
  const stamp = { commit: 'abc1234', date: '2030-01-31', jobs: 1 };
  const store = { system: 'examples/etcd', version: 'v3.5.4', design: NIGHT_DESIGN };
  const night = { ...store, runs: 3, errors: 0, lengthS: 600, violations: [] };
  const before = { runs: [], nights: [{ ...night, ...stamp, number: 1 }] };
  const later = { ...stamp, commit: 'def5678' };
  const { lead } = formatPage(addResults(before, [{ ...night, number: 2 }], later, () => false));
  expect(lead).toContain('twice (v3.5.4). Default night: 0 of 2 nights, at abc1234, def5678.');
});
