import { describe, expect, it } from 'vitest';
import { failuresOf } from './failures.ts';
import type { StoredNight } from './night-folder.ts';
import { nextJob, type Situation } from './plan.ts';
import { BROKEN, lineOf, nightOf, PROMISE, tallyOf, VALID, VIOLATION } from './testing/nights.ts';

const claims = [PROMISE, BROKEN];
const next = (
  current: StoredNight,
  earlier: readonly StoredNight[] = [],
  changes: Partial<Situation> = {},
) =>
  nextJob({
    claims,
    known: failuresOf(earlier),
    earlier,
    current,
    cluster: 'sim',
    isMain: true,
    ...changes,
  });

const found = tallyOf(BROKEN, VIOLATION);

describe('a night', () => {
  it('begins with the seeds that failed before', () => {
    const earlier = [nightOf(1, {}, [lineOf(7)])];
    const again = { claim: 'promise', seed: 7, cluster: 'sim', durationMs: 60_000 };
    expect(next(nightOf(2), earlier)).toEqual({ ...again, why: 'failed before' });
    expect(next(nightOf(2, {}, [lineOf(7)]), earlier)?.why).toBe('expected violation');
  });

  it('repeats a seed whose scenario has no stored hash, but none of an edited scenario', () => {
    const stored = '{"settings":{},"scenario":"own.yaml"';
    const claim = { ...PROMISE, settings: {}, scenario: '/own.yaml', scenarioHash: 'new' };
    const findSeed = (conditions: string) =>
      next(nightOf(2), [nightOf(1, {}, [lineOf(7, { conditions })])], { claims: [claim] })?.seed;
    expect(findSeed(`${stored}}`)).toBe(7);
    expect(findSeed(`${stored},"scenarioHash":"new"}`)).toBe(7);
    expect(findSeed(`${stored},"scenarioHash":"old"}`)).toBeUndefined();
  });

  it('repeats a new failure once in the simulator, and three times in containers', () => {
    expect(next(nightOf(1, {}, [lineOf(7)]))?.seed).toBe(7);
    expect(next(nightOf(1, {}, [lineOf(7), lineOf(7)]))?.seed).toBeUndefined();
    const lines = (count: number) => Array(count).fill(lineOf(7, { cluster: 'docker' }));
    const inDocker = { cluster: 'docker', isMain: false } as const;
    expect(next(nightOf(1, {}, lines(3)), [], inDocker)?.seed).toBe(7);
    expect(next(nightOf(1, {}, lines(4)), [], inDocker)?.seed).toBeUndefined();
  });

  it('does not start a run twice at the same time', () => {
    const job = {
      claim: 'promise',
      cluster: 'sim',
      seed: 7,
      durationMs: 1,
      why: 'new seed',
    } as const;
    const running = [job];
    expect(next(nightOf(1, { running }, [lineOf(7)]))?.seed).toBeUndefined();
  });

  it('then finds the expected violations, each night anew', () => {
    const earlier = [nightOf(1, { tallies: [found] })];
    expect(next(nightOf(2), earlier)).toMatchObject({ claim: 'broken', why: 'expected violation' });
    expect(next(nightOf(2, { tallies: [found] }), earlier)?.claim).toBe('promise');
  });

  it('gives up on an expected violation after many runs', () => {
    const missed = tallyOf(BROKEN, ...Array(30).fill(VALID));
    expect(next(nightOf(1, { tallies: [missed] }))?.why).toBe('evidence');
  });

  it('then tests the claim that lacks most evidence, and at last new seeds', () => {
    const other = { ...PROMISE, name: 'other' };
    const both = { claims: [PROMISE, other] };
    const one = nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] });
    expect(next(one, [], both)).toMatchObject({ claim: 'other', why: 'evidence' });
    const enough = [tallyOf(PROMISE, VALID, VALID), tallyOf(other, VALID)];
    expect(next(nightOf(1, { tallies: enough }), [], both)).toMatchObject({
      claim: 'other',
      why: 'new seed',
    });
  });
});
