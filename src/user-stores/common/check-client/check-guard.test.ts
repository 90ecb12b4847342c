import { expect, test } from 'vitest';
import { addGuardFindings } from './check-guard.ts';

const QUIET = { sharing: undefined, reportStrayError: () => null };
const MODULE = { client: { module: 'client.js' } };
const FAILED = { name: 'a read fails', problem: 'it did not', needsOwnLinks: true };

test('an error that escaped becomes a finding', () => {
  const guard = { ...QUIET, reportStrayError: () => 'client.js let an error escape: lost' };
  expect(addGuardFindings([], guard, MODULE)[0]?.problem).toMatch(
    /lost\. Such an error ends a run/,
  );
});

test('sharing is a warning, unless it kept a check from working', () => {
  const guard = { ...QUIET, sharing: 'between clients' as const };
  expect(addGuardFindings([], guard, MODULE).at(-1)?.isWarning).toBe(true);
  expect(addGuardFindings([FAILED], guard, MODULE)).toMatchObject([{}, { isWarning: false }]);
  expect(addGuardFindings([FAILED], QUIET, MODULE)[0]?.problem).toBe('it did not');
});

test('a command is said to be unlimited, and its links are not said to be checked', () => {
  const findings = addGuardFindings([], QUIET, { client: { command: 'client', offers: [] } });
  expect(findings).toMatchObject([
    {},
    { detail: expect.stringContaining('neither see nor limit') },
  ]);
});
