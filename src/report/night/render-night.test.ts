import { describe, expect, it } from 'vitest';
import { expectSelfContained, markupOf } from '../testing/html.ts';
import type { BugRow, ClaimRow, NightPage, TrendPoint } from './night-page-data.ts';
import { renderNight } from './render-night.ts';

const FAILURE: NightPage['failures'][number] = {
  claim: 'Reads by lease',
  what: 'not linearizable',
  verdict: 'violation',
  status: 'certain',
  isNew: true,
  since: '2026-01-02T01:00:00Z',
  failed: 2,
  runs: 2,
  seeds: 1,
  sentence: 'violation: not linearizable: process 3 read 12',
  summary: 'not linearizable: process 3 read 12',
  command: 'npx splitbrain run --seed 7',
  href: 'sim-seed7/report.html',
};

const BUG: BugRow = {
  name: 'stale-read',
  title: 'stale read',
  variants: [],
  state: 'open',
  isNew: true,
  link: null,
  perhaps: [],
  isByOrder: false,
  rateHere: null,
  claims: ['Reads by lease'],
  since: FAILURE.since,
  lastSeen: FAILURE.since,
  firstBad: 'abc1234',
  lastGood: { commit: 'fed4321', runs: 90, isCertain: true },
  fixedIn: null,
  rate: { failed: 2, runs: 60 },
  proof: {
    failed: 10,
    runs: 30,
    source: 'simplest',
    scenario: null,
    needed: 44,
    passed: 0,
    unclear: 0,
  },
  simplest: { faults: ['partition'], isMinimal: true, href: null },
  examples: [{ ...FAILURE, seed: 7 }],
  command: 'npx splitbrain repeat stale-read',
  bisect: 'git bisect start abc1234 fed4321',
  nights: [{ failed: 12, state: 'open' }],
};

function page(changes: Partial<NightPage> = {}): string {
  const claim: ClaimRow = {
    name: 'Reads by lease',
    isViolationExpected: false,
    state: 'upheld',
    before: 'upheld',
    missing: null,
    runs: 12,
    containerRuns: 2,
    operations: 34_567,
    timeMs: 720_000,
    faults: { crash: 9 },
    href: 'sim-seed1/report.html',
  };
  const night: TrendPoint = {
    startedAt: '2026-01-02T01:00:00Z',
    verdict: 'valid',
    version: 'v1',
    commit: null,
    runs: 12,
    href: 'index.html',
    operations: 34_567,
    withoutServicePercent: 1.5,
    foundAfter: 3,
  };
  return renderNight({
    verdict: 'valid',
    sentence: 'valid: 1 of 1 claim as expected: 1 upheld',
    summary: '1 of 1 claim as expected: 1 upheld',
    system: 'store',
    version: 'v1',
    commit: 'abc1234',
    startedAt: night.startedAt,
    endedAt: null,
    budgetMs: 600_000,
    spentMs: 600_000,
    busyMs: 590_000,
    command: 'npx splitbrain nightly',
    versions: { splitbrain: '0.1.0', node: '24.0.0' },
    claims: [claim],
    plantedBug: null,
    bugs: [],
    knownBugs: { fixed: [], unseen: [] },
    gaps: [],
    failures: [],
    inconclusive: [],
    nights: [night],
    ...changes,
  });
}

describe('the page of a night', () => {
  it('words its headlines from the stored reasons, or from the sentences of an older night', () => {
    const worded = { sentence: 'Oh no', summary: 'a reason of its own' };
    expect(page(worded)).toContain('<h1>A reason of its own</h1>');
    expect(page({ bugs: [{ ...BUG, examples: [{ ...BUG.examples[0], ...worded }] }] })).toContain(
      '<p>A reason of its own</p>',
    );
    expect(page({ bugs: [BUG] })).toContain('<p>Not linearizable: process 3 read 12</p>');
  });

  it('says first whether there is a reason to worry', () => {
    expect(page()).toMatch(/No violation was found\..*Tested: .* So far, it has had \d+ runs with/);
    const failed = { verdict: 'violation', bugs: [BUG] } as const;
    expect(page(failed)).toContain('Look at this today: the store has a new bug.');
    const known = { ...BUG, isNew: false };
    expect(page({ ...failed, bugs: [known] })).toContain('Nothing new, but the store still');
  });

  it('says how many runs were simulated, whatever the verdict', () => {
    for (const verdict of ['valid', 'inconclusive'] as const)
      expect(page({ verdict })).toContain('runs, 10 ran in the simulator, and 2 in containers.');
  });

  it('tells errors of the test from failures of the store', () => {
    const error = {
      ...FAILURE,
      verdict: 'error',
      status: 'flaky',
      what: 'Toxiproxy failed',
    } as const;
    const html = page({ failures: [error] });
    expect(html).toContain('No violation was found, but the test itself failed at times.');
    expect(html).toContain('<dd>1</dd><dt>test error</dt>');
    expect(html).toMatch(/Toxiproxy failed while .*Reads by lease.* was tested/);
  });

  it('leads with what is new, since when, how often and the command, and ends with the claims', () => {
    const fixed = { ...BUG, name: 'outage', state: 'fixed', isNew: false } as const;
    const html = page({
      bugs: [BUG, { ...BUG, isNew: false }, fixed],
      plantedBug: { isFound: false, runs: 3 },
    });
    const inOrder = [
      'New bugs',
      'fed4321..abc1234',
      '2 of 60 random runs; 10 of 30 runs of its minimal scenario',
      'sim-seed7/report.html',
      BUG.command,
      'git bisect start',
      'Open bugs',
      'Verified fixes',
      'Not checked',
      'id="claims"',
    ];
    expect(html).toMatch(new RegExp(inOrder.join('.*'), 's'));
  });

  it('loads nothing, and escapes values', () => {
    expectSelfContained(page());
    const evil = '</script><img src=x onerror=alert(1)>';
    const html = page({
      bugs: [{ ...BUG, title: evil, examples: [{ ...BUG.examples[0], sentence: evil }] }],
      sentence: evil,
    });
    expect(markupOf(html)).not.toContain('<img');
  });
});
