import { describe, expect, it } from 'vitest';
import type { StoredNight } from '../night-folder.ts';
import type { FailureFacts, FailureLine, RunCount } from '../records.ts';
import {
  addUpNights,
  bugLine,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  planNight,
  tallyOf,
  VALID,
} from '../testing/nights.ts';
import { findClaimId, isScenario } from './reproducers.ts';

const cluster = 'docker';
const tallies = [tallyOf(PROMISE, VALID)];
/** So many random runs have passed, and so many of them had a crash. */
const usual = (runs: number, crash = runs): RunCount => ({
  reproducer: 'usual',
  claimId: findClaimId(lineOf(1, { cluster })),
  runs,
  passed: runs,
  withFaults: { '': runs, crash },
});

/** The first night, and one more for each list of counts. */
function live(first: StoredNight, version: string, ...later: readonly (readonly RunCount[])[]) {
  return [first, ...later.map((counts, at) => nightOf(at + 2, { version, tallies, counts }))];
}
const judge = (nights: readonly StoredNight[]) => pageOf(nights, makePromises(PROMISE));
const thrice = (...counts: readonly RunCount[]) => [counts, counts, counts];

describe('a doubt', () => {
  const symptoms = [{ kind: 'outage', doubt: 'slow store', reason: 'no service' }] as const;
  const line = lineOf(1, {
    cluster,
    verdict: 'inconclusive',
    doubted: { symptoms, faults: ['crash'], scenario: {} },
  });
  const first = nightOf(1, { tallies, counts: [usual(5)] }, [line]);

  it('needs three nights with its faults, and no change of code', () => {
    const page = judge(live(first, 'v1', [usual(99)], [usual(1)], [usual(99, 0)]));
    expect(page).toMatchObject({
      verdict: 'inconclusive',
      doubts: [{ name: 'outage', failed: 1, runs: 5, quietNights: 2, passed: 100, needed: 101 }],
    });
    expect(judge(live(first, 'v1', ...thrice(usual(1))))).toMatchObject({
      verdict: 'valid',
      doubts: [],
    });
  });

  it('or a line in knownBugs', () => {
    const knownBugs = new Map([['outage', 'https://example.com/1']]);
    expect(pageOf([first], { ...makePromises(PROMISE), knownBugs }).verdict).toBe('valid');
  });

  it('begins again when it shows', () => {
    const nights = live(first, 'v1', [usual(1)], [usual(1)]);
    const again = nightOf(4, { tallies, counts: [usual(5)] }, [{ ...line, seed: 2 }]);
    expect(judge([...nights, again]).doubts).toMatchObject([{ failed: 2, quietNights: 0 }]);
  });

  it('that its scenario has repeated needs passes of that scenario too', () => {
    const scenario = addUpNights([first]).ledger.doubts[0]?.reproducers.find(isScenario)?.id ?? '';
    const repeated = { ...first, failures: [line, { ...line, scenario }] };
    const replay = { reproducer: scenario, runs: 1, passed: 1 };
    expect(judge(live(repeated, 'v1', ...thrice(usual(99)))).verdict).toBe('inconclusive');
    expect(judge(live(repeated, 'v1', ...thrice(usual(1), replay))).verdict).toBe('valid');
  });

  it('gives its scenario one run in a night, and more only if that has repeated it', () => {
    const scenario = addUpNights([first]).ledger.doubts[0]?.reproducers.find(isScenario)?.id ?? '';
    const repeated = { ...first, failures: [line, { ...line, scenario }] };
    const unclear = { reproducer: scenario, runs: 1, passed: 0 };
    const findNext = (night: StoredNight, ...counts: readonly RunCount[]) =>
      planNight(live(night, 'v1', counts), { cluster, hasTimeForBugs: true }).job?.reproducer;
    expect(findNext(first)?.id).toBe(scenario);
    expect(findNext(first, unclear)?.source).toBe('claim');
    expect(findNext(repeated, unclear)?.id).toBe(scenario);
  });
});

describe('outside the simulator, a bug without a scenario', () => {
  const loss = (seed: number): FailureLine => {
    const { facts, ...line } = bugLine(seed, 'lost write');
    return { ...line, cluster, facts: { ...(facts as FailureFacts), faults: ['crash'] } };
  };
  const first = nightOf(1, { tallies }, [loss(1)]);
  const quiet = live(first, 'v2', ...thrice(usual(1)));

  it('is never fixed, but no longer decides the verdict after three quiet nights', () => {
    const page = judge(live(first, 'v2', [usual(999)], [usual(999)]));
    expect(page.sentence).toMatch(
      /^inconclusive: lost-write is not .* must stay absent for 1 more night$/,
    );
    expect(judge(quiet)).toMatchObject({
      sentence: expect.stringMatching(/^valid: .*lost-write was last seen on/),
      claims: [{ state: 'upheld', quietBugs: [{ name: 'lost-write' }] }],
      bugs: [{ state: 'not reproduced', isQuiet: true }],
    });
  });

  it('needs changed code for those, and its faults', () => {
    expect(judge(live(first, 'v1', ...thrice(usual(9)))).verdict).toBe('violation');
    expect(judge(live(first, 'v2', ...thrice(usual(9, 0)))).verdict).toBe('inconclusive');
  });

  it('is new if it comes back after them, but not before', () => {
    const back = (nights: readonly StoredNight[]) =>
      judge([...nights, nightOf(nights.length + 1, { version: 'v3' }, [loss(2)])]).bugs;
    expect(back(quiet)).toMatchObject([{ name: 'lost-write', state: 'open', isNew: true }]);
    expect(back(quiet.slice(0, 3))).toMatchObject([{ state: 'open', isNew: false }]);
  });
});
