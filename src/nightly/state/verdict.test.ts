import { describe, expect, it } from 'vitest';
import { PLANTED_BUG } from '../claims/claim.ts';
import {
  BROKEN,
  bugLine,
  lineOf,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  thrownIn,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';

const tallies = [tallyOf(PROMISE, VALID), tallyOf(BROKEN, VIOLATION)];
const page = (...nights: Parameters<typeof nightOf>[]) => {
  const [first, ...others] = nights.map((night) => nightOf(...night)).reverse();
  if (first === undefined) throw new Error('no night');
  return pageOf([...others.reverse(), first], makePromises(PROMISE, BROKEN));
};

describe('a night', () => {
  it('is valid if all claims are upheld and the expected violation was found', () => {
    expect(page([1, { tallies }]).sentence).toBe('valid: 1 claim passed; survived 0 classics');
  });

  it('has its reason on its own, too', () => {
    const { summary } = page([1, { tallies }]);
    expect(summary).toBe('1 claim passed; survived 0 classics');
  });

  it('is inconclusive if a claim lacks evidence, or if the night is not over', () => {
    const { sentence } = page([1, { tallies: tallies.slice(1) }]);
    expect(sentence).toBe(
      "inconclusive: 'promise' needs more runs (operations: 0 of 100 required)",
    );
    expect(page([1, { tallies, endedAt: null }]).verdict).toBe('inconclusive');
  });

  it('is an error if it did not find the expected violation, even if an earlier night did', () => {
    const missed = [tallyOf(PROMISE, VALID), tallyOf(BROKEN, VALID)];
    const { verdict, sentence } = page([1, { tallies }], [2, { tallies: missed }]);
    expect(verdict).toBe('error');
    expect(sentence).toMatch(
      /^error: the self-check failed: the expected violation of 'broken' was not found/,
    );
  });

  it('is a violation while the store is unchanged, and inconclusive until a fix is verified', () => {
    const lines = Array.from({ length: 10 }, (_, seed) => bugLine(seed, 'stale read'));
    const first = [1, { tallies, counts: [makeCount(10, 0)] }, lines] as const;
    const pageAfter = (version: string, runs: number) =>
      page([...first], [2, { tallies, version, counts: [makeCount(runs)] }]);
    expect(page([...first]).sentence).toBe('violation: 1 new bug: stale-read');
    expect(pageAfter('v1', 500).sentence).toBe('violation: no new bug; still open: stale-read');
    expect(pageAfter('v2', 43).sentence).toMatch(
      /^inconclusive: stale-read is not verified as fixed: 43 runs have passed, out of 44 required$/,
    );
    expect(pageAfter('v2', 43).claims[0]).toMatchObject({ state: 'not shown', progress: 43 / 44 });
    expect(pageAfter('v2', 44).sentence).toMatch(
      /^valid: 1 claim passed; survived 0 classics; fixed: stale-read$/,
    );
  });

  it('stays green with a bug that the team knows, but not with a second one', () => {
    const promises = {
      ...makePromises(PROMISE),
      knownBugs: new Map([['stale-read', 'https://a.example']]),
    };
    const known = pageOf([nightOf(1, {}, [bugLine(1, 'stale read')])], promises);
    // It has made no run that could have shown another bug.
    expect([known.verdict, known.claims[0]?.state]).toEqual(['inconclusive', 'refuted']);
    const spoiled = [tallyOf(PROMISE, VALID, VIOLATION)];
    expect(
      pageOf([nightOf(1, { tallies: spoiled }, [bugLine(1, 'stale read')])], promises).sentence,
    ).toMatch(
      /^valid: 1 claim has only known bugs; survived 0 classics; known bugs occurred in 1 of 2 runs$/,
    );
    const both = [bugLine(1, 'stale read', thrownIn('vote'))];
    expect(pageOf([nightOf(1, {}, both)], promises).sentence).toMatch(
      /^violation: 1 new bug: typeerror-\w{4}$/,
    );
  });

  it('must find its planted bug, which is not one of the claims', () => {
    const pageAfter = (result: typeof VALID) =>
      pageOf(
        [nightOf(1, { tallies: [tallyOf(PROMISE, VALID), tallyOf(PLANTED_BUG, result)] })],
        makePromises(PROMISE, PLANTED_BUG),
      );
    expect(pageAfter(VIOLATION).sentence).toBe('valid: 1 claim passed; survived 0 classics');
    expect(pageAfter(VALID).sentence).toMatch(
      /^error: the self-check failed: the bug that splitbrain plants .* was not found in 1 run/,
    );
  });

  it('says so if its budget had no room for the self-check', () => {
    const night = nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] });
    expect(pageOf([night], makePromises(PROMISE, PLANTED_BUG)).sentence).toBe(
      'error: the budget left no time for the self-check. Raise --budget',
    );
  });

  it('says so if its budget was too short for any run', () => {
    expect(page([1]).sentence).toMatch(/^error: the budget is too short/);
  });

  it('is no error if a run failed once and then passed', () => {
    const failed = { verdict: 'error', what: 'x' } as const;
    const lines = [lineOf(7, failed), lineOf(7, { verdict: 'valid' })];
    expect(page([1, { tallies }, lines]).verdict).toBe('valid');
    expect(page([1, { tallies }, lines.slice(0, 1)]).verdict).toBe('error');
  });
});
