import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { renderNight } from '../report/night/render-night.ts';
import { listLacking, needEach } from '../run/findings/coverage.ts';
import { measureCoverage } from '../run/verdict/measure-coverage.ts';
import { findRuleFeature } from './bugs/exposure.ts';
import { Journal } from './journal.ts';
import { EMPTY_LEDGER } from './ledger/ledger-writer.ts';
import { readNightFolder, saveFailures, saveNight } from './night-folder.ts';
import { formatNightJunit } from './pages/junit.ts';
import { writeIndex } from './pages/page.ts';
import type { RunResult, Tally } from './records.ts';
import { sumOf } from './tally.ts';
import {
  addUpNights,
  BROKEN,
  bugLine,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  thrownIn,
  VALID,
  VIOLATION,
} from './testing/nights.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-night-'));
afterAll(() => rmSync(folder, { recursive: true }));

const OUTAGE = { ...VIOLATION, what: 'no service', sentence: 'violation: no service: for 40 s' };
const NO_RESTART = { ...VIOLATION, what: 'failed restart' };
const found = tallyOf(BROKEN, VIOLATION);

function pageAfter(...results: readonly RunResult[]) {
  const lines = results.flatMap(({ verdict, what }, seed) =>
    verdict === 'violation' ? lineOf(seed, { what }) : [],
  );
  const tallies = [tallyOf(PROMISE, ...results), found];
  return pageOf([nightOf(1, { tallies }, lines)], makePromises(PROMISE, BROKEN));
}

describe('outages and failed restarts', () => {
  it('are violations that refute no claim, and the night says which happened', () => {
    const page = pageAfter(VALID, OUTAGE);
    expect(page.sentence).toBe('violation: 1 new bug: no-service; no answer was wrong');
    expect(page.claims[0]).toMatchObject({
      state: 'upheld',
      recoveryProblems: { 'no service': 1 },
    });
    expect(formatNightJunit(page)).toMatch(
      /name="bug no-service"[^>]*>\s*<failure.*name="promise"[^>]*\/>/s,
    );
    expect(pageAfter(NO_RESTART).sentence).toMatch(/failed-restart; no answer was wrong$/);
    expect(pageAfter(OUTAGE, VIOLATION).sentence).toBe(
      'violation: 2 new bugs: not-linearizable, no-service',
    );
  });

  it('are not the violation that a claim expects', () => {
    const journal = new Journal({ ...nightOf(1), folder }, EMPTY_LEDGER);
    const job = journal.begin({
      claim: BROKEN.name,
      cluster: 'sim',
      durationMs: 1,
      why: 'evidence',
    });
    journal.end(
      { job, claim: BROKEN, result: { ...OUTAGE, run: 'kept' }, command: '' },
      { spentMs: 0, busyMs: 0 },
    );
    const { claims, bugs } = pageOf([journal.stored], makePromises(BROKEN));
    expect([claims[0]?.state, bugs[0]?.examples[0].what]).toEqual(['not shown', 'no service']);
  });

  it('are a bug also beside the violation that a claim expects', () => {
    const journal = new Journal({ ...nightOf(1), folder }, EMPTY_LEDGER);
    const job = journal.begin({
      claim: BROKEN.name,
      cluster: 'sim',
      durationMs: 1,
      why: 'evidence',
    });
    const result = { ...VIOLATION, facts: bugLine(1, 'stale read', thrownIn('vote')).facts };
    journal.end({ job, claim: BROKEN, result, command: '' }, { spentMs: 0, busyMs: 0 });
    expect(journal.ledger.bugs).toMatchObject([{ symptoms: [{ kind: 'TypeError' }] }]);
  });

  it('hide no wrong answer that the same seed gives later', () => {
    const bugs = addUpNights([nightOf(1, {}, [lineOf(1, { what: OUTAGE.what }), lineOf(1)])]).ledger
      .bugs;
    expect(bugs.map(({ name }) => name)).toEqual(['no-service', 'not-linearizable']);
  });

  it('refute no claim in nights of older versions either', () => {
    const { recoveryProblems, ...old } = tallyOf(PROMISE, VALID, OUTAGE);
    saveNight(folder, nightOf(1, { format: 2, tallies: [old] }).night);
    saveFailures(folder, [lineOf(1, { what: OUTAGE.what })]);
    const stored = readNightFolder(folder) ?? nightOf(1);
    expect(pageOf([stored], makePromises(PROMISE)).claims[0]?.state).toBe('upheld');
  });
});

