import { describe, expect, it } from 'vitest';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { StoredNight } from '../night-folder.ts';
import { describeStore } from '../page.ts';
import type { Study } from '../records.ts';
import { bugLine, makePromises, makeTrials, nightOf, PROMISE } from '../testing/nights.ts';

const listBugs = (nights: readonly StoredNight[], claims = [PROMISE]) =>
  describeStore({ ...makePromises(...claims), nights, from: '' }).bugs;
const summarize = (...nights: readonly StoredNight[]) =>
  listBugs(nights).map(({ name, isNew, state }) => `${name}: ${isNew ? 'new' : state}`);

const stale = (...seeds: readonly number[]) => seeds.map((seed) => bugLine(seed, 'stale read'));
/** A night in which all ten runs showed a stale read. Then 44 runs prove a fix. */
const frequent = (number: number, changes = {}) =>
  nightOf(number, { trials: [makeTrials(10, 0)], ...changes }, stale(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
const clean = (number: number, version: string, runs: number, commit: string | null = null) =>
  nightOf(number, { version, commit, trials: [makeTrials(runs)] });

function studyOf(seed: number, ...faults: readonly FaultKind[]): Study {
  const simplest = { run: 'run', seed, faults, isMinimal: true };
  return { claim: PROMISE.name, cluster: 'sim', seed, reproducers: [], simplest };
}

describe('the identity of a bug', () => {
  it('is its symptom, under any claim and any label', () => {
    const other = bugLine(2, 'stale read', ['partition'], { claim: 'other', what: 'wrong answer' });
    const second = nightOf(2, { version: 'v2' }, [other, bugLine(3, 'lost write')]);
    expect(summarize(nightOf(1, {}, stale(1)), second)).toEqual([
      'lost-write: new',
      'stale-read: open',
    ]);
  });

  it('includes the details of the symptom, which give its name a hash', () => {
    const thrownIn = (seed: number, detail: string) =>
      bugLine(seed, '', [], {
        facts: { symptom: { kind: 'TypeError', detail }, findings: [], faults: [] },
      });
    const [first, second] = listBugs([
      nightOf(1, {}, [thrownIn(1, 'in vote'), thrownIn(2, 'in commit')]),
    ]);
    expect([first?.name, first?.title]).toEqual([
      expect.stringMatching(/^typeerror-\w{4}$/),
      'TypeError in vote',
    ]);
    expect(second?.perhaps).toEqual([first?.name]);
    expect(listBugs([nightOf(1, {}, [thrownIn(9, 'in commit')])])[0]?.name).toBe(second?.name);
  });

  it('includes whether its simplest run needs faults, and a restart', () => {
    const first = nightOf(1, { studies: [studyOf(1, 'partition')] }, stale(1));
    const later = (...faults: readonly FaultKind[]) =>
      nightOf(2, { version: 'v2', studies: [studyOf(2, ...faults)] }, stale(2));
    expect(summarize(first, later('pause', 'lossy'))).toEqual(['stale-read: open']);
    for (const night of [later('crash'), later()]) {
      expect(summarize(first, night)).toEqual(['stale-read-2: new', 'stale-read: not reproduced']);
      expect(listBugs([first, night])[0]?.perhaps).toEqual(['stale-read']);
    }
  });

  it('excludes a run that failed before any fault that the bug needs', () => {
    const first = nightOf(1, {}, [bugLine(1, 'stale read', ['crash'])]);
    expect(summarize(first, nightOf(2, { version: 'v2' }, stale(2)))[0]).toBe('stale-read-2: new');
  });

  it('does not let a rare bug hide a frequent one that looks alike', () => {
    const rare = nightOf(1, { trials: [makeTrials(100, 98)] }, stale(50, 51));
    expect(summarize(rare, frequent(2, { version: 'v2' }))).toEqual([
      'stale-read-2: new',
      'stale-read: not reproduced',
    ]);
    const usual = nightOf(
      2,
      { version: 'v2', trials: [makeTrials(100, 94)] },
      stale(1, 2, 3, 4, 5, 6),
    );
    expect(summarize(rare, usual)).toEqual(['stale-read: open']);
  });

  it('includes rare variants from its first night, but no symptom that comes later', () => {
    const withRare = (number: number, version: string, kind: string, changes = {}) => {
      const night = frequent(number, { version });
      return { ...night, failures: [bugLine(50 + number, kind, [], changes), ...night.failures] };
    };
    const first = withRare(1, 'v1', 'missed write');
    expect(listBugs([first])).toMatchObject([
      { name: 'stale-read', variants: ['missed write'], perhaps: [] },
    ]);
    expect(summarize(first, withRare(2, 'v2', 'missed write'))).toEqual(['stale-read: open']);
    expect(summarize(first, withRare(2, 'v1', 'lost write'))[0]).toBe('lost-write: new');
    // Without the frequent bug, it is a bug of its own.
    expect(summarize(first, nightOf(2, { version: 'v2' }, [bugLine(70, 'missed write')]))[0]).toBe(
      'missed-write: new',
    );
    expect(summarize(withRare(1, 'v1', 'outage', { what: 'no service' }))).toHaveLength(2);
  });

  it('is new if the symptom had vanished in between, and then the old bug is not called fixed', () => {
    const back = (number: number) =>
      nightOf(number, { version: 'v3', trials: [makeTrials(100, 99)] }, stale(70 + number));
    const nights = [frequent(1), clean(2, 'v2', 5), back(3)];
    expect(summarize(...nights)).toEqual(['stale-read-2: new', 'stale-read: not reproduced']);
    expect(summarize(...nights, back(4))).toEqual([
      'stale-read-2: open',
      'stale-read: not reproduced',
    ]);
    expect(summarize(...nights, clean(4, 'v4', 1))).toContain('stale-read: fixed');
    expect(summarize(frequent(1), clean(2, 'v2', 1), back(3))).toEqual(['stale-read: open']);
  });

  it('is new if the symptom of a fixed bug comes back', () => {
    const nights = [frequent(1), clean(2, 'v2', 44)];
    expect(summarize(...nights, frequent(3, { version: 'v3' }))).toEqual([
      'stale-read-2: new',
      'stale-read: fixed',
    ]);
    expect(summarize(...nights, frequent(3, { version: 'v2' }))).toEqual(['stale-read: new']);
  });
});

it('the id under which nights store the runs of a claim never changes', () => {
  expect(makeTrials(1).reproducer).toMatchInlineSnapshot(`"bd695d1f"`);
});

describe('the runs that prove a fix', () => {
  it('add up over nights and versions', () => {
    const nights = [frequent(1), clean(2, 'v2', 20), clean(3, 'v3', 20), clean(4, 'v3', 4)];
    expect(listBugs(nights.slice(0, 3))[0]).toMatchObject({
      state: 'not reproduced',
      proof: { passed: 40 },
    });
    expect(summarize(...nights)).toEqual(['stale-read: fixed']);
  });

  it('start again when the bug shows, and those in between lower its rate', () => {
    const again = nightOf(3, { version: 'v2', trials: [makeTrials(5, 4)] }, stale(77));
    const [bug] = listBugs([frequent(1), clean(2, 'v2', 40), again, clean(4, 'v4', 10)]);
    expect(bug).toMatchObject({ rate: { failed: 11, runs: 55 }, proof: { passed: 10 } });
  });

  it('include those of repeat', () => {
    const repeats = [
      { ...makeTrials(40), bug: 'stale-read', version: 'v2', failed: 0, isReproduced: false },
    ];
    expect(summarize({ ...frequent(1), repeats }, clean(2, 'v2', 4))).toEqual([
      'stale-read: fixed',
    ]);
  });

  it('do not count if the bug has only got another name', () => {
    const thrownIn = (detail: string) => (seed: number) =>
      bugLine(seed, '', [], {
        facts: { symptom: { kind: 'TypeError', detail }, findings: [], faults: [] },
      });
    const before = nightOf(1, { trials: [makeTrials(3, 0)] }, [1, 2, 3].map(thrownIn('in vote')));
    const renamed = nightOf(2, { version: 'v2', trials: [makeTrials(500, 499)] }, [
      thrownIn('in onVote')(4),
    ]);
    expect(listBugs([before, renamed]).map(({ state }) => state)).toEqual([
      'open',
      'not reproduced',
    ]);
  });

  it('no longer count once repeat has seen the bug, or its code is back', () => {
    const seenIn = (version: string) => [
      { ...makeTrials(0), bug: 'stale-read', version, failed: 0, isReproduced: true },
    ];
    const nights = [frequent(1), clean(2, 'v2', 44)] as const;
    const withRepeat = (version: string) => [nights[0], { ...nights[1], repeats: seenIn(version) }];
    expect(summarize(...withRepeat('v2'), clean(3, 'v2', 9))).toEqual(['stale-read: open']);
    expect(summarize(...withRepeat('v3'), clean(3, 'v4', 9))).toEqual([
      'stale-read: not reproduced',
    ]);
    expect(summarize(...withRepeat('v1'), clean(3, 'v4', 9))).toEqual(['stale-read: fixed']);
    expect(summarize(...nights, clean(3, 'v1', 0))).toEqual(['stale-read: open']);
    expect(summarize(...nights, frequent(3))).toEqual(['stale-read: open']);
  });

  it('are not demanded once no claim has the settings of the bug', () => {
    const stateWith = (changes: object) =>
      listBugs([frequent(1)], [{ ...PROMISE, ...changes }])[0]?.state;
    expect(stateWith({ name: 'renamed', faults: ['crash'] })).toBe('open');
    expect(stateWith({ settings: { reads: 'log' } })).toBe('untested');
  });
});

describe('the commits of a bug', () => {
  const found = nightOf(5, { version: 'v3', commit: 'e', trials: [makeTrials(20, 19)] }, stale(1));

  it('go back until enough runs have passed for its rate', () => {
    const [bug] = listBugs([
      clean(1, 'v0', 100, 'a'),
      clean(2, 'v1', 100, 'b'),
      clean(3, 'v2', 5, 'c'),
      clean(4, 'v3', 0, 'd'),
      found,
    ]);
    expect(bug).toMatchObject({
      firstBad: 'd',
      lastGood: { commit: 'b', runs: 105, isCertain: true },
      bisect:
        'npx splitbrain repeat stale-read; git bisect start d b && git bisect run npx splitbrain repeat stale-read --bisect',
    });
  });

  it('say so if all earlier nights are too few', () => {
    expect(listBugs([clean(1, 'v0', 9, 'a'), found])[0]?.lastGood).toEqual({
      commit: 'a',
      runs: 9,
      isCertain: false,
    });
  });

  it('give no bisection to a change that was not committed', () => {
    const dirty = { ...found, night: { ...found.night, commit: 'e+123456' } };
    expect(listBugs([clean(1, 'v0', 99, 'a'), dirty])[0]?.bisect).toBeNull();
  });
});
