import { inflect } from '../../../checker/plural.ts';
import { findRecoveryProblem, OUTAGE } from '../../run/findings/finding.ts';
import { asset } from '../assets.ts';
import { count, countNoun, date, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { renderPage } from '../page.ts';
import { capitalize, headline, logExcerpt, pageHeadline } from '../sections/headline.ts';
import { command, facts, section } from '../sections/parts.ts';
import { badge } from '../sections/verdict.ts';
import { claimsTable } from './claims.ts';
import { countInconclusive, describeInconclusive, inconclusiveList } from './inconclusive.ts';
import type { ClaimRow, FailureRow, NightPage } from './night-page-data.ts';
import { countExpected } from './tally.ts';
import { trends } from './trends.ts';

/** Answers the first question of the morning: is there a reason to worry? */
function adviceOf(page: NightPage): string {
  const { verdict, failures } = page;
  const doubt = describeInconclusive(page);
  switch (verdict) {
    case 'valid':
      if (doubt !== null) return `No violation was found, but ${doubt}. See below why.`;
      return failures.some(isTestError)
        ? 'Nothing to worry about in the store, but the test itself failed at times.'
        : 'Nothing to worry about.';
    case 'violation':
      return failures.some(({ isNew, verdict: one }) => isNew && one === 'violation')
        ? 'Look at this today: the store has a new problem.'
        : 'Nothing new, but the store still has known problems.';
    case 'inconclusive':
      if (doubt !== null) return `No violation was found, but evidence is missing, and ${doubt}.`;
      return 'No problem was found, but there are too few runs to be sure.';
    case 'error':
      return 'The test has a problem, so this night says little about the store.';
  }
}

function top(page: NightPage): Html {
  const { claims, nights } = page;
  const night = nights.at(-1);
  const found = page.failures.filter(
    ({ isNew, verdict }) => isNew && verdict === 'violation',
  ).length;
  const errors = page.failures.filter(isTestError).length;
  const inconclusive = countInconclusive(page);
  const { upheld, broken } = countExpected(claims);
  const numbers: readonly (readonly [string, string])[] = [
    [`${upheld + broken} of ${claims.length}`, 'claims as expected'],
    [count(found), inflect(found, 'new violation')],
    ...(errors === 0 ? [] : [[count(errors), inflect(errors, 'test error')] as const]),
    [count(night?.runs ?? 0), 'runs this night'],
    ...(inconclusive === 0 ? [] : [[count(inconclusive), 'of them inconclusive'] as const]),
    [count(night?.operations ?? 0), 'operations checked'],
  ];
  return h('header', { class: `verdict ${page.verdict}` }, [
    h('p', { class: 'kicker' }, [badge(page.verdict), h('span', null, adviceOf(page))]),
    h('h1', null, headline(page)),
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
      ...(commit === null ? [] : [['Commit of splitbrain.yaml', commit] as const]),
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
        page.failures.length > 0 && section('failures', 'Failures', failureList(page.failures)),
        section('claims', 'Claims', claimsTable(page.claims)),
        page.inconclusive.length > 0 &&
          section('inconclusive', 'Inconclusive runs', inconclusiveList(page.inconclusive)),
        page.nights.length > 1 && section('trends', 'Night by night', trends(page.nights)),
        section('night', 'This night', about(page)),
      ]),
    ],
  });
}

/** All that is known about a failure whose run left no report. */
export function renderFailure(system: string, failure: FailureRow): string {
  const note =
    'This run has no records. It failed before it made any, or its folder was deleted. To get them, repeat the run.';
  return renderPage({
    title: `${failure.verdict}: ${system} · splitbrain`,
    styles: [asset('style/night.css')],
    scripts: [asset('browser/copy.js')],
    body: [
      masthead(system),
      h(
        'main',
        null,
        section(
          'failure',
          'Failure',
          failureList([{ ...failure, href: null }]),
          h('p', null, note),
        ),
      ),
    ],
  });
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
      h('main', null, section('claims', 'Claims', claimsTable(store.claims))),
    ],
  });
}

function masthead(text: string): Html {
  return h(
    'div',
    { class: 'masthead' },
    h('p', null, [h('strong', null, 'splitbrain'), ` ${text}`]),
  );
}

/** Each failure with its age, how certain it is, and how to repeat it. */
function failureList(failures: readonly FailureRow[]): Html {
  if (failures.length === 0) return h('p', null, 'No run has failed.');
  return failures.map((failure) =>
    h('article', { class: `failure ${failure.status}` }, [
      h('p', { class: 'kicker' }, [statusBadge(failure), h('span', null, ageOf(failure))]),
      h('h3', null, titleOf(failure)),
      h('p', null, pageHeadline(failure)),
      logExcerpt(failure),
      h('p', { class: 'sentence' }, rateOf(failure)),
      failure.href !== null && h('p', null, h('a', { href: failure.href }, 'See the report')),
      failure.status !== 'fixed' && command('Repeat the run', failure.command),
    ]),
  );
}

/** Whether splitbrain or the machine failed, which says nothing about the store. */
function isTestError({ status, verdict }: FailureRow): boolean {
  return verdict === 'error' && status !== 'fixed';
}

function titleOf(failure: FailureRow): string {
  const { claim, what } = failure;
  if (!isTestError(failure) && findRecoveryProblem(what) === null) return `${claim}: ${what}`;
  return capitalize(`${what} while '${claim}' was tested`);
}

function statusBadge({ status, isNew, verdict, what }: FailureRow): Html {
  if (status === 'fixed') return badge('valid', 'fixed');
  const kind = what === OUTAGE ? 'outage' : (findRecoveryProblem(what) ?? 'violation');
  const name = verdict === 'error' ? 'test error' : kind;
  return badge(verdict, isNew ? `new ${name}` : `known ${name}`);
}

function ageOf({ since, isNew }: FailureRow): string {
  return isNew ? 'Found this night' : `Since the night of ${date(since).slice(0, 10)}`;
}

/** How certain the failure is. */
function rateOf({ status, failed, runs, seeds }: FailureRow): string {
  const others = seeds === 1 ? '' : ` ${countNoun(seeds, 'seed')} failed like this.`;
  switch (status) {
    case 'certain':
      return runs === 1
        ? `It failed in its only run so far.${others}`
        : `It fails each time: in all ${runs} runs with such a seed.${others}`;
    case 'flaky':
      return `Repeated with the same seed, it failed in ${failed} of ${runs} runs.${others}`;
    case 'fixed':
      return 'The seeds that failed before have passed with this version of the store.';
    case 'not tried':
      return 'This night has not tried it again yet.';
  }
}
