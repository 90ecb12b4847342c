import { expect, test } from 'vitest';
import type { NightRecord } from '../records.ts';
import {
  booksOf,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
} from '../testing/nights.ts';
import { findClaimId } from './reproducers.ts';

const symptoms = [{ kind: 'outage', doubt: 'slow store', reason: 'no service' }] as const;
const line = lineOf(1, {
  verdict: 'inconclusive',
  doubted: { symptoms, faults: ['crash'], scenario: {} },
});
const tallies = [tallyOf(PROMISE, VALID)];
const usual = (runs: number, crash = runs) => ({
  reproducer: 'usual',
  claimId: findClaimId(line),
  runs,
  passed: runs,
  costMs: 1,
  withFaults: { '': runs, crash },
});
const first = nightOf(1, { tallies, trials: [usual(5)] }, [line]);
const judge = (before: typeof first, ...trials: NightRecord['trials']) =>
  pageOf([before, nightOf(2, { tallies, trials })], makePromises(PROMISE)).verdict;

test('a doubt needs enough passes with its faults, or a line in knownBugs', () => {
  expect([usual(29), usual(99, 29), usual(30)].map((one) => judge(first, one))).toEqual([
    'inconclusive',
    'inconclusive',
    'valid',
  ]);
  const knownBugs = new Map([['outage', 'https://example.com/1']]);
  expect(pageOf([first], { ...makePromises(PROMISE), knownBugs }).verdict).toBe('valid');
});

test('a doubt that its scenario has repeated needs passes of that scenario too', () => {
  const scenario = booksOf([first]).ledger.doubts?.[0]?.reproducer.id ?? '';
  const replays = { reproducer: scenario, runs: 10, passed: 0, costMs: 1 };
  const repeated = nightOf(1, { tallies, trials: [usual(5), replays] }, [
    line,
    ...Array(10).fill({ ...line, scenario }),
  ]);
  expect(judge(repeated, usual(99))).toBe('inconclusive');
  expect(judge(repeated, usual(29), { ...replays, passed: 10 })).toBe('inconclusive');
  expect(judge(repeated, usual(30), { ...replays, passed: 10 })).toBe('valid');
});
