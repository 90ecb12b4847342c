import { describe, expect, it } from 'vitest';
import type { StoredNight } from '../night-folder.ts';
import type { ClaimEvidence } from '../records.ts';
import { BROKEN, nightOf, PROMISE, tallyOf, VALID, VIOLATION } from '../testing/nights.ts';
import type { Claim } from './claim.ts';
import * as status from './status.ts';

const statusOf = (claim: Claim, nights: readonly StoredNight[]) =>
  status.statusOf(
    claim,
    nights.reduce<readonly ClaimEvidence[]>(
      (known, stored) => status.addEvidence(known, stored),
      [],
    ),
    nights.at(-1) ?? null,
  );

const night = (number: number, ...results: Parameters<typeof tallyOf>[1][]) =>
  nightOf(number, { tallies: [tallyOf(PROMISE, ...results), tallyOf(BROKEN, ...results)] });

describe('a claim', () => {
  it('is upheld only with all of its evidence, which may come from several nights', () => {
    const half = { ...VALID, faults: { crash: 1 } };
    expect(statusOf(PROMISE, [])).toMatchObject({ state: 'not shown' });
    expect(statusOf(PROMISE, [night(1, half)])).toMatchObject({
      state: 'not shown',
      progress: 0.5,
      missing: 'crash faults: 1 of 2 required',
    });
    expect(statusOf(PROMISE, [night(1, half), night(2, half)]).state).toBe('upheld');
  });

  it('can demand situations, which only valid runs reach', () => {
    const claim = { ...PROMISE, evidence: { ...PROMISE.evidence, situations: { snapshot: 2 } } };
    const reached = { ...VALID, situations: { snapshot: 1 } };
    const weak = { ...reached, verdict: 'inconclusive' as const };
    expect(statusOf(claim, [night(1, reached, weak)]).missing).toBe(
      'runs with snapshot: 1 of 2 required',
    );
    expect(statusOf(claim, [night(1, { ...VALID, situations: {} })]).missing).toContain(
      'cannot detect',
    );
    expect(statusOf(claim, [night(1, reached), night(2, VALID, reached)]).state).toBe('upheld');
  });

  it('can demand decided cases of a rule, which blind ones and weak runs do not give', () => {
    const claim = { ...PROMISE, evidence: { ...PROMISE.evidence, rules: { 'log matching': 10 } } };
    const cases = { decided: 6, blind: 50, blindBy: { CatchUp: 50 } };
    const checked = { ...VALID, rules: { 'log matching': cases } };
    const weak = { ...checked, verdict: 'inconclusive' as const };
    expect(statusOf(claim, [night(1, checked, weak)]).missing).toBe(
      "checks of 'log matching': 6 of 10 required",
    );
    expect(statusOf(claim, [night(1, VALID)]).missing).toContain('cannot detect');
    const { state, total } = statusOf(claim, [night(1, checked), night(2, VALID, checked)]);
    expect(state).toBe('upheld');
    expect(total.rules).toEqual({
      'log matching': { decided: 12, blind: 100, blindBy: { CatchUp: 100 } },
    });
  });

  it('is not upheld while a rule seems broken in its latest night', () => {
    const what = "'log matching' seemed broken";
    const doubt = { ...VALID, verdict: 'inconclusive' as const, what };
    expect(statusOf(PROMISE, [night(1, VALID, { ...doubt, what: 'other' })]).state).toBe('upheld');
    const { state, missing } = statusOf(PROMISE, [night(1, VALID), night(2, VALID, doubt)]);
    expect(state).toBe('not shown');
    expect(missing).toBe(what);
    expect(statusOf(PROMISE, [night(1, doubt), night(2, VALID)]).state).toBe('upheld');
  });

  it('gets no evidence from another version of the store, or from other conditions', () => {
    const next = nightOf(2, { version: 'v2' });
    expect(statusOf(PROMISE, [night(1, VALID), next]).state).toBe('not shown');
    const edited = { ...PROMISE, settings: { reads: 'stale' } };
    expect(statusOf(edited, [night(1, VALID)]).total.operations).toBe(0);
  });

  it('keeps the evidence of nights without the hash of its scenario, until one has a hash', () => {
    const before = { ...PROMISE, scenario: 'own.yaml' };
    const now = { ...before, scenarioHash: 'a' };
    const edited = { ...before, scenarioHash: 'b' };
    const old = nightOf(1, { tallies: [tallyOf(before, VIOLATION)] });
    const next = nightOf(2, { tallies: [tallyOf(now, VALID, VALID)] });
    expect(statusOf(now, [old]).state).toBe('refuted');
    expect(statusOf(now, [old, next]).state).toBe('upheld');
    expect(statusOf(edited, [old, next]).state).toBe('not shown');
  });

  it('gets no evidence from runs that prove nothing', () => {
    const weak = { ...VALID, verdict: 'inconclusive' as const };
    expect(statusOf(PROMISE, [night(1, weak)]).progress).toBe(0);
  });

  it('is refuted by a single violation', () => {
    const found = { ...VIOLATION, run: 'run-2' };
    const { state, example } = statusOf(PROMISE, [night(1, VALID, found, VALID)]);
    expect(state).toBe('refuted');
    expect(example).toBe('night-1/run-2');
  });

  it('that expects a violation is never upheld', () => {
    expect(statusOf(BROKEN, [night(1, VALID, VALID)])).toMatchObject({
      state: 'not shown',
      missing: 'no violation was found yet',
    });
    expect(statusOf(BROKEN, [night(1, VALID, VIOLATION)]).state).toBe('refuted');
  });
});
