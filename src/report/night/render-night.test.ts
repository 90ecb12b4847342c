import { describe, expect, it } from 'vitest';
import type { Subject } from '../../contract/night-terms.ts';
import { UNCAUGHT } from '../../run/findings/finding.ts';
import { expectSelfContained, markupOf, readBrief, readTab, textsOf } from '../testing/html.ts';
import { briefBug } from './briefing.ts';
import type { BugRow, ClaimRow, NightPage, TrendPoint } from './night-page-data.ts';
import { wordOutcome } from './outcome.ts';
import { renderNight } from './render-night.ts';

const FAILURE: NightPage['errors'][number] = {
  claim: 'Reads by lease',
  what: 'not linearizable',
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
  isAccepted: false,
  isFailing: true,
  isByOrder: false,
  rateHere: null,
  claims: ['Reads by lease'],
  since: FAILURE.since,
  lastSeen: FAILURE.since,
  firstBad: 'abc1234',
  lastGood: { commit: 'fed4321', runs: 90, earlierRuns: 90, isCertain: true },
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

const CLAIM: ClaimRow = {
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

function page(changes: Partial<NightPage> = {}): string {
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
  const all = {
    verdict: 'valid',
    blockers: [],
    coverage: { faults: [], classics: [] },
    sentence: 'valid: 1 claim passed',
    summary: '1 claim passed',
    system: 'store',
    version: 'v1',
    commit: 'abc1234',
    startedAt: night.startedAt,
    endedAt: '2026-01-02T01:10:00Z',
    budgetMs: 600_000,
    spentMs: 600_000,
    busyMs: 590_000,
    command: 'npx splitbrain nightly',
    versions: { splitbrain: '0.1.0', node: '24.0.0' },
    claims: [CLAIM],
    totals: { runs: 12, containerRuns: 2, operations: 34_567, faults: 9 },
    plantedBug: null,
    bugs: [],
    knownBugs: { fixed: [], unseen: [] },
    gaps: [],
    errors: [],
    inconclusive: [],
    nights: [night],
    ...changes,
  } as const;
  const runs = { hasRun: true, promisedRuns: 12, spoiledRuns: 0 };
  const { headline } = wordOutcome({ ...all, ...runs, losses: [], failure: null });
  return renderNight({ ...all, headline });
}

const waitFor = (type: Subject['type'], name = '') => ({ blockers: [{ type, name }] });
const KNOWN = { link: 'https://example.com/1', isAccepted: true, isFailing: false };
const ABSENT = { state: 'not reproduced', isNew: false, isFailing: false } as const;
const WEAK: ClaimRow = { ...CLAIM, state: 'not shown', missing: 'crash faults: 0 of 5 required' };
const QUIET: BugRow = { ...BUG, ...ABSENT, isQuiet: true };

describe('the page of a night', () => {
  it.each<[string, Partial<NightPage>]>([
    ['Passed', {}],
    ['Passed', { bugs: [{ ...BUG, ...KNOWN }] }],
    ['Passed; stale-read was last seen on 2 Jan', { bugs: [QUIET] }],
    ['1 new bug', { verdict: 'violation', bugs: [BUG] }],
    ['1 new bug; stale-read was last seen on 2 Jan', { verdict: 'violation', bugs: [BUG, QUIET] }],
    ['1 bug is still open', { verdict: 'violation', bugs: [{ ...BUG, isNew: false }] }],
    ['1 new bug, 1 still open', { verdict: 'violation', bugs: [BUG, { ...BUG, isNew: false }] }],
    [
      'Needs about 12 more minutes',
      {
        verdict: 'inconclusive',
        ...waitFor('claim', WEAK.name),
        claims: [{ ...WEAK, lacks: 'operations', leftMs: 700_000 }],
      },
    ],
    [
      'Needs more crash faults',
      {
        verdict: 'inconclusive',
        ...waitFor('claim', WEAK.name),
        claims: [
          { ...WEAK, name: 'Another', lacks: 'operations', leftMs: 1 },
          { ...WEAK, lacks: 'crash faults' },
        ],
      },
    ],
    [
      'Needs more runs to verify a fix',
      { verdict: 'inconclusive', ...waitFor('bug', BUG.name), bugs: [{ ...BUG, ...ABSENT }] },
    ],
    ['Not finished yet', { verdict: 'inconclusive', ...waitFor('night'), endedAt: null }],
    [
      'The self-check failed',
      { verdict: 'error', ...waitFor('self-check'), plantedBug: { isFound: false, runs: 3 } },
    ],
    [
      'The test did not work',
      { verdict: 'error', ...waitFor('self-check'), plantedBug: { isFound: false, runs: 0 } },
    ],
  ])('has the headline: %s', (headline, changes) => {
    expect(textsOf(page(changes), 'h1')).toEqual([headline]);
  });

  it('words its reasons from the stored ones', () => {
    const worded = { sentence: 'Oh no', summary: 'a reason of its own' };
    expect(readBrief(page({ ...worded, verdict: 'error' }))).toContain(
      '<p>A reason of its own</p>',
    );
    expect(page({ bugs: [{ ...BUG, examples: [{ ...BUG.examples[0], ...worded }] }] })).toContain(
      '<p>A reason of its own</p>',
    );
    expect(page({ bugs: [BUG] })).toContain('<p>Not linearizable: process 3 read 12</p>');
  });

  it('says what a pass rests on', () => {
    expect(readTab(page(), 'coverage')).toMatch(/Tested: v1.* have had 12 runs with 9 faults/);
  });

  it('says how many runs were simulated, whatever the verdict', () => {
    for (const verdict of ['valid', 'inconclusive'] as const) {
      expect(readBrief(page({ verdict }))).toContain('12 runs (2 in containers) in 10 minutes');
      expect(page({ verdict })).toContain('runs, 10 ran in the simulator, and 2 in containers.');
    }
  });

  it('gives a self-check that has passed a few words, and no row among the claims', () => {
    const check = { ...CLAIM, name: 'Stale', isViolationExpected: true, state: 'refuted' } as const;
    const html = page({ claims: [CLAIM, check] });
    expect(readBrief(html)).toContain('the self-check passed');
    expect(readTab(html, 'summary')).not.toContain('Stale');
    expect(readTab(html, 'coverage')).toMatch(/✓ caught.*Stale/);
  });

  it('tells errors of the test from failures of the store', () => {
    const error = {
      ...FAILURE,
      status: 'flaky',
      what: 'Toxiproxy failed',
    } as const;
    const title = /Toxiproxy failed while .*Reads by lease.* was tested/;
    expect(page({ errors: [error] })).toContain('Warnings <small>1</small>');
    expect(readTab(page({ errors: [error] }), 'warnings')).toMatch(title);
    expect(readTab(page({ errors: [error], verdict: 'error' }), 'summary')).toMatch(title);
  });

  it('leads with the diagnosis of a new bug, and goes on with the claims and the earlier bugs', () => {
    const step = { number: 1, time: '1.000 s', what: 'read k1', answer: '6', event: 'op-3' };
    const diagnosis = { kind: 'stale read', title: 'It was old', steps: [step], evidence: [] };
    const fixed = {
      ...BUG,
      name: 'outage',
      state: 'fixed',
      isNew: false,
      isFailing: false,
    } as const;
    const html = page({
      bugs: [{ ...BUG, diagnosis }, { ...BUG, name: 'older', isNew: false }, fixed],
      plantedBug: { isFound: false, runs: 3 },
    });
    const inOrder = [
      'id="new"',
      'It was old',
      'href="sim-seed7/report.html#tab=timeline&amp;event=op-3"',
      'fed4321..abc1234',
      '2 of 60 runs of its claim; 10 of 30 runs of its minimal scenario',
      'a partition',
      'Open the report',
      BUG.command,
      'git bisect start',
      'id="open"',
      'id="claims"',
      'Earlier bugs',
      'id="fixed"',
      'id="bug-outage"',
      'id="unchecked"',
    ];
    expect(html).toMatch(new RegExp(inOrder.join('.*'), 's'));
    expectSelfContained(html);
  });

  it('gives the example that the diagnosis explains, although the run had other wrong answers', () => {
    const diagnosis = { kind: 'stale read', title: 'It was old', steps: [], evidence: [] };
    expect(briefBug({ ...BUG, diagnosis }).example).toBe('stale read: it was old');
  });

  it('tells earlier crashes apart by where they happened', () => {
    const diagnosis = { kind: UNCAUGHT, title: 'A node ended', steps: [], evidence: [] };
    const examples = [{ ...BUG.examples[0], what: UNCAUGHT }] as const;
    const known = { ...BUG, title: 'panic in stepDown', ...KNOWN };
    expect(page({ bugs: [{ ...known, diagnosis, examples }] })).toContain('>Panic in stepDown <');
  });

  it('loads nothing, and escapes values', () => {
    expectSelfContained(page());
    const evil = '</script><img src=x onerror=alert(1)>';
    const html = page({
      bugs: [{ ...BUG, title: evil, examples: [{ ...BUG.examples[0], sentence: evil }] }],
      sentence: evil,
      claims: [{ ...CLAIM, name: evil }],
      runs: [
        {
          seed: 1,
          claim: evil,
          cluster: 'sim',
          purpose: 'claim',
          verdict: 'error',
          operations: 0,
          faults: 0,
          summary: evil,
          command: evil,
          href: null,
        },
      ],
    });
    expect(markupOf(html)).not.toContain('<img');
  });
});
