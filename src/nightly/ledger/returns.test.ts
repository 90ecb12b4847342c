/** What a listed bug excuses, and what happens when a bug returns, outside the simulator. */

import { describe, expect, it } from 'vitest';
import type { FindAncestry } from '../../base/commit.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { type FoundSymptom, toOwnKind } from '../../run/findings/symptom.ts';
import { findClaimId, makeFileReproducer } from '../bugs/reproducers.ts';
import type { StoredNight } from '../night-folder.ts';
import {
  type FailureFacts,
  type FailureLine,
  NIGHT_FORMAT,
  type NightRecord,
  type Reproducer,
  type RunResult,
  type Study,
} from '../records.ts';
import { describeBug } from '../repeat/subject.ts';
import {
  addUpNights,
  bugLine,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { LedgerWriter } from './ledger-writer.ts';
import { Lineage } from './lineage.ts';

type Found = Parameters<typeof bugLine>[1];

const cluster = 'docker';
const tallies = [tallyOf(PROMISE, VALID)];
const lasting = (kind: FoundSymptom['kind']): FoundSymptom => ({
  kind,
  group: 'answer',
  what: VIOLATION.what,
  isLasting: true,
});
const rule = (kind: string): FoundSymptom => ({ kind: toOwnKind(kind), group: 'rule', what: kind });
const LOSS = lasting('lost write');
const NOTHING_KNOWN = { listed: [], fixed: [], quiet: {} };

function fail(seed: number, kind: string, first: Found, ...more: Found[]): FailureLine {
  const line = bugLine(seed, first, ...more);
  return {
    ...line,
    cluster,
    facts: { ...(line.facts as FailureFacts), faults: kind.split('+').map(toKind) },
  };
}

function scenarioOf(kind: string): Reproducer {
  const file = { kind, run: { seed: 1 } };
  return {
    ...makeFileReproducer(file, 'simplest', lineOf(1, { cluster })),
    trigger: kind.split('+').map(toKind),
  };
}

const night = (number: number, lines: readonly FailureLine[], changes: Partial<NightRecord> = {}) =>
  nightOf(number, { version: `v${number}`, tallies, ...changes }, lines);

/** A night in which a bug shows after one kind of fault, and then five times in its scenario. */
function shrunk(
  number: number,
  bug: string,
  kind: string,
  found: Found,
  more: Partial<Study> = {},
) {
  const scenario = scenarioOf(kind);
  const simplest = { run: `${number}/shrunk/a`, seed: 1, faults: [toKind(kind)], isMinimal: true };
  const study = { bug, claim: PROMISE.name, seed: number, reproducers: [scenario], simplest };
  const runs = [1, 2, 3, 4, 5].map((at) => ({
    ...fail(100 + at, kind, found),
    scenario: scenario.id,
  }));
  return night(number, [fail(number, kind, found), ...runs], {
    studies: [{ ...study, cluster, ...more }],
    counts: [{ reproducer: scenario.id, runs: 5, passed: 0 }],
  });
}

/**
 * A night in which the scenario of a crash has passed five times, and two random runs with these
 * faults.
 */
function passing(number: number, ...kinds: readonly string[]) {
  const withFaults = Object.fromEntries(['', 'crash', ...kinds].map((kind) => [kind, 2]));
  const claimId = findClaimId(lineOf(1, { cluster }));
  const counts = [
    { reproducer: scenarioOf('crash').id, runs: 5, passed: 5 },
    { reproducer: 'usual', claimId, runs: 2, passed: 2, withFaults },
  ];
  return night(number, [], { counts });
}

function listing(...names: readonly string[]) {
  const knownBugs = new Map(names.map((name) => [name, 'https://a.example']));
  return { ...makePromises(PROMISE), knownBugs };
}
const judge = (nights: readonly StoredNight[], ...listed: readonly string[]) =>
  pageOf(nights, listing(...listed)).sentence;

describe('a listed bug with a scenario', () => {
  it('excuses its family after its faults, and nothing without them', () => {
    const judgeAfter = (kind: string) =>
      judge(
        [shrunk(1, 'lost-write', 'crash', LOSS), night(2, [fail(9, kind, 'stale read')])],
        'lost-write',
      );
    expect(judgeAfter('crash+pause')).toMatch(/^valid/);
    expect(judgeAfter('pause')).toBe('violation: 1 new bug: stale-read');
  });

  it('excuses no later rule or wrong answer if it is a broken rule', () => {
    const first = shrunk(1, 'two-leaders', 'crash', rule('two leaders'));
    const judgeAfter = (line: FailureLine) => judge([first, night(2, [line])], 'two-leaders');
    expect(judgeAfter(fail(9, 'crash', rule('two leaders')))).toMatch(/^valid/);
    expect(judgeAfter(fail(9, 'crash', rule('log matching')))).toMatch(/1 new bug: log-matching$/);
    expect(judgeAfter(fail(9, 'crash', rule('two leaders'), LOSS))).toMatch(
      /1 new bug: lost-write$/,
    );
  });

  it('excuses no lasting loss after its faults if it is a brief answer', () => {
    const first = shrunk(1, 'stale-read', 'crash', 'stale read');
    expect(judge([first, night(2, [fail(9, 'crash', LOSS)])], 'stale-read')).toMatch(/^violation/);
  });
});

describe('a failure without the faults of its scenario', () => {
  const first = shrunk(1, 'lost-write', 'crash', LOSS);
  const stray = fail(50, 'partition', 'stale read');
  const nights = (...kinds: readonly string[]) => [2, 3, 4].map((day) => passing(day, ...kinds));

  it.each([
    ['after', [...first.failures, stray]],
    ['before', first.failures.toSpliced(1, 0, stray)],
  ])('waits for three quiet nights, if it came %s the search', (_, failures) => {
    const both = { ...first, failures };
    expect(judge([both, ...nights('partition').slice(0, 2)])).toMatch(
      /^inconclusive: .*One of its failures has no scenario, so it must stay absent for 1 more night/,
    );
    expect(judge([both, ...nights('partition')])).toMatch(/^valid: (?!.*fixed).*lost-write/);
    expect(judge([both, ...nights()])).toMatch(/^inconclusive/);
  });

  it('is fixed by the passes of a scenario of its own', () => {
    const whole = makeFileReproducer({ run: { seed: 2 } }, 'original', lineOf(2, { cluster }));
    const reproducers = [whole, scenarioOf('partition')];
    const second = shrunk(2, 'lost-write', 'partition', LOSS, { reproducers });
    const both = { ...first, failures: [...first.failures, stray] };
    const fixed = passing(3, 'partition');
    const counts = [
      ...fixed.night.counts,
      { reproducer: scenarioOf('partition').id, runs: 5, passed: 5 },
    ];
    expect(judge([both, second, fixed])).toMatch(/^inconclusive: lost-write is not verified/);
    expect(judge([both, second, night(3, [], { counts })])).toMatch(/^valid: .*fixed: lost-write/);
  });

  it('counts also if repeat has seen it', () => {
    const none = { format: NIGHT_FORMAT, reproducer: '', runs: 0, passed: 0, failed: 0 };
    const line = { ...none, bug: 'lost-write', version: 'v1', isReproduced: true };
    const repeats = [{ ...line, failedAfter: [['pause' as const]] }];
    expect(judge([{ ...first, repeats }, passing(2, 'pause')])).toMatch(/has no scenario/);
  });

  it('does not let a listed bug hide its return after those nights', () => {
    const both = { ...first, failures: [...first.failures, stray] };
    const quiet = [both, ...nights('partition')].map((stored, at) =>
      at === 0 ? { ...stored, night: { ...stored.night, known: NOTHING_KNOWN } } : stored,
    );
    expect(judge([...quiet, night(5, [fail(9, 'crash', LOSS)])], 'lost-write')).toMatch(
      /^violation: 1 new bug: lost-write-b/,
    );
  });
});

it('a failure with only some faults of its scenario needs random runs with its own', () => {
  const first = shrunk(1, 'lost-write', 'crash+skew', LOSS);
  const both = { ...first, failures: [...first.failures, fail(50, 'crash+pause', LOSS)] };
  const pass = (...kinds: readonly string[]) => {
    const [, random] = passing(2, ...kinds).night.counts;
    const own = { reproducer: scenarioOf('crash+skew').id, runs: 5, passed: 5 };
    return night(2, [], { counts: random ? [own, random] : [] });
  };
  expect(judge([both, pass()])).toMatch(/^inconclusive: .* did not inject a fault .*\(pause\)/);
  expect(judge([both, pass('pause')])).toMatch(/^valid: .*fixed: lost-write/);
});

it.each([
  ['in the middle of a run', 'write executed twice'],
  ['in a final read', lasting('write executed twice')],
])('a listed write that has failed and taken effect excuses its retry %s', (_, found) => {
  const name = 'failed-write-took-effect';
  const first = shrunk(1, name, 'crash', 'failed write took effect');
  expect(judge([first, night(2, [fail(9, 'crash', found)])], name)).toMatch(/^valid/);
  expect(judge([first, night(2, [fail(9, 'crash', LOSS)])], name)).toMatch(/^violation/);
});

describe('a fixed bug that returns', () => {
  const [found, fixed] = [shrunk(1, 'lost-write', 'crash', LOSS), passing(2)];
  const back = (number: number) => night(number, [fail(9, 'crash+partition', LOSS)]);

  it('is new if it is listed, also if repeat has seen it first', () => {
    const line = { format: NIGHT_FORMAT, bug: 'lost-write', version: 'v3', reproducer: '' };
    const repeats = [
      { ...line, runs: 1, passed: 0, failed: 1, isReproduced: true, hasReturned: true },
    ];
    for (const second of [fixed, { ...fixed, repeats }])
      expect(judge([found, second, back(3)], 'lost-write')).toMatch(/1 new bug: lost-write-b$/);
  });

  it('is not hidden by a listed bug of its family', () => {
    const stale = shrunk(3, 'stale-read', 'partition', 'stale read');
    expect(judge([found, fixed, stale, back(4)], 'stale-read')).toMatch(/1 new bug: lost-write$/);
  });

  it('on a branch stays fixed on main', () => {
    const findAncestry = (() => ({
      has: () => true,
      isRewritten: () => false,
      isAncestor: (a: string, b: string) => b.startsWith(a),
    })) as unknown as FindAncestry;
    const commits = ['a', 'ab', 'abX', 'abc'];
    const nights = [found, fixed, back(3), night(4, [])].map((stored, at) => ({
      ...stored,
      night: { ...stored.night, commit: commits[at] ?? null },
    }));
    expect(pageOf(nights, { ...listing(), findAncestry }).verdict).toBe('valid');
  });

  it('can still be reproduced on the code that failed', () => {
    const { ledger } = addUpNights([found, fixed, night(3, [])], listing('lost-write'));
    const lineage = new Lineage(ledger, found.night);
    const identities = ledger.bugs.map((bug) =>
      describeBug(bug, ledger, lineage).identify(fail(1, 'crash', LOSS) as unknown as RunResult),
    );
    expect(identities).toEqual(['subject']);
  });
});

describe('a listed bug without a scenario that returns after a quiet night, and shrinks', () => {
  const before = [night(1, [fail(1, 'crash', LOSS)]), passing(2)];
  const replaced = shrunk(3, 'lost-write', 'crash', LOSS, { replaces: 'lost-write' });

  it('is new, and so is the return of its successor', () => {
    expect(judge([...before, replaced], 'lost-write')).toMatch(/1 new bug: lost-write-b$/);
    const nights = [...before, replaced, passing(4), night(5, [fail(9, 'crash', LOSS)])];
    expect(judge(nights, 'lost-write')).toMatch(/1 new bug: lost-write-b$/);
  });

  it('gives its successor the scenario, also during a night that has shrunk an older run', () => {
    const { ledger } = addUpNights(before, listing('lost-write'));
    const known = { listed: ['lost-write'], fixed: [], quiet: {} };
    const stored = { ...replaced, night: { ...replaced.night, known }, failures: [] };
    const ledgerWriter = new LedgerWriter(ledger, stored);
    for (const line of replaced.failures.slice(1)) ledgerWriter.enter(line, stored.night);
    const { bugs } = ledgerWriter.read(stored);
    expect(bugs.map(({ name, simplest }) => [name, simplest?.faults])).toEqual([
      ['lost-write', undefined],
      ['lost-write-b', ['crash']],
    ]);
  });
});
