import { describe, expect, it } from 'vitest';
import { type FindAncestry, makeAncestry } from '../../base/commit.ts';
import { briefBug } from '../../report/night/briefing.ts';
import { type Coverage, nameLogCheck } from '../../run/findings/coverage.ts';
import type { StoredNight } from '../night-folder.ts';
import { describeStore } from '../pages/store-rows.ts';
import { NIGHT_FORMAT, type NightRecord } from '../records.ts';
import {
  addUpNights,
  bugLine,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  planNight,
  tallyOf,
  thrownIn,
  VALID,
} from '../testing/nights.ts';
import { makeClaimReproducer } from './reproducers.ts';

const listBugs = (
  nights: readonly StoredNight[],
  findAncestry?: FindAncestry,
  claims = [PROMISE],
) => describeStore(addUpNights(nights), { ...makePromises(...claims), findAncestry }, '').bugs;
const summarize = (...nights: readonly StoredNight[]) =>
  listBugs(nights).map(({ name, isNew, state }) => `${name}: ${isNew ? 'new' : state}`);

const summarizeListed = (known: string, ...nights: readonly StoredNight[]) => {
  const promises = { ...makePromises(PROMISE), knownBugs: new Map([[known, 'https://a.test']]) };
  const { bugs } = describeStore(addUpNights(nights, promises), promises, '');
  return bugs.map(({ name, isNew, state }) => `${name}: ${isNew ? 'new' : state}`);
};

