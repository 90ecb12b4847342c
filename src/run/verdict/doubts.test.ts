import { expect, test } from 'vitest';
import { type Finding, UNCAUGHT } from '../findings/finding.ts';
import type { RunRecords } from '../records/records.ts';
import { readCircumstances, weighFindings } from './doubts.ts';

test.each([
  ['crash points', 'fsync: Interrupted system call', ['interrupted call']],
  ['crash points', 'fsync: Input/output error', []],
  ['start', 'fsync: Interrupted system call', []],
])("with a record of %s, the line '%s' gives a panic the doubts %j", (type, line, kinds) => {
  const records = {
    run: { config: { cluster: 'docker', nodes: [1], faults: [], system: { evidence: [] } } },
    history: [],
    observations: [{ type }],
    readLog: () => [line],
  };
  const circumstances = readCircumstances(records as unknown as RunRecords, [], []);
  const findings = [{ kind: UNCAUGHT }, { kind: 'counterexample' }] as Finding[];
  const { doubts, violations } = weighFindings(findings, circumstances, undefined);
  expect(doubts.map(({ kind }) => kind)).toEqual(kinds);
  expect(violations).toContain(findings[1]);
});
