import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { renderClaims, renderNight } from '../report/night/render-night.ts';
import { type Claim, PLANTED_BUG } from './claims/claim.ts';
import { formatNightJunit } from './junit.ts';
import type { RunResult } from './records.ts';
import { appendRun } from './run-list.ts';
import {
  BROKEN,
  bugLine,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
  VIOLATION,
} from './testing/nights.ts';
import { verdictOf } from './verdict.ts';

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
  const nights = [
    nightOf(3, {}, [bugLine(1, 'lost write')]),
    nightOf(4, { tallies, version: 'v2' }),
  ];
  const bugs = pageOf(nights, makePromises(PROMISE)).bugs.map(
    (bug) => ({ ...bug, isQuiet: true }) as const,
  );
  const page = { ...pageOf(nights.slice(1), makePromises(PROMISE)), bugs };
  const rest = {
    errors: [],
    isOver: true,
    hasRun: true,
    promisedRuns: 1,
    spoiledRuns: 0,
    failure: null,
  };
  const words = 'lost-write was last seen on 3 Jan';
  expect(verdictOf({ ...page, ...rest }).sentence).toBe(`valid: 1 claim passed; ${words}`);
  expect(formatNightJunit(page)).toMatch(new RegExp(`<skipped message="[^"]*${words}`));
  const claims = page.claims.map((claim) => ({ ...claim, quietBugs: bugs }));
  expect(renderClaims({ ...page, claims })).toMatch(new RegExp(`✓ passed.*${words}`));
});
