import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import type { Symptom } from '../../run/findings/symptom.ts';
import { toOwnKind } from '../../run/findings/symptom.ts';
import { readNightFolder, type StoredNight, saveFailures } from '../night-folder.ts';
import type { FailureLine, NightRecord } from '../records.ts';
import {
  bugLine,
  lineOf,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  thrownIn,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';

const results = mkdtempSync(join(tmpdir(), 'splitbrain-migrate-'));
afterAll(() => rmSync(results, { recursive: true }));

/** Writes a night as format 2 had it, and reads it. */
function readOld(
  number: number,
  changes: Partial<NightRecord>,
  lines: readonly FailureLine[],
): StoredNight {
  const { counts, bugSeeds, studies, ...night } = nightOf(number, { seeds: 4, ...changes }).night;
  const folder = join(results, `night-${number}`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'night.json'), JSON.stringify({ ...night, format: 2 }));
  saveFailures(folder, lines);
  return readNightFolder(folder) as StoredNight;
}

/** Seed 2 failed, and again when it was repeated. Three other seeds passed. */
const old = () =>
  readOld(1, { tallies: [tallyOf(PROMISE, VALID, VIOLATION, VIOLATION, VALID, VALID)] }, [
    lineOf(2),
    lineOf(2),
  ]);
const pageAfter = (...nights: readonly StoredNight[]) => pageOf(nights, makePromises(PROMISE));
const passing = (number: number, version: string, runs: number) =>
  nightOf(number, { version, counts: [makeCount(runs)], tallies: [tallyOf(PROMISE, VALID)] }, [
    lineOf(2, { verdict: 'valid', isRepeated: true }),
  ]);

describe('a failure of a night of format 2', () => {
  it('is a bug whose rate leaves out the repetitions of its seed', () => {
    expect(pageAfter(old()).bugs).toMatchObject([
      { name: 'not-linearizable', rate: { failed: 1, runs: 4 } },
    ]);
  });

  it('stays open after an update, although its seed passes and the version is spelled in another way', () => {
    const { bugs, claims } = pageAfter(old(), passing(2, 'v1 of today', 5000));
    expect([bugs[0]?.state, claims[0]?.state]).toEqual(['open', 'refuted']);
    expect(bugs).toMatchObject([{ claims: [PROMISE.name], isNew: false }]);
  });

  it('is fixed like any other once the store changes', () => {
    expect(pageAfter(old(), passing(2, 'v2', 0), passing(3, 'v3', 800)).bugs[0]?.state).toBe(
      'fixed',
    );
  });

  it('matches by claim and label until it has facts, and keeps its name', () => {
    const lines = [bugLine(8, 'stale read'), bugLine(9, 'lost write')];
    const { bugs } = pageAfter(old(), nightOf(2, { version: 'v2' }, lines));
    expect(bugs.map(({ name, title, isNew }) => [name, title, isNew])).toEqual([
      ['lost-write', 'lost write', true],
      ['not-linearizable', 'stale read', false],
    ]);
  });

  it('stays closed if a night of format 2 has closed it', () => {
    const closing = readOld(2, { version: 'v2', firstSeed: 50 }, [lineOf(2, { verdict: 'valid' })]);
    expect(pageAfter(old(), closing, passing(3, 'v3', 1)).bugs).toEqual([]);
  });
});

describe('a bug of a night of format 3 without a ledger', () => {
  const SEEN = { kind: 'lost write', detail: 'that clients had seen' } as const;
  const olderLine = (seed: number, symptom: Symptom, what = VIOLATION.what) =>
    lineOf(seed, { what, facts: { symptom, findings: [what], faults: [] } });
  const listing = (...bugs: string[]) => ({
    claims: [{ name: PROMISE.name, bugs } as unknown as ClaimRow],
  });
  const summarize = (...nights: readonly StoredNight[]) =>
    pageAfter(...nights).bugs.map(({ name, isNew, state }) => `${name}: ${isNew ? 'new' : state}`);
  const first = nightOf(1, { format: 3, ...listing('lost-write-b74b') }, [
    olderLine(1, { kind: 'missed write' }),
    olderLine(2, SEEN),
  ]);

  it('keeps its name and its rare forms, and takes the findings that were never recorded', () => {
    const lines = [bugLine(3, 'missed write'), bugLine(4, 'lost write', 'stale read')];
    expect(summarize(first, nightOf(2, { version: 'v2' }, lines))).toEqual([
      'lost-write-b74b: open',
    ]);
    const knownBugs = new Map([['lost-write-b74b', 'https://a.example']]);
    const stale = nightOf(2, { version: 'v2' }, [bugLine(5, 'stale read')]);
    expect(pageOf([first, stale], { ...makePromises(PROMISE), knownBugs }).sentence).toMatch(
      /^violation: 1 new bug: stale-read/,
    );
  });

  it('keeps the number that it got when it came back', () => {
    const back = nightOf(2, { format: 3, version: 'v2', ...listing('lost-write-b74b-2') }, [
      olderLine(3, SEEN),
    ]);
    expect(pageAfter(first, back).bugs.map(({ name }) => name)).toEqual(['lost-write-b74b-2']);
  });

  it('stays apart from one that differs only in the caller', () => {
    const thrown = (caller: string) => ({
      kind: toOwnKind('TypeError'),
      detail: `in store, ${caller}`,
    });
    const older = nightOf(
      1,
      { format: 3 },
      ['write', 'cas'].map((f, at) => olderLine(at, thrown(f), 'uncaught exception')),
    );
    const line = bugLine(7, thrownIn('store'));
    const again = { ...line, facts: line.facts && { ...line.facts, symptom: thrown('cas') } };
    const { bugs } = pageAfter(older, nightOf(2, { version: 'v2' }, [again]));
    expect(bugs.map(({ state }) => state)).toEqual(['open', 'not reproduced']);
    expect(summarize(older, nightOf(2, {}, [line]))).toHaveLength(2);
  });

  it('matches its entry in knownBugs also after all nights are lost', () => {
    const line = bugLine(1, 'lost write');
    const night = nightOf(1, { tallies: [tallyOf(PROMISE, VALID)] }, [
      { ...line, facts: line.facts && { ...line.facts, symptom: SEEN } },
    ]);
    const knownBugs = new Map([['lost-write-b74b-2', 'https://a.example']]);
    const page = pageOf([night], { ...makePromises(PROMISE), knownBugs });
    expect([page.verdict, page.knownBugs.unseen]).toEqual(['valid', []]);
  });
});
