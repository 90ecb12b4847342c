import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { briefBug } from '../../report/night/briefing.ts';
import { renderClaims, renderNight } from '../../report/night/render-night.ts';
import { OUTAGE } from '../../run/findings/finding.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import { type Claim, PLANTED_BUG } from '../claims/claim.ts';
import { NIGHT_FORMAT, type NightRecord, type RunResult } from '../records.ts';
import { appendRun } from '../run-list.ts';
import {
  BROKEN,
  bugLine,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { formatNightJunit } from './junit.ts';

describe('the time that a claim still needs', () => {
  const demanding = {
    ...PROMISE,
    evidence: { ...PROMISE.evidence, operations: 500, faults: { crash: 4 } },
  };
  const pageAfter = (...results: readonly RunResult[]) =>
    pageOf(
      results.map((result, at) =>
        nightOf(at + 1, { spentMs: 600_000, tallies: [tallyOf(demanding, result)] }),
      ),
      makePromises(demanding),
    );

  it('follows from its slowest part, at the pace of the last night', () => {
    expect(pageAfter(VALID).sentence).toMatch(/ needs about 40 more minutes \(operations: 100 of/);
    expect(pageAfter({ ...VALID, operations: 300 }, VALID).claims[0]?.leftMs).toBe(600_000);
  });

  it('is not guessed if the night has gathered nothing of a part', () => {
    const page = pageAfter({ ...VALID, faults: {} });
    expect(page.sentence).toMatch(/ needs more crash faults \(crash faults: 0 of 4 required\)$/);
    expect(page.claims[0]?.leftMs).toBeUndefined();
  });
});

describe('a claim that gets another name', () => {
  const renamed = { ...PROMISE, name: 'renamed' };
  const countRuns = (...claims: readonly Claim[]) => {
    const first = nightOf(1, {
      tallies: [tallyOf(PROMISE, VALID, VALID), tallyOf(PLANTED_BUG, VIOLATION)],
    });
    const second = nightOf(2, { tallies: [tallyOf(renamed, VALID)] });
    return pageOf([first, second], makePromises(...claims)).claims.map(({ runs }) => runs);
  };

  it('keeps its runs, and gets none of the self-check', () => {
    expect(countRuns(renamed)).toEqual([3]);
  });

  it('gets no runs of a claim that still exists, or that had other settings', () => {
    expect(countRuns(renamed, PROMISE)).toEqual([1, 2]);
    expect(countRuns({ ...renamed, settings: { reads: 'stale' } })).toEqual([0]);
  });
});

it('a long night lists its failed and its latest runs, and counts all but the self-checks', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-runs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const add = (seed: number, claim: Claim, result: RunResult) => {
    const job = {
      claim: claim.name,
      cluster: 'sim',
      seed,
      durationMs: 1,
      why: 'new seed',
    } as const;
    appendRun(folder, { job, claim, result, command: '' });
  };
  add(0, BROKEN, VIOLATION);
  add(1, PROMISE, VIOLATION);
  for (let seed = 2; seed <= 1200; seed++) add(seed, PROMISE, VALID);
  appendFileSync(join(folder, 'runs.jsonl'), '{"cut off\n');
  const page = pageOf([{ ...nightOf(1), folder }], makePromises(PROMISE, BROKEN));
  expect(page.totals).toMatchObject({ runs: 1200, operations: 120_000, faults: 2400 });
  expect(page.runs?.slice(0, 3).map(({ seed, verdict }) => [seed, verdict])).toEqual([
    [0, 'caught'],
    [1, 'violation'],
    [203, 'valid'],
  ]);
  expect(renderNight(page)).toContain('999 of 1,200 runs');
});

it('a quiet bug fails nothing, but the verdict, JUnit and the claims name it', () => {
  const tallies = [tallyOf(PROMISE, VALID)];
  const line = { ...bugLine(1, 'lost write'), cluster: 'docker' } as const;
  const counts = [{ reproducer: makeClaimReproducer(line).id, runs: 1, passed: 1 }];
  const quiet = [4, 5, 6].map((day) => nightOf(day, { tallies, counts, version: 'v2' }));
  const earlier = [1, 2].map((day) => nightOf(day));
  const page = pageOf([...earlier, nightOf(3, {}, [line]), ...quiet], makePromises(PROMISE));
  const words = 'lost-write was last seen on 3 Jan';
  expect(page.sentence).toBe(`valid: 1 claim passed; survived 0 classics; ${words}`);
  expect(formatNightJunit(page)).toMatch(new RegExp(`<skipped message="[^"]*${words}`));
  expect(renderClaims(page)).toMatch(new RegExp(`✓ passed.*${words}`));
});

it('a wrong answer comes before an outage that was found first, and more often', () => {
  const outage = (seed: number) => bugLine(seed, { kind: OUTAGE, what: OUTAGE });
  const night = nightOf(1, {}, [outage(1), outage(2), bugLine(3, 'lost write')]);
  expect(pageOf([night], makePromises(PROMISE)).summary).toBe('2 new bugs: lost-write, no-service');
});

it('`since` counts only the runs that were made before the bug', () => {
  const good = { version: 'v1', commit: 'a' };
  const passes = { tallies: [tallyOf(PROMISE, VALID, VALID)], counts: [makeCount(2)] };
  const red = nightOf(2, { version: 'v2', commit: 'b' }, [bugLine(1, 'stale read')]);
  const repeat = { ...good, ...makeCount(5), format: NIGHT_FORMAT, failed: 0 };
  const repeats = [{ ...repeat, bug: 'stale-read', isReproduced: false }];
  const readSince = (first: Partial<NightRecord>) => {
    const { bugs } = pageOf([nightOf(1, first), { ...red, repeats }], makePromises(PROMISE));
    return Object.fromEntries(bugs.flatMap((bug) => briefBug(bug).facts)).since;
  };
  expect(readSince(good)).toMatch(/^a\.\.b.*; first seen in the night of 2026-01-02$/);
  expect(readSince({ ...good, ...passes })).toMatch(/, after 2 runs without it$/);
});

it('a fault that only the self-check has had, or that had no effect, is untested', () => {
  const tallies = [
    tallyOf(PROMISE, { ...VALID, faults: { crash: 2, slow: 0 } }),
    tallyOf(BROKEN, { ...VIOLATION, faults: { pause: 1 } }),
  ];
  const kinds = ['crash', 'pause', 'slow'] as const;
  const known = {
    kinds,
    supportedKinds: [...kinds, 'hold' as const],
    coverage: { pause: 1, crash: 2 },
  };
  const page = pageOf([nightOf(1, { tallies, ...known })], makePromises(PROMISE, BROKEN));
  expect(
    Object.fromEntries(page.coverage.faults.map(({ name, why }) => [name, why])),
  ).toMatchObject({
    crash: null,
    pause: 'not injected yet',
    slow: 'no effect in any run that counts',
    hold: 'not requested by any claim',
    skew: 'not available in this setup',
  });
});
