import { expect, test } from 'vitest';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { RelatedOperation } from '../data/violation.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { situationFacts } from './situation.ts';

const { verdict } = violationRun();

/** The situation at a time of the run, as the report describes it. */
function situationAt(atNs: number, changes: Partial<VerdictFile> = {}) {
  const [first] = verdict.check?.counterexamples ?? [];
  if (first === undefined || verdict.check === null) throw new Error('expected a violation');
  const check = { ...verdict.check, counterexamples: [{ ...first, atNs }] };
  return Object.fromEntries(situationFacts({ ...verdict, check, ...changes }, null));
}

test('names all faults that were active', () => {
  expect(situationAt(15e9)).toEqual({
    When: '15.000 s (phase: faults)',
    'Active faults':
      'f1 at 11.000 s isolated n3 (leader); f2 at 14.000 s moved the wall clock of n2 by +4000 ms',
    'Last known leader': 'n1, term 3',
  });
});

test('names a fault that has just ended beside one that is active', () => {
  expect(situationAt(17e9)).toMatchObject({
    'Active faults': 'f2 at 14.000 s moved the wall clock of n2 by +4000 ms',
    'Faults that had just ended': 'f1 at 11.000 s isolated n3 (leader), ended 500 ms earlier',
  });
  expect(situationAt(18e9)).not.toHaveProperty('Faults that had just ended');
});

test('names the last fault if none was active', () => {
  expect(situationAt(50e9)['Active faults']).toBe(
    'none; the last one, f6 at 36.000 s ran the clocks of n4 at 1.5x speed, ended 6.00 s earlier',
  );
  expect(situationAt(5e9)['Active faults']).toBe('none so far');
});

test('says if there was no leader, and nothing if leaders were not observed', () => {
  expect(situationAt(11.5e9).Leader).toBe(
    'none was seen from 11.400 s until n1 said that it led at 11.900 s',
  );
  expect(situationAt(11.5e9, { leaders: [] })).not.toHaveProperty('Last known leader');
});

test('names a write that the answering node had not applied yet', () => {
  const times = { startNs: 1e9, endNs: 2e9, node: 1, term: 2 };
  const read = { ...times, f: 'read', logIndex: 349 } as ReportedOperation;
  const replacedBy = (logIndex: number) => {
    const write = { ...read, f: 'write', input: 343, logIndex } as ReportedOperation;
    const related = [{ operation: write, relation: 'replacer' } as RelatedOperation];
    const violation = { operation: read, related, fromNs: 0, toNs: 3e9 };
    return Object.fromEntries(situationFacts(verdict, violation));
  };
  expect(replacedBy(350)['Probable cause']).toBe(
    'n1 answered as of log entry 349, but write 343 is log entry 350',
  );
  expect(replacedBy(349)).not.toHaveProperty('Probable cause');
});

test('is unknown without a time', () => {
  expect(situationFacts({ ...verdict, check: null }, null)).toEqual([]);
});
