import { describe, expect, it } from 'vitest';
import { KV_RULE_SOURCES, KV_RULES, type KvRules } from './rules.ts';
import { KvStore } from './store.ts';

const MINUTE = 60_000;
const START = 1_700_000_000_000;

/** What clients are answered in a typical history, and what is in the store and its snapshot. */
function runHistory(override: Partial<KvRules> = {}) {
  const store = new KvStore({ ...KV_RULES, ...override });
  let index = 1;
  store.apply(index, { command: { op: 'open' }, at: START, timeoutMs: 10 * MINUTE });
  const ask = (name: string, session: number, seq: number, minute: number) => {
    index += 1;
    const command = { op: 'append', key: 'x', value: name } as const;
    const result = store.apply(index, { session, seq, command, at: START + minute * MINUTE });
    return result.ok ? 'ok' : result.error;
  };
  const answers = {
    first: ask('first', 1, 1, 1),
    again: ask('again', 1, 1, 2),
    second: ask('second', 1, 2, 9),
    late: ask('late', 1, 1, 9),
    foreign: ask('foreign', 7, 1, 18.8),
    // The session expired at minute 19, but the sweep comes with the next full minute. The next
    // leader's clock is slow.
    ahead: ask('ahead', 7, 2, 19.5),
    behind: ask('behind', 1, 3, 18),
  };
  const applied = store.get('x');
  const put = (key: string, value: number) => {
    index += 1;
    store.apply(index, { command: { op: 'put', key, value } });
  };
  put('zero', 0);
  const capture = store.capture();
  put('later', 1);
  const snapshot = capture.next(100)?.join('\n');
  return { answers, applied, zero: store.get('zero'), holdsLater: snapshot?.includes('later') };
}

const EXPECTED = {
  answers: {
    first: 'ok',
    again: 'ok',
    second: 'ok',
    late: 'stale_sequence',
    foreign: 'unknown_session',
    ahead: 'unknown_session',
    behind: 'unknown_session',
  },
  applied: ['first', 'second'],
  zero: 0,
  holdsLater: false,
};

describe('the rules of the state machine', () => {
  it.each(Object.entries(KV_RULE_SOURCES))('%s has a source', (_rule, source) => {
    expect(source).toMatch(/§\d|thesis \d/);
  });

  it('all have a source', () => {
    expect(Object.keys(KV_RULE_SOURCES).sort()).toEqual(Object.keys(KV_RULES).sort());
  });

  it('apply each command of a session once, and none of an unknown session', () => {
    expect(runHistory()).toEqual(EXPECTED);
  });

  const mutants: {
    override: Partial<KvRules>;
    wrong: Partial<ReturnType<typeof runHistory>>;
  }[] = [
    {
      override: { refusesUnknownSession: false },
      wrong: { applied: ['first', 'second', 'foreign', 'ahead', 'behind'] },
    },
    { override: { refusesSequence: () => false }, wrong: { applied: ['first', 'second', 'late'] } },
    { override: { repeatsAnswer: () => false }, wrong: { applied: ['first', 'again', 'second'] } },
    {
      override: { repeatedAnswer: () => ({ ok: false, error: 'mismatch' }) },
      wrong: { answers: { ...EXPECTED.answers, again: 'mismatch' } },
    },
    {
      override: { sessionKey: () => 1 },
      wrong: { answers: { ...EXPECTED.answers, foreign: 'stale_sequence' } },
    },
    { override: { isAbsent: (value) => !value }, wrong: { zero: null } },
    { override: { snapshotsOneMoment: false }, wrong: { holdsLater: true } },
    {
      override: { replicatedTimeMs: (_knownMs, leaderMs) => leaderMs },
      wrong: { applied: ['first', 'second', 'behind'] },
    },
    {
      override: { hasExpired: () => false },
      wrong: { answers: { ...EXPECTED.answers, behind: 'ok' } },
    },
  ];

  it.each(mutants.map((mutant) => ({ rule: Object.keys(mutant.override).join(), ...mutant })))(
    'have an effect if $rule is broken',
    ({ override, wrong }) => {
      expect(runHistory(override)).toMatchObject(wrong);
      expect(runHistory(override)).not.toEqual(EXPECTED);
    },
  );

  it('all have a mutant', () => {
    const rules = mutants.flatMap(({ override }) => Object.keys(override));
    expect(rules.sort()).toEqual(Object.keys(KV_RULES).sort());
  });
});
