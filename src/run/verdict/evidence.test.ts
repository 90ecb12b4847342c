import { expect, it } from 'vitest';
import { type Finding, makeFindingKey } from '../findings/finding.ts';
import { failsLike } from './evidence.ts';

/** A violation whose reasons all have the same text. */
function violate(...found: readonly Finding[]) {
  const traced = found.flatMap((one) =>
    one.kind === 'trace finding'
      ? {
          invariant: one.invariant,
          isAtStart: one.isAtStart,
          atNs: null,
          message: one.detail,
          events: [],
        }
      : [],
  );
  return {
    verdict: 'violation',
    reasons: found.map(() => 'the same words: for everything'),
    findings: found.map((one) => ({ kind: one.kind, key: makeFindingKey(one) })),
    check: null,
    invariants: { events: 9, unread: [], diskFailures: [], starts: {}, findings: traced },
  } as const;
}

const OUTAGE = { kind: 'no service', of: 'writes', detail: '' } as const;
const END = { what: '', hasExited: true, output: [] };
const RESTART = { kind: 'failed restart', node: 1, end: END, detail: '' } as const;
const STALE = { kind: 'counterexample', name: 'not linearizable', detail: '' } as const;
const traced = (invariant: string, isAtStart = false) =>
  ({ kind: 'trace finding', invariant, isAtStart, atNs: null, detail: '' }) as const;

it('runs fail alike if they have a violation in common, whatever their reasons say', () => {
  expect(failsLike(violate(OUTAGE), violate(RESTART, OUTAGE))).toBe(true);
  expect(failsLike(violate(OUTAGE), violate(RESTART))).toBe(false);
  expect(failsLike(violate(STALE), violate(STALE, traced('log matching')))).toBe(true);
  expect(failsLike(violate(STALE), violate({ ...STALE, name: 'lost element' }))).toBe(false);
  expect(failsLike({ ...violate(OUTAGE), verdict: 'error' }, violate(OUTAGE))).toBe(false);
});

it('an observed Raft fails alike only if the same rule is broken first', () => {
  const observe = (...found: readonly Finding[]) => {
    const verdict = violate(...found);
    return { ...verdict, invariants: { ...verdict.invariants, rules: {} } };
  };
  const original = observe(traced('log matching'), STALE, traced('election safety'));
  expect(failsLike(observe(traced('log matching')), original)).toBe(true);
  expect(failsLike(observe(traced('election safety'), STALE), original)).toBe(false);
});

it('a consequence of a violation, or a bug in splitbrain, does not count', () => {
  expect(failsLike(violate(OUTAGE), violate(STALE, OUTAGE))).toBe(false);
  const bug = { kind: 'live check failed', detail: '' } as const;
  expect(failsLike(violate(OUTAGE, bug), violate(RESTART, bug))).toBe(false);
});

it('what a node notices when it starts is compared by its cause', () => {
  const refusal = violate(traced('corrupted log', true));
  expect(failsLike(refusal, violate(traced('corrupted log')))).toBe(true);
  expect(failsLike(refusal, violate(traced('failed assertion', true)))).toBe(false);
});
