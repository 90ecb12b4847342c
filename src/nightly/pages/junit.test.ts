import { describe, expect, it } from 'vitest';
import type { FailureLine, Tally } from '../records.ts';
import {
  BROKEN,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { formatNightJunit } from './junit.ts';

/**
 * The first element in each case: of bugs, of the claims, and of the night. Each night also has a
 * skipped case for what it has not checked.
 */
function casesOf(tallies: readonly Tally[], ...failures: readonly FailureLine[]) {
  const xml = formatNightJunit(
    pageOf([nightOf(1, { tallies }, failures)], makePromises(PROMISE, BROKEN)),
  );
  expect(xml).toMatch(/name="not checked"[^>]*>\s*<skipped/);
  return [...xml.matchAll(/<testcase (?![^>]*"not checked")[^>]*?(?:\/>|>\s*<(\w+))/g)].map(
    ([, element]) => element,
  );
}

describe('the junit.xml of a night', () => {
  const found = tallyOf(BROKEN, VIOLATION);

  it('passes a claim that is upheld, and an expected violation that was found', () => {
    expect(casesOf([tallyOf(PROMISE, VALID), found])).toEqual([undefined, undefined, undefined]);
  });

  it('skips a claim that lacks evidence', () => {
    expect(casesOf([found])).toEqual(['skipped', undefined, undefined]);
  });

  it('has a failure for a violation, and an error for a run that did not work', () => {
    const tallies = [tallyOf(PROMISE, VIOLATION), found];
    expect(casesOf(tallies, lineOf(3))).toEqual(['failure', 'failure', undefined, undefined]);
    const error = lineOf(3, { verdict: 'error', sentence: 'error: no disk', what: 'no disk' });
    expect(casesOf([found], error)).toEqual(['error', undefined, 'error']);
  });

  it('is an error if an expected violation was not found', () => {
    const tallies = [tallyOf(PROMISE, VALID), tallyOf(BROKEN, VALID)];
    expect(casesOf(tallies)).toEqual([undefined, 'skipped', 'error']);
  });
});
