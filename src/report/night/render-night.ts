import { inflect } from '../../../checker/plural.ts';
import { asset } from '../assets.ts';
import { capitalize, count, countNoun, date, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { renderPage } from '../page.ts';
import { headline, logExcerpt } from '../sections/headline.ts';
import { badge, command, facts, section } from '../sections/parts.ts';
import {
  describeTested,
  isListed,
  isNewBug,
  listErrors,
  listNotices,
  listOpenDoubts,
  listUnchecked,
} from './briefing.ts';
import { bugCards, doubtCard } from './bugs.ts';
import { claimsTable } from './claims.ts';
import { gridSections } from './grid.ts';
import {
  countInconclusive,
  describeInconclusive,
  inconclusiveList,
  warnings,
} from './inconclusive.ts';
import type { ClaimRow, FailureRow, NightPage } from './night-page-data.ts';
import { countExpected } from './tally.ts';
import { trends } from './trends.ts';

/** Answers the first question of the morning: is there a reason to worry? */
function adviceOf(page: NightPage): string {
  const { verdict, bugs } = page;
  const doubt = describeInconclusive(page);
  switch (verdict) {
    case 'valid':
      if (doubt !== null) return `No violation was found, but ${doubt}. See below why.`;
      if (page.doubts?.length || bugs.some(({ state }) => state !== 'fixed'))
        return 'Only known bugs are left.';
      return listErrors(page).length > 0
        ? 'No violation was found, but the test itself failed at times.'
        : 'No violation was found.';
    case 'violation':
      return bugs.some(isNewBug)
        ? 'Look at this today: the store has a new bug.'
        : 'Nothing new, but the store still has open bugs.';
    case 'inconclusive':
      if (listOpenDoubts(page).length > 0)
        return 'Look at this today: the store failed in a run, and may have a bug.';
      if (bugs.some((bug) => bug.state === 'not reproduced' && !isListed(bug))) {
        return 'A bug may be fixed, but too few runs have passed to be sure.';
      }
      if (doubt !== null) return `No violation was found, but evidence is missing, and ${doubt}.`;
      return 'No problem was found, but there are too few runs to be sure.';
    case 'error':
      return 'The test has a problem, so this night says little about the store.';
  }
}

function top(page: NightPage): Html {
  const { claims, nights } = page;
  const night = nights.at(-1);
  // Its card follows, with the long sentence.
  const [doubt] = page.verdict === 'inconclusive' ? listOpenDoubts(page) : [];
  const errors = listErrors(page).length;
  const inconclusive = countInconclusive(page);
  const { upheld, broken } = countExpected(claims);
  const undecided = claims.filter(({ state }) => state === 'not shown').length;
  const numbers: readonly (readonly [string, string])[] = [
    undecided > 0
      ? [`${undecided} of ${claims.length}`, 'claims not decided yet']
      : [`${upheld + broken} of ${claims.length}`, 'claims as expected'],
    ...(errors === 0 ? [] : [[count(errors), inflect(errors, 'test error')] as const]),
    [count(night?.runs ?? 0), 'runs of claims this night'],
    ...(inconclusive === 0 ? [] : [[count(inconclusive), 'of them inconclusive'] as const]),
    [count(night?.operations ?? 0), 'operations checked'],
  ];
  return h('header', { class: `verdict ${page.verdict}` }, [
    h('p', { class: 'kicker' }, [badge(page.verdict), h('span', null, adviceOf(page))]),
    h('h1', null, headline(doubt ? { ...page, summary: `${doubt.name} is in doubt` } : page)),
    h('p', { class: 'tested' }, describeTested(page)),
    h(
      'dl',
      { class: 'numbers' },
      numbers.map(([value, label]) => h('div', null, [h('dd', null, value), h('dt', null, label)])),
    ),
  ]);
}

function about(page: NightPage): Html {
  const {
    startedAt,
    endedAt,
    budgetMs,
    spentMs,
    busyMs,
    versions,
    version,
    commit,
    command: text,
  } = page;
  const busy = spentMs === 0 ? 0 : Math.round((100 * busyMs) / spentMs);
  return [
    facts([
      ['Started', date(startedAt)],
      ['Ended', endedAt === null ? 'not yet' : date(endedAt)],
      ['Time', `${durationOfMs(spentMs)} of ${durationOfMs(budgetMs)}, ${busy} % of it in runs`],
      ['Store', `${page.system}, version ${version}`],
      ...(commit === null ? [] : [['Commit', commit] as const]),
      ...(page.plantedBug?.isFound
        ? [['Test of the test', 'It found the bug that it plants in its own clients.'] as const]
        : []),
      ['Tested by', `splitbrain ${versions.splitbrain}, Node ${versions.node}`],
    ]),
    command('Run another night', text),
  ];
}

/**
 * Renders the page of a night as a single HTML file. It links only to reports and to other nights.
 */
export function renderNight(page: NightPage): string {
  const day = date(page.startedAt).slice(0, 10);
  return renderPage({
    title: `${page.verdict}: ${page.system}, night of ${day} · splitbrain`,
    styles: [asset('style/night.css')],
    scripts: [asset('browser/copy.js')],
    body: [
      masthead(`${page.system}, night of ${date(page.startedAt)}`),
      h('main', null, [
        top(page),
        ...briefing(page),
        section('claims', 'Claims', claimsTable(page.claims)),
        page.inconclusive.length > 0 &&
          section('inconclusive', 'Inconclusive runs', inconclusiveList(page.inconclusive)),
        page.nights.length > 1 && section('trends', 'Night by night', trends(page.nights)),
        section('night', 'This night', about(page)),
      ]),
    ],
  });
}

/** New bugs, doubts, what the store has survived, open bugs, verified fixes, warnings, errors, and what was not checked. */
function briefing(page: NightPage): readonly Html[] {
  const { bugs, doubts = [], nights } = page;
  const fixed = bugs.filter(({ state }) => state === 'fixed');
  const group = (id: string, title: string, some: NightPage['bugs']) =>
    some.length > 0 && section(id, title, bugCards(some, nights));
  const errors = listErrors(page);
  const unchecked = listUnchecked(page).map((phrase) => h('li', null, capitalize(phrase)));
  return [
    group('new', 'New bugs', bugs.filter(isNewBug)),
    doubts.length > 0 && section('doubts', 'In doubt', doubts.map(doubtCard)),
    gridSections(page.claims),
    group(
      'open',
      'Open bugs',
      bugs.filter((bug) => !isNewBug(bug) && !fixed.includes(bug)),
    ),
    group('fixed', 'Verified fixes', fixed),
    warnings(page),
    ...listNotices(page).map((advice) => h('p', { class: 'notice' }, advice)),
    errors.length > 0 && section('errors', 'Errors of the test', errors.map(errorCard)),
    unchecked.length > 0 && section('unchecked', 'Not checked', h('ul', null, unchecked)),
  ];
}

/** The claims of a store without the rest of the night. */
export function renderClaims(store: {
  readonly system: string;
  readonly version: string | null;
  readonly claims: readonly ClaimRow[];
}): string {
  const version = store.version === null ? 'not tested yet' : `version ${store.version}`;
  return renderPage({
    title: `Claims of ${store.system} · splitbrain`,
    styles: [asset('style/night.css')],
    scripts: [],
    body: [
      masthead(`${store.system}, ${version}`),
      h('main', null, [
        h('h1', null, `What ${store.system} promises`),
        section('claims', 'Claims', claimsTable(store.claims)),
        gridSections(store.claims),
      ]),
    ],
  });
}

function masthead(text: string): Html {
  return h(
    'header',
    { class: 'masthead' },
    h('p', null, [h('strong', null, 'splitbrain'), ` ${text}`]),
  );
}

/** An error with its age, how certain it is, and how to repeat it. */
function errorCard(error: FailureRow): Html {
  const { isNew, what, claim, href } = error;
  return h('article', { class: 'failure' }, [
    h('p', { class: 'kicker' }, [
      badge('error', isNew ? 'new test error' : 'known test error'),
      h('span', null, ageOf(error)),
    ]),
    h('h3', null, capitalize(`${what} while '${claim}' was tested`)),
    h('p', null, headline(error).split('\n')[0]),
    logExcerpt(error),
    h('p', { class: 'sentence' }, rateOf(error)),
    href?.includes('#') === false && h('p', null, h('a', { href }, 'See the report')),
    command('Repeat the run', error.command),
  ]);
}

function ageOf({ since, isNew }: FailureRow): string {
  return isNew ? 'Found this night' : `Since the night of ${date(since).slice(0, 10)}`;
}

/** How certain the error is. */
function rateOf({ status, failed, runs, seeds }: FailureRow): string {
  const others = seeds === 1 ? '' : ` ${countNoun(seeds, 'seed')} failed like this.`;
  switch (status) {
    case 'certain':
      return runs === 1
        ? `It failed in its only run so far.${others}`
        : `It fails each time: in all ${runs} runs with such a seed.${others}`;
    case 'flaky':
      return `Repeated with the same seed, it failed in ${failed} of ${runs} runs.${others}`;
    default:
      return 'This night has not tried it again yet.';
  }
}
