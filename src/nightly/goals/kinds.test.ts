import { describe, expect, test } from 'vitest';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import type { FailureLine, NextJob, NightRecord, Reproducer, StoredNight } from '../records.ts';
import { chooseJob } from '../schedule/choose-job.ts';
import { judgeNight, listBlockers } from '../state/verdict.ts';
import {
  BROKEN,
  bugLine,
  lineOf,
  makeSlot,
  nightOf,
  PROMISE,
  planNight,
  tallyOf,
  thrownIn,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';

type Offer = NonNullable<Parameters<typeof planNight>[1]>;

const LINK = 'https://example.com/1';
const cluster = 'docker';
const claims = [PROMISE, BROKEN];
const checked = [tallyOf(BROKEN, VIOLATION)];
const enough = [...checked, tallyOf(PROMISE, VALID)];
const TOUR: NextJob = {
  claim: PROMISE.name,
  cluster,
  why: 'new seed',
  tour: { classics: ['rivals'], minMs: 0, limitMs: 1 },
};

const real = (line: FailureLine): FailureLine => ({ ...line, cluster });
const stale = real(bugLine(7, 'stale read'));
const panic = real(bugLine(8, thrownIn('vote')));
const error = real(lineOf(9, { verdict: 'error', what: 'no port' }));
const doubt = real(
  lineOf(10, {
    verdict: 'inconclusive',
    doubted: {
      symptoms: [{ kind: 'outage', doubt: 'slow store', reason: 'no service' }],
      faults: [],
      scenario: {},
    },
  }),
);
const usualId = makeClaimReproducer(stale).id;
const scenario: Reproducer = {
  ...makeClaimReproducer(stale),
  id: 'short',
  source: 'simplest',
  trigger: [],
  file: { run: { seed: 1 } },
};

/** A night that has found `stale-read`, and shrunk it to a scenario that failed so often. */
function shrunk(failures: number, ...others: readonly FailureLine[]): StoredNight {
  const simplest = { run: 'a/shrunk/b', seed: 1, faults: [], isMinimal: true };
  const study = { ...stale, bug: 'stale-read', reproducers: [scenario, scenario], simplest };
  const lines = Array.from({ length: failures }, (_, at) => ({
    ...stale,
    seed: 100 + at,
    scenario: scenario.id,
    run: 'kept',
  }));
  return nightOf(1, { tallies: checked, studies: [study] }, [stale, ...lines, ...others]);
}

const tonight = (changes: Partial<NightRecord>, ...lines: readonly FailureLine[]) =>
  nightOf(2, { tallies: checked, ...changes }, lines);
const passes = (runs: number, passed = runs) => [{ reproducer: scenario.id, runs, passed }];
const changed = (changes: Partial<NightRecord> = {}, ...lines: readonly FailureLine[]) =>
  tonight({ version: 'v2', ...changes }, ...lines);
const red = (...lines: readonly FailureLine[]) => nightOf(1, { tallies: checked }, lines);
const replayed = (line: FailureLine): FailureLine => ({
  ...line,
  verdict: 'valid',
  isRepeated: true,
});

/** Each goal that has a run to offer, in the order in which they get it. */
function listWishes(nights: readonly StoredNight[], changes: Offer = {}): readonly string[] {
  const offer = { claims, cluster, hasTimeForBugs: true, ...changes } as const;
  const { goals } = planNight(nights, offer).state;
  return goals
    .filter((goal) => goal.nextJob(makeSlot(offer)) !== null)
    .map(({ kind, subject }) => (subject.type === 'bug' ? `${kind}: ${subject.name}` : kind));
}

describe('the next run', () => {
  const known = { knownBugs: new Map([['stale-read', LINK]]) };
  const spent = { hasTimeForBugs: false };
  const firstLap = { planTour: () => TOUR };
  const laterLap = { planTour: (isUrgent: boolean) => (isUrgent ? null : TOUR) };

  test.each<[string, readonly StoredNight[], Offer, readonly string[]]>([
    ['a first night', [nightOf(1)], {}, ['self-check', 'evidence']],
    ['a second runtime', [nightOf(1)], { isMain: false }, ['evidence']],
    ['a later lap', [red()], laterLap, ['laps', 'evidence']],
    [
      'the first lap, between the self-check and the work on bugs',
      [shrunk(1), tonight({ tallies: [] })],
      firstLap,
      ['replay: stale-read', 'self-check', 'first lap', 'rate: stale-read', 'laps', 'evidence'],
    ],
    [
      'an open bug and an error, before the self-check',
      [red(stale, error), tonight({ tallies: [] })],
      {},
      ['replay: stale-read', 'retry', 'self-check', 'evidence'],
    ],
    [
      'the same when bugs have had their time',
      [red(stale, error), tonight({ tallies: [] })],
      spent,
      ['retry', 'self-check', 'evidence'],
    ],
    [
      'a scenario without a rate, beside a doubt and a later lap',
      [shrunk(1, doubt)],
      laterLap,
      ['rate: stale-read', 'doubt', 'laps', 'evidence'],
    ],
    ['a bug with a scenario and a rate', [shrunk(5)], {}, ['evidence']],
    [
      'changed code',
      [shrunk(5), changed()],
      {},
      ['replay: stale-read', 'urgent fix: stale-read', 'evidence'],
    ],
    [
      'a fix that the verdict waits for, beyond the time of bugs',
      [shrunk(5), changed({ counts: passes(1) })],
      spent,
      ['urgent fix: stale-read', 'evidence'],
    ],
    [
      'a fix whose runs mostly count for nothing',
      [shrunk(5), changed({ counts: passes(9, 1) })],
      {},
      ['fix: stale-read', 'evidence'],
    ],
    [
      'the same beyond the time of bugs',
      [shrunk(5), changed({ counts: passes(9, 1) })],
      spent,
      ['evidence'],
    ],
    [
      'the fix of a known bug, after a doubt and the quiet night of another bug',
      [shrunk(5, panic, doubt), changed({ counts: passes(1) }, replayed(panic))],
      known,
      ['doubt', 'quiet nights: typeerror-a9e7', 'fix: stale-read', 'evidence'],
    ],
    [
      'a known bug without a scenario, on changed code',
      [red(stale), changed({}, replayed(stale))],
      known,
      ['quiet nights of a known bug: stale-read', 'evidence'],
    ],
    [
      'a night that is quiet already',
      [
        red(stale),
        changed({ counts: [{ reproducer: usualId, runs: 1, passed: 1 }] }, replayed(stale)),
      ],
      {},
      ['evidence'],
    ],
  ])('of %s', (_, nights, offer, wishes) => {
    expect(listWishes(nights, offer)).toEqual(wishes);
  });

  test('is that of the next goal, if a more urgent one does not fit', () => {
    const offer = { claims, cluster, hasTimeForBugs: true } as const;
    const { goals } = planNight([red(stale), tonight({ tallies: [] })], offer).state;
    const choose = (...tooLong: readonly string[]) =>
      chooseJob(goals, makeSlot(offer), ({ why }) => (tooLong.includes(why) ? null : why));
    expect(choose()).toBe('failed before');
    expect(choose('failed before')).toBe('expected violation');
    expect(choose('failed before', 'expected violation', 'evidence')).toBeNull();
  });

  test('with --claim is for no other claim, and for none of its bugs', () => {
    const other = { ...PROMISE, name: 'other', settings: { sync: 'off' } };
    const offer = { claims: [other], skippedClaims: [PROMISE], onlyClaim: 'other' };
    const { goals } = planNight([red(stale), tonight({ onlyClaim: 'other' })], offer).state;
    const types = ['bug', 'claim'];
    const subjects = goals.map(({ subject }) => subject).filter(({ type }) => types.includes(type));
    expect(subjects).toEqual([{ type: 'claim', name: 'other' }]);
  });
});

describe('the verdict', () => {
  const lost = { damage: { file: 'night.json', isRecovered: false } };

  test.each<[string, readonly StoredNight[], string, readonly string[]]>([
    ['all goals met', [nightOf(1, { tallies: enough })], 'valid', []],
    ['no evidence', [red()], 'inconclusive', ['evidence']],
    ['no self-check', [nightOf(1, { tallies: enough.slice(1) })], 'error', ['self-check']],
    ['a night that goes on', [nightOf(1, { endedAt: null })], 'inconclusive', ['end', 'evidence']],
    ['an error and a doubt', [red(doubt, error)], 'error', ['no error', 'doubt', 'evidence']],
    ['an open bug and an error', [red(stale, error)], 'violation', ['no error', 'evidence']],
    [
      'a fix that is not verified',
      [shrunk(5), changed({ tallies: enough })],
      'inconclusive',
      ['urgent fix', 'evidence'],
    ],
    [
      'a crash without a scenario, on changed code',
      [red(panic), changed({ tallies: enough })],
      'inconclusive',
      ['quiet nights'],
    ],
    [
      'lost records',
      [{ ...red(), ...lost }, tonight({})],
      'inconclusive',
      ['lost records', 'evidence'],
    ],
  ])('with %s', (_, nights, verdict, blockers) => {
    const { state } = planNight(nights, { claims });
    expect([judgeNight(state), listBlockers(state.goals).map(({ kind }) => kind)]).toEqual([
      verdict,
      blockers,
    ]);
  });

  test('counts a goal as met only if its progress is whole', () => {
    const goals = [0.999, Number.NaN, 1].map(
      (progress) => ({ progress, blocks: 'error' }) as const,
    );
    expect(listBlockers(goals)).toEqual(goals.slice(0, 2));
  });

  test('names the claim that needs the most time', () => {
    const slow = { ...PROMISE, name: 'slow', evidence: { ...PROMISE.evidence, operations: 900 } };
    const quick = { ...slow, name: 'quick', evidence: { ...PROMISE.evidence, operations: 200 } };
    const tallies = [tallyOf(quick, VALID), tallyOf(slow, VALID)];
    const { goals } = planNight([nightOf(1, { tallies })], { claims: [quick, slow] }).state;
    expect(listBlockers(goals).map(({ subject }) => subject.name)).toEqual(['slow', 'quick']);
  });
});