const stale = (...seeds: readonly number[]) => seeds.map((seed) => bugLine(seed, 'stale read'));
/** A night in which all ten runs showed a stale read. Then 44 runs verify a fix. */
const frequent = (number: number, changes: Partial<NightRecord> = {}) =>
  nightOf(number, { counts: [makeCount(10, 0)], ...changes }, stale(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
const clean = (number: number, version: string, runs: number, commit: string | null = null) =>
  nightOf(number, { version, commit, counts: [makeCount(runs)] });
const rule = (kind: string) =>
  ({ kind, group: 'rule', what: `broken invariant '${kind}'` }) as const;

/** A repository, such as `a ba cb`: each commit is a letter, and its parents follow it. */
function git(text: string): FindAncestry {
  const history = text.split(' ').map((word) => [...word]);
  return () => makeAncestry(history, new Map(history.map(([id = '']) => [id, id])));
}

describe.each(['lost write', 'diverged state'])('a %s that lasts', (kind) => {
  const lasting = { kind, group: 'answer', what: 'not linearizable', isLasting: true } as const;
  const name = kind.replace(' ', '-');
  const listUnexcused = (known: string, ...lines: StoredNight['failures']) => {
    const promises = { ...makePromises(PROMISE), knownBugs: new Map([[known, 'https://a.test']]) };
    const { bugs } = describeStore(addUpNights([nightOf(1, {}, lines)], promises), promises, '');
    return bugs.filter(({ link }) => link === null).map((bug) => bug.name);
  };

  it('is not excused by known stale reads, whichever shows first', () => {
    const both = bugLine(2, lasting, 'stale read');
    expect(listUnexcused('stale-read', bugLine(1, 'stale read', kind))).toEqual([]);
    expect(listUnexcused('stale-read', bugLine(1, 'stale read', kind), both)).toEqual([name]);
    expect(listUnexcused('stale-read', both, ...stale(3))).toEqual([name]);
  });

  it('is excused by its own name, with the passing answers that it causes', () => {
    expect(listUnexcused(name, bugLine(1, lasting, 'stale read'))).toEqual([]);
    expect(listUnexcused(name, bugLine(1, kind), bugLine(2, lasting))).toEqual([]);
  });
});

describe('the identity of a bug', () => {
  it('is its symptom, under any claim', () => {
    const other = { ...bugLine(2, 'stale read'), claim: 'other' };
    const second = nightOf(2, { version: 'v2' }, [other, bugLine(3, 'lost write')]);
    expect(listBugs([nightOf(1, {}, stale(1)), second])).toMatchObject([
      { name: 'stale-read', variants: ['lost write'], isNew: false },
    ]);
  });

  it('is one for a wrong answer that is once only not linearizable, and takes the clearer name', () => {
    const [vague, clear] = [bugLine(1, 'not linearizable'), bugLine(2, 'failed write took effect')];
    const only = ['failed-write-took-effect: new'];
    expect(summarize(nightOf(1, {}, [vague, clear]))).toEqual(only);
    expect(summarize(nightOf(1, {}, [clear, vague]))).toEqual(only);
    expect(summarizeListed('failed-write-took-effect', nightOf(1, {}, [clear, vague]))).toContain(
      'not-linearizable: new',
    );
  });

  it('includes the innermost function of an exception, which gives its name a hash', () => {
    const lines = [bugLine(1, thrownIn('vote')), bugLine(2, thrownIn('commit'))];
    const [first, second] = listBugs([nightOf(1, {}, lines)]);
    expect([first?.name, first?.title]).toEqual([
      expect.stringMatching(/^typeerror-\w{4}$/),
      'TypeError in vote',
    ]);
    expect(listBugs([nightOf(1, {}, lines.slice(1))])[0]?.name).toBe(second?.name);
  });

  it('includes the wrong answers of its family, but if it is listed only those that begin on its first version', () => {
    const later = (version: string) => [
      frequent(1),
      nightOf(2, { version }, [bugLine(50, 'missed write')]),
    ];
    expect(listBugs(later('v1'))).toMatchObject([
      { name: 'stale-read', variants: ['missed write'] },
    ]);
    expect(summarize(...later('v2'))).toEqual(['stale-read: open']);
    expect(summarizeListed('stale-read', ...later('v1'))).toEqual(['stale-read: open']);
    expect(summarizeListed('stale-read', ...later('v2'))[0]).toBe('missed-write: new');
  });

  it('never includes garbage beside a loss, neither in the same run nor in a stored ledger', () => {
    const garbage = bugLine(2, 'value never written');
    const both = ['lost-write: new', 'value-never-written: new'];
    const first = nightOf(1, {}, [bugLine(1, 'lost write')]);
    expect(summarize(nightOf(1, {}, [...first.failures, garbage]))).toEqual(both);
    expect(summarize(nightOf(1, {}, [bugLine(1, 'lost write', 'value never written')]))).toEqual(
      both,
    );
    const { ledger } = addUpNights([first]);
    const bugs = ledger.bugs.map((bug) => ({
      ...bug,
      symptoms: [...bug.symptoms, { kind: 'value never written' as const }],
    }));
    expect(summarize(nightOf(2, { ledger: { ...ledger, bugs } }, [garbage]))).toEqual([
      'value-never-written: new',
      'lost-write: open',
    ]);
  });

  it('joins broken rules and the wrong answers that follow them, but no others', () => {
    const lines = [
      bugLine(1, rule('log matching'), 'stale read'),
      bugLine(2, rule('election safety')),
      bugLine(3, 'lost write'),
    ];
    expect(listBugs([nightOf(1, {}, lines)])).toMatchObject([
      { name: 'log-matching', variants: ['stale read', 'election safety'] },
      { name: 'lost-write', variants: [] },
    ]);
  });

  it('is found for each finding of a run', () => {
    const hidden = nightOf(2, { version: 'v2' }, [
      bugLine(50, 'stale read', 'lost write', thrownIn('vote')),
    ]);
    expect(summarizeListed('stale-read', frequent(1), hidden)).toEqual([
      'lost-write: new',
      expect.stringMatching(/^typeerror-\w{4}: new$/),
      'stale-read: open',
    ]);
  });

  it('gives a second exception of a run no name of the first', () => {
    const names = addUpNights([nightOf(1, {}, [bugLine(1, thrownIn('vote'), thrownIn('commit'))])])
      .ledger.bugs;
    expect(names.map(({ aliases }) => aliases)).toEqual(names.map(({ name }) => [name]));
    expect(names).toHaveLength(2);
  });

  it('ties a run to its claim, also if its scenario is lost', () => {
    expect(summarize(nightOf(1, {}, [{ ...bugLine(1, 'stale read'), scenario: 'gone' }]))).toEqual([
      'stale-read: new',
    ]);
  });

  it('stays if a second mistake has its symptom, and the rate shows that', () => {
    const rare = nightOf(1, { counts: [makeCount(100, 98)] }, stale(50, 51));
    const [bug] = listBugs([rare, frequent(2, { version: 'v2' })]);
    expect(bug && briefBug(bug).facts).toContainEqual([
      'rate',
      expect.stringMatching(
        /^jumped to 10 of 10 runs of its claim, from 2 of 100 on other versions/,
      ),
    ]);
    const usual = nightOf(2, { version: 'v2', counts: [makeCount(100, 96)] }, stale(1, 2, 3, 4));
    expect(listBugs([rare, usual])[0]?.rateHere?.hasJumped).toBe(false);
  });
});

it('a bug counts as allowed only if allowedExits covers all its runs on that version', () => {
  const failed = bugLine(1, thrownIn('vote'));
  const allowed = { ...bugLine(2, thrownIn('vote')), isAllowed: true } as const;
  const isAllowedAfter = (...lines: StoredNight['failures']) =>
    listBugs([nightOf(1, {}, [failed]), nightOf(2, { version: 'v2' }, lines)])[0]?.isAllowed;
  expect(isAllowedAfter(allowed)).toBe(true);
  expect(isAllowedAfter(failed, allowed)).toBeUndefined();
  expect(isAllowedAfter(allowed, failed)).toBeUndefined();
});

it('the id under which nights store the runs of a claim never changes', () => {
  expect(makeCount(1).reproducer).toMatchInlineSnapshot(`"bd695d1f"`);
});

describe('a bug is new', () => {
  it('until a night has finished with it', () => {
    const next = frequent(2, { version: 'v2' });
    expect(summarize(frequent(1, { endedAt: null }), next)).toEqual(['stale-read: new']);
    expect(summarize(frequent(1), next)).toEqual(['stale-read: open']);
  });

  it('when it returns, and has no scenario then', () => {
    const short = {
      ...makeClaimReproducer(bugLine(0, 'x')),
      id: 'short',
      source: 'simplest',
    } as const;
    const { ledger } = addUpNights([frequent(1), clean(2, 'v2', 44)]);
    const bugs = ledger.bugs.map((bug) => ({ ...bug, reproducers: [...bug.reproducers, short] }));
    const back = frequent(3, { version: 'v3', ledger: { ...ledger, bugs } });
    expect(addUpNights([back]).ledger.bugs).toMatchObject([{ reproducers: [{ source: 'claim' }] }]);
    expect(summarize(back)).toEqual(['stale-read: new']);
    const both = [bugLine(1, 'stale read', 'missed write')];
    expect(summarize({ ...back, failures: both })).toEqual(['stale-read: new']);
    expect(summarizeListed('stale-read', back)).toEqual(['stale-read-b: new', 'stale-read: fixed']);
  });

  it('after a revert, and fixed when the fix lands again', () => {
    const nights = [frequent(1), clean(2, 'v2', 44), frequent(3)];
    expect(summarize(...nights)).toEqual(['stale-read: new']);
    expect(summarize(...nights, clean(4, 'v2', 0))).toEqual(['stale-read: fixed']);
    expect(summarize(...nights, clean(4, 'v3', 0))).toEqual(['stale-read: not reproduced']);
  });
});

describe('the runs that verify a fix', () => {
  it('add up over nights and versions', () => {
    const nights = [frequent(1), clean(2, 'v2', 20), clean(3, 'v3', 20), clean(4, 'v3', 4)];
    expect(listBugs(nights.slice(0, 3))[0]).toMatchObject({
      state: 'not reproduced',
      proof: { passed: 40 },
    });
    expect(summarize(...nights)).toEqual(['stale-read: fixed']);
  });

  it('start again when the bug shows, and those in between lower its rate', () => {
    const again = nightOf(3, { version: 'v2', counts: [makeCount(5, 4)] }, stale(77));
    const [bug] = listBugs([frequent(1), clean(2, 'v2', 40), again, clean(4, 'v4', 10)]);
    expect(bug).toMatchObject({ rate: { failed: 11, runs: 55 }, proof: { passed: 10 } });
  });

  it('include those of repeat, unless that has seen the bug', () => {
    const repeated = (isReproduced: boolean) => ({
      ...frequent(1),
      repeats: [
        {
          ...makeCount(40),
          format: NIGHT_FORMAT,
          bug: 'stale-read',
          version: 'v2',
          failed: 0,
          isReproduced,
        },
      ],
    });
    expect(summarize(repeated(false), clean(2, 'v2', 4))).toEqual(['stale-read: fixed']);
    expect(summarize(repeated(true), clean(2, 'v2', 4))).toEqual(['stale-read: open']);
    expect(summarize(repeated(true), clean(2, 'v3', 4))).toEqual(['stale-read: not reproduced']);
  });

  it('of a broken rule must have checked that rule', () => {
    const found = nightOf(1, { counts: [makeCount(1, 0)] }, [bugLine(1, rule('log matching'))]);
    const stateWith = (unchecked: string) =>
      listBugs([
        found,
        nightOf(2, {
          version: 'v2',
          counts: [{ ...makeCount(500), without: { [unchecked]: 500 } }],
        }),
      ])[0]?.state;
    expect([stateWith('election safety'), stateWith('log matching')]).toEqual([
      'fixed',
      'not reproduced',
    ]);
  });

  it('need other code than that of the bug, and another commit or a change of the tree', () => {
    const stateOn = (changes: Partial<NightRecord>) => {
      const later = nightOf(2, { version: 'v2', counts: [makeCount(99)], ...changes });
      return listBugs([frequent(1, { code: 'c1', commit: 'a' }), later])[0]?.state;
    };
    expect(stateOn({ code: 'c1', commit: 'b' })).toBe('open');
    expect(stateOn({ code: 'c2', commit: 'a' })).toBe('not reproduced');
    expect(stateOn({ code: 'c2', commit: 'a+123456' })).toBe('fixed');
  });

  it('are not demanded once no claim has the settings of the bug', () => {
    const stateWith = (changes: object) =>
      listBugs([frequent(1)], undefined, [{ ...PROMISE, ...changes }])[0]?.state;
    expect(stateWith({ name: 'renamed', faults: ['crash'] })).toBe('open');
    expect(stateWith({ settings: { reads: 'log' } })).toBe('untested');
  });
});

describe('with branches', () => {
  const repository = git('a ba cb db ecd fa');
  const nights = [frequent(1, { commit: 'b' }), clean(2, 'fix', 44, 'c')];
  const rowOn = (commit: string, findAncestry?: FindAncestry) =>
    listBugs([...nights, clean(3, 'v3', 0, commit)], findAncestry)[0];

  it('a fix counts only where it was merged, and a bug only where it came from', () => {
    expect(['d', 'e', 'f'].map((commit) => rowOn(commit, repository)?.state)).toEqual([
      'not reproduced',
      'fixed',
      'other branch',
    ]);
    expect(rowOn('e', repository)).toMatchObject({
      isByOrder: false,
      fixedIn: { after: 'b', commit: 'c' },
    });
  });

  it('a bug of another branch is tried in containers too, because a squash may have brought it', () => {
    const line = { ...bugLine(1, 'stale read'), cluster: 'docker' } as const;
    const nights = [nightOf(1, { commit: 'b' }, [line]), clean(2, 'v2', 0, 'f')];
    const offer = { cluster: 'docker', hasTimeForBugs: true, findAncestry: repository } as const;
    const { state, job } = planNight(nights, offer);
    expect(state.bugs).toMatchObject([{ state: 'other branch' }]);
    expect(job).toMatchObject({ why: 'bug' });
  });

  it('runs from before a change that was not committed verify no fix of it', () => {
    const dirty = [
      clean(1, 'good', 99, 'b'),
      frequent(2, { commit: 'a+123456' }),
      clean(3, 'v3', 0, 'c'),
    ];
    expect(listBugs(dirty, repository)[0]?.state).toBe('not reproduced');
  });

  it('the order of nights decides if Git cannot, and the words say so', () => {
    const row = rowOn('d');
    expect(row && briefBug(row).facts[0]?.[1]).toMatch(
      /^fixed in b\.\.c: .* based on the order of the nights$/,
    );
  });
});

describe('the commits of a bug', () => {
  const found = nightOf(5, { version: 'v3', commit: 'e', counts: [makeCount(20, 19)] }, stale(1));

  it('go back until enough runs have passed for its rate', () => {
    const earlier = [
      clean(1, 'v0', 100, 'a'),
      clean(2, 'v1', 100, 'b'),
      clean(3, 'v2', 5, 'c'),
      clean(4, 'v3', 0, 'd'),
    ];
    expect(listBugs([...earlier, found])[0]).toMatchObject({
      firstBad: 'd',
      lastGood: { commit: 'b', runs: 105, isCertain: true },
      bisect:
        'npx splitbrain repeat stale-read; git bisect start d b && git bisect run npx splitbrain repeat stale-read --bisect',
    });
  });

  it('are none whose runs did not check what has found it', () => {
    const check = nameLogCheck('diverged');
    const logged = { kind: 'log finding', what: 'log finding', check };
    const findGood = (coverage: Coverage) => {
      const tallies = [tallyOf(PROMISE, { ...VALID, coverage })];
      const before = nightOf(4, { commit: 'd', counts: [makeCount(99)], tallies });
      return listBugs([before, { ...found, failures: [bugLine(1, logged)] }])[0]?.lastGood?.commit;
    };
    expect([findGood({}), findGood({ [check]: 1 })]).toEqual([undefined, 'd']);
  });

  it('say so if all earlier nights are too few', () => {
    expect(listBugs([clean(1, 'v0', 9, 'a'), found])[0]?.lastGood).toMatchObject({
      commit: 'a',
      runs: 9,
      isCertain: false,
    });
  });

  it('give no command to bisect if no earlier run has looked for it', () => {
    expect(listBugs([clean(1, 'v0', 0, 'a'), found])[0]).toMatchObject({ bisect: null });
  });

  it('are none of the same store, if only the settings of the checker have changed', () => {
    const findGood = (code: string) => {
      const before = nightOf(4, { version: 'v2', code, commit: 'd', counts: [makeCount(99)] });
      const changed = { ...found, night: { ...found.night, code: 'today' } };
      return listBugs([before, changed])[0]?.lastGood?.commit;
    };
    expect([findGood('today'), findGood('yesterday')]).toEqual([undefined, 'd']);
  });

  it('are none whose tree had changes, that is gone, or that is on another branch', () => {
    const dirty = { ...found, night: { ...found.night, commit: 'e+123456' } };
    expect(listBugs([clean(1, 'v0', 99, 'a'), dirty])[0]).toMatchObject({
      firstBad: null,
      bisect: null,
    });
    for (const commit of ['a+123456', 'x', 'b']) {
      const [bug] = listBugs([clean(1, 'v0', 99, commit), found], git('a ba ea'));
      expect(bug).toMatchObject({ firstBad: 'e', lastGood: null });
    }
  });

  it('are those of its return', () => {
    const nights = [
      frequent(1, { commit: 'a' }),
      clean(2, 'v2', 99, 'b'),
      frequent(3, { commit: 'c' }),
    ];
    expect(listBugs(nights)[0]).toMatchObject({ firstBad: 'c', lastGood: { commit: 'b' } });
  });
});