describe('inconclusive runs', () => {
  const weak = (what: string): RunResult => {
    return {
      ...VALID,
      verdict: 'inconclusive',
      what,
      sentence: `inconclusive: ${what}`,
      summary: what,
    };
  };

  it('are shown with their number, reasons and seeds', () => {
    const page = pageAfter(VALID, weak('no reads'), weak('no effect'), weak('no reads'));
    expect(page.verdict).toBe('valid');
    expect(page.inconclusive.map(({ what, seeds }) => [what, seeds])).toEqual([
      ['no reads', [1, 3]],
      ['no effect', [2]],
    ]);
    const html = renderNight(page);
    expect(html).toContain('Warnings <small>2</small>');
    expect(html).toMatch(/3 of 4 runs were inconclusive.*no reads.*2 runs, seeds 1, 3.*--seed 1/s);
  });

  it('add up over shards, and take little space', () => {
    const many: Tally = tallyOf(PROMISE, ...Array<RunResult>(15).fill(weak('no reads')));
    const [sum] = sumOf([many, many]).inconclusive ?? [];
    expect([sum?.runs, sum?.seeds.length]).toEqual([30, 20]);
  });
});

it('a page links only to files that exist, also if CI has kept only the records of earlier nights', () => {
  mkdirSync(join(folder, 'kept'));
  writeFileSync(join(folder, 'kept', 'report.html'), 'the report');
  const earlier = nightOf(1, { tallies: [tallyOf(PROMISE, { ...VALID, run: 'gone' })] }, [
    lineOf(2, { what: 'two', run: 'gone' }),
    lineOf(3, { verdict: 'error', what: 'three', run: 'gone' }),
  ]);
  const tonight = { ...nightOf(2, {}, [lineOf(1, { what: 'one', run: 'kept' })]), folder };
  const { index } = writeIndex(addUpNights([earlier, tonight]), makePromises(PROMISE));
  const links = [...readFileSync(index, 'utf8').matchAll(/<a href="([^"#]+)/g)].map(([, to]) => to);
  expect(links).toContain('kept/report.html');
  expect(links.filter((link = '') => !existsSync(join(folder, link)))).toEqual([]);
});

it('a night leaves out the seeds of earlier ones, so that no run counts twice', () => {
  const { ledger } = addUpNights([nightOf(1, { firstSeed: 2, seeds: 3 })]);
  const journal = new Journal({ ...nightOf(2), folder }, ledger);
  const begin = () =>
    journal.begin({ claim: PROMISE.name, cluster: 'sim', durationMs: 1, why: 'evidence' }).seed;
  expect([begin(), begin(), begin()]).toEqual([1, 5, 6]);
});

it('counts a pass against a broken rule only if the run had a case of it', () => {
  const rules = {
    'one change at a time': { decided: 1, blind: 0 },
    'log matching': { decided: 0, blind: 9 },
  };
  const kinds = ['one membership change', 'log matching', 'election safety', 'failed assertion'];
  const listChecked = (cases: object) => {
    const records = { run: { config: { system: {} } }, observations: [] };
    const coverage = measureCoverage(
      records as never,
      { faults: [], invariants: { cases } } as never,
    );
    return kinds.filter(
      (kind) => listLacking(coverage, needEach([findRuleFeature(kind)])).length === 0,
    );
  };
  expect(listChecked({ traces: rules })).toEqual(['one membership change', 'failed assertion']);
  expect(listChecked({})).toEqual([]);
});
