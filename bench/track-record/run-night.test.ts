import { expect, test } from 'vitest';
import type { StoredNight } from '../../src/nightly/night-folder.ts';
import { BUGS, type DefaultNight } from './bugs.ts';
import { listViolations, showsBug } from './run-night.ts';

test('a violation is no find if its claim expects it, or if it comes from the scenario of a bug', () => {
  const line = (verdict: string, at: string) => ({
    verdict,
    at,
    run: null,
    sentence: 'violation: not linearizable',
    facts: { symptom: { kind: 'stale read' }, findings: ['not linearizable'], faults: ['crash'] },
  });
  const stored = {
    night: { startedAt: '2027-01-05T00:00:00Z' },
    failures: [
      line('inconclusive', '2027-01-05T00:00:40Z'),
      { ...line('violation', '2027-01-05T00:02:00Z'), scenario: 'a1' },
      { ...line('violation', '2027-01-05T00:05:00Z'), cells: ['rivals: classic'] },
    ],
  };
  expect(listViolations(stored as unknown as StoredNight)).toMatchObject([
    { foundS: 300, after: ['crash'], classic: 'rivals' },
  ]);
});

const shows = (id: string, after: string[]) =>
  showsBug(BUGS.find((bug) => bug.id === id)?.night as DefaultNight, {
    foundS: 1,
    symptom: 'stale read',
    findings: ['not linearizable'],
    after,
    sentence: '',
  });

test('a stale read after a crash in a defragmentation counts for etcd#14685, not for #13766', () => {
  const inDefragmentation = ['rename:member/snap/db.tmp.#'];
  expect([shows('etcd#14685', inDefragmentation), shows('etcd#14685', [])]).toEqual([true, false]);
  expect([shows('etcd#13766', inDefragmentation), shows('etcd#13766', [])]).toEqual([false, true]);
});

test('a wrong read after a disk error counts for ZOOKEEPER-4882, not for 4837 or 4925', () => {
  const find = (after: string[]) =>
    ['ZOOKEEPER-4837', 'ZOOKEEPER-4882', 'ZOOKEEPER-4925'].filter((id) => shows(id, after));
  expect(find(['crash', 'disk-error'])).toEqual(['ZOOKEEPER-4882']);
  expect(find(['crash'])).toEqual(['ZOOKEEPER-4837', 'ZOOKEEPER-4925']);
});
