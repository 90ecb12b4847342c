import { describe, expect, it } from 'vitest';
import type { StoredNight } from '../night-folder.ts';
import {
  BROKEN,
  lineOf,
  makeCount,
  nightOf,
  PROMISE,
  planNight,
  tallyOf,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';

const claims = [PROMISE, BROKEN];
const next = (
  current: StoredNight,
  earlier: readonly StoredNight[] = [],
  changes: Parameters<typeof planNight>[1] = {},
) => planNight([...earlier, current], { claims, ...changes }).job;

const AGAIN = { isRepeated: true } as const;
const found = tallyOf(BROKEN, VIOLATION);

describe('a night', () => {
  it('begins with the seeds that failed before', () => {
    const earlier = [nightOf(1, {}, [lineOf(7)])];
    const again = { claim: 'promise', seed: 7, cluster: 'sim', durationMs: 60_000 };
    expect(next(nightOf(2), earlier)).toMatchObject({ ...again, why: 'failed before' });
    expect(next(nightOf(2, {}, [lineOf(7, AGAIN)]), earlier)?.why).toBe('expected violation');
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

  it('repeats an error once in the simulator, and three times in containers', () => {
    const lines = (count: number, cluster: 'sim' | 'docker') => {
      const error = { verdict: 'error', cluster } as const;
      return [lineOf(7, error), ...Array(count).fill(lineOf(7, { ...error, ...AGAIN }))];
    };
    expect(next(nightOf(1, {}, lines(0, 'sim')))?.seed).toBe(7);
    expect(next(nightOf(1, {}, lines(1, 'sim')))?.seed).toBeUndefined();
    const inDocker = { cluster: 'docker', isMain: false } as const;
    expect(next(nightOf(1, {}, lines(2, 'docker')), [], inDocker)?.seed).toBe(7);
    expect(next(nightOf(1, {}, lines(3, 'docker')), [], inDocker)?.seed).toBeUndefined();
  });

  it('studies a new bug and then measures it, but only within the share of bugs', () => {
    const base = { tallies: [found], counts: [makeCount(20, 19)] };
    const lines = [lineOf(7, { run: 'kept' })];
    const withTime = { hasTimeForBugs: true };
    expect(next(nightOf(1, base, lines))?.why).toBe('evidence');
    expect(next(nightOf(1, base, lines), [], withTime)).toMatchObject({ why: 'study', seed: 7 });
    const studies = [{ claim: 'promise', cluster: 'sim', seed: 7, reproducers: [] }] as const;
    expect(next(nightOf(1, { ...base, studies }, lines), [], withTime)?.why).toBe('bug');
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

  it('then gives each claim its turn', () => {
    const other = { ...PROMISE, name: 'other' };
    const both = { claims: [PROMISE, other] };
    const first = nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] });
    expect(next(first, [], both)).toMatchObject({ claim: 'other', why: 'evidence' });
    const enough = [tallyOf(PROMISE, VALID, VALID), tallyOf(other, VALID)];
    expect(next(nightOf(1, { tallies: enough }), [], both)).toMatchObject({
      claim: 'other',
      why: 'new seed',
    });
  });

  it('leaves a third of the runs to a claim beside one that never gets its evidence', () => {
    const starved = {
      ...PROMISE,
      name: 'starved',
      evidence: { ...PROMISE.evidence, operations: 1e9 },
    };
    const made: Record<string, (typeof VALID)[]> = { promise: [], starved: [] };
    for (let run = 0; run < 30; run++) {
      const tallies = [PROMISE, starved].map((claim) =>
        tallyOf(claim, ...(made[claim.name] ?? [])),
      );
      made[next(nightOf(1, { tallies }), [], { claims: [starved, PROMISE] })?.claim ?? '']?.push(
        VALID,
      );
    }
    expect(made.promise).toHaveLength(10);
  });
});
