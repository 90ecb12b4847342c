import { capitalize, date, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { renderFrame } from '../sections/frame.ts';
import { badge, command, facts, section } from '../sections/parts.ts';
import { isNewBug } from './briefing.ts';
import { bugCard, doubtCard, earlierBugs } from './bugs.ts';
import { claimsTable } from './claims.ts';
import { renderClassics } from './classics.ts';
import { renderClaimCoverage, renderCoverage } from './coverage.ts';
import { listFigures } from './figures.ts';
import { renderSingleFaults } from './grid.ts';
import type { BugRow, ClaimRow, NightPage } from './night-page-data.ts';
import { renderRuns } from './runs.ts';
import { trends } from './trends.ts';
import { makeWarningsTab, renderErrors } from './warnings.ts';

/**
 * Renders the page of a night as a single HTML file. It links only to reports, to other nights, and
 * to the addresses in `knownBugs`.
 */
export function renderNight(page: NightPage): string {
  const { verdict, system, startedAt, nights } = page;
  const previous = nights.at(-2)?.href;
  return renderFrame({
    kind: 'night',
    verdict,
    title: `${system}, night of ${date(startedAt).slice(0, 10)}`,
    subject: `${system} › night of ${date(startedAt).slice(0, 16)} UTC`,
    aside: previous && h('a', { href: previous }, '‹ Previous night'),
    header: renderHeader(page),
    tabs: [
      { id: 'summary', name: 'Summary', content: renderSummary(page) },
      {
        id: 'runs',
        name: 'Runs',
        count: page.totals?.runs ?? 0,
        content: [renderRuns(page), section('night', 'This night', renderAbout(page))],
      },
      { id: 'coverage', name: 'Coverage', content: renderCoverage(page) },
      makeWarningsTab(page),
      { id: 'trends', name: 'Nights', content: nights.length > 1 && trends(nights) },
    ],
  });
}

function renderHeader(page: NightPage): Html {
  const { verdict, summary, headline, blockers } = page;
  const [first] = blockers;
  const claim = page.claims.find(({ name }) => first?.type === 'claim' && name === first.name);
  // The card of a doubt or the row of a claim says the same.
  const isShownBelow = first?.type === 'doubt' || claim?.leftMs !== undefined;
  const needsReason =
    verdict === 'error' || page.endedAt === null || (verdict === 'inconclusive' && !isShownBelow);
  return h('header', { class: 'brief' }, [
    h('div', { class: 'headline' }, [badge(verdict), h('h1', null, headline)]),
    needsReason && h('p', null, capitalize(summary)),
    h('p', { class: 'muted' }, capitalize(listFigures(page).join(' · '))),
  ]);
}

/** The bugs that fail the night, doubts, claims, the grid, and the other bugs. */
function renderSummary(page: NightPage): Html {
  const { bugs, doubts = [], fixedEarlier = [], nights, claims } = page;
  const toCard = (bug: BugRow) => bugCard(bug, nights);
  const found = bugs.filter(isNewBug);
  const open = bugs.filter((bug) => bug.isFailing && !isNewBug(bug));
  const earlier = [...bugs.filter((bug) => !bug.isFailing), ...fixedEarlier];
  const rest = earlier.length > 0 && earlierBugs(earlier, nights);
  return [
    found.length > 0 && h('div', { id: 'new' }, found.map(toCard)),
    open.length > 0 && h('div', { id: 'open' }, open.map(toCard)),
    doubts.length > 0 && h('div', { id: 'doubts' }, doubts.map(doubtCard)),
    page.verdict === 'error' && renderErrors(page.errors),
    h('div', { id: 'claims' }, claimsTable(claims, '')),
    renderSingleFaults(claims),
    renderClassics(claims),
    rest && h('div', { id: open.length === 0 ? 'open' : undefined }, rest),
  ];
}

function renderAbout(page: NightPage): Html {
  const { startedAt, endedAt, budgetMs, spentMs, busyMs, versions, version, commit } = page;
  const busy = spentMs === 0 ? 0 : Math.round((100 * busyMs) / spentMs);
  return [
    facts([
      ['Started', date(startedAt)],
      ['Ended', endedAt === null ? 'not yet' : date(endedAt)],
      ['Time', `${durationOfMs(spentMs)} of ${durationOfMs(budgetMs)}, ${busy} % of it in runs`],
      ['Result', page.summary],
      ['Store', `${page.system}, version ${version}`],
      ...(commit === null ? [] : [['Commit', commit] as const]),
      ['Tested by', `splitbrain ${versions.splitbrain}, Node ${versions.node}`],
    ]),
    command('Run another night', page.command),
  ];
}

/** The claims of a store without the rest of the night. */
export function renderClaims(store: {
  readonly system: string;
  readonly version: string | null;
  readonly claims: readonly ClaimRow[];
}): string {
  const { system, version, claims } = store;
  const title = h('div', { class: 'headline' }, h('h1', null, `What ${system} promises`));
  const summary = [
    h('div', { id: 'claims' }, claimsTable(claims, null)),
    renderSingleFaults(claims),
    renderClassics(claims),
  ];
  return renderFrame({
    kind: 'night',
    title: `Claims of ${system}`,
    subject: `${system}, ${version === null ? 'not tested yet' : `version ${version}`}`,
    header: h('header', { class: 'brief' }, title),
    tabs: [
      { id: 'summary', name: 'Summary', content: summary },
      { id: 'coverage', name: 'Coverage', content: renderClaimCoverage(claims) },
    ],
  });
}
