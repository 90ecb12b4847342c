import { describe, expect, it } from 'vitest';
import { pageOf } from './page.ts';
import { BROKEN, lineOf, nightOf, PROMISE, tallyOf, VALID, VIOLATION } from './testing/nights.ts';

const tallies = [tallyOf(PROMISE, VALID), tallyOf(BROKEN, VIOLATION)];
const page = (...nights: Parameters<typeof nightOf>[]) => {
  const [first, ...others] = nights.map((night) => nightOf(...night)).reverse();
  if (first === undefined) throw new Error('no night');
  return pageOf([...others.reverse(), first], [PROMISE, BROKEN]);
};

describe('a night', () => {
  it('is valid if all claims are upheld and the expected violation was found', () => {
    expect(page([1, { tallies }]).sentence).toBe(
      'valid: 2 of 2 claims as expected: 1 upheld, 1 known to be broken',
    );
  });

  it('has its reason on its own, too', () => {
    const { summary } = page([1, { tallies }]);
    expect(summary).toBe('2 of 2 claims as expected: 1 upheld, 1 known to be broken');
  });

  it('is inconclusive if a claim lacks evidence, or if the night is not over', () => {
    const { sentence } = page([1, { tallies: tallies.slice(1) }]);
    expect(sentence).toBe(
      "inconclusive: 1 of 2 claims as expected: 1 known to be broken; 'promise' lacks evidence (operations: 0 of 100 required)",
    );
    expect(page([1, { tallies, endedAt: null }]).verdict).toBe('inconclusive');
  });

  it('is an error if it did not find the expected violation, even if an earlier night did', () => {
    const missed = [tallyOf(PROMISE, VALID), tallyOf(BROKEN, VALID)];
    const { verdict, sentence } = page([1, { tallies }], [2, { tallies: missed }]);
    expect(verdict).toBe('error');
    expect(sentence).toMatch(/^error: the expected violation of 'broken' was not found/);
  });

  it('is a violation until the failure is fixed', () => {
    const known = [1, { tallies }, [lineOf(7)]] as const;
    const passed = lineOf(7, { verdict: 'valid' });
    expect(page([...known]).sentence).toMatch(
      /^violation: new failure in 'promise': not linearizable$/,
    );
    const two = [lineOf(7), lineOf(8, { what: 'answers out of order' })];
    expect(page([1, { tallies }, two]).sentence).toMatch(
      /^violation: 2 new failures, the first in 'promise': /,
    );
    expect(page([...known], [2, { tallies }, [lineOf(7)]]).sentence).toBe(
      'violation: no new failure, but 1 known one',
    );
    expect(page([...known], [2, { tallies, version: 'v2' }, [passed]]).verdict).toBe('valid');
  });

  it('is no error if a run failed once and then passed', () => {
    const failed = { verdict: 'error', what: 'x' } as const;
    const lines = [lineOf(7, failed), lineOf(7, { verdict: 'valid' })];
    expect(page([1, { tallies }, lines]).verdict).toBe('valid');
    expect(page([1, { tallies }, lines.slice(0, 1)]).verdict).toBe('error');
  });
});
