import { existsSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { NIGHT_PAGE } from '../../nightly/night-folder.ts';
import { type ListedNight, listNights } from '../../nightly/pages/list-nights.ts';
import { listMarkedRuns, type MarkedRun } from '../../nightly/self-checks.ts';
import { capitalize, date, endSentence } from '../../report/format.ts';
import { type Html, h } from '../../report/html.ts';
import { claimsTable } from '../../report/night/claims.ts';
import { filteredTable, type ListedRow } from '../../report/night/runs.ts';
import { renderFrame } from '../../report/sections/frame.ts';
import { badge, type HtmlRow, table } from '../../report/sections/parts.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { describeResult } from '../../run/records/list.ts';

const COLUMNS = [{ title: 'Verdict' }, { title: 'Started' }, { title: 'Result' }];
const BUG_COLUMNS = [{ title: 'State' }, { title: 'Bug' }, { title: 'What went wrong' }];
const LATER_VERSION =
  'The store has changed since this night. These are the latest results for the changed code.';
const TONES: Readonly<Record<string, string>> = {
  new: 'violation',
  open: 'violation',
  fixed: 'valid',
};

/**
 * The page that begins with the latest night in a results folder, and links to all nights and runs.
 *
 * @throws UsageError if the folder cannot be read
 */
export function frontPage(results: string): string {
  const nights = listNights(results).reverse();
  const runs = listMarkedRuns(results).toReversed();
  const [latest, ...others] = latestOfEachStore(nights);
  const caption = 'Latest first';
  const nightRows = nights.map((night) => nightRow(results, night));
  const runRows = runs.map((run) => runRow(results, run));
  const summary = latest && [
    renderClaims(results, latest),
    others.map((night) => [
      h('div', { class: 'card' }, renderHeadline(results, night, 'h2')),
      renderClaims(results, night),
    ]),
  ];
  return renderFrame({
    kind: 'night',
    title: results,
    subject: results,
    header: h(
      'header',
      { class: 'brief' },
      latest
        ? renderHeadline(results, latest, 'h1')
        : h('div', { class: 'headline' }, h('h1', null, 'Nights and runs')),
    ),
    tabs: [
      { id: 'summary', name: 'Latest night', content: summary },
      {
        id: 'night',
        name: 'Nights',
        count: nights.length,
        content: nights.length > 0 && table(caption, COLUMNS, nightRows),
      },
      {
        id: 'single-run',
        name: 'Runs',
        count: runs.length,
        content: runs.length > 0 ? filteredTable(caption, COLUMNS, runRows) : nothingYet(results),
      },
    ],
  });
}

/** Of these nights, the first of each store. One that has lost its bugs gets those of the next. */
function latestOfEachStore(nights: readonly ListedNight[]): readonly ListedNight[] {
  const whole = nights.filter(({ isShard }) => !isShard);
  return [...new Set(whole.map(({ store }) => store))].flatMap((store) => {
    const own = whole.filter((night) => night.store === store);
    return own
      .slice(0, 1)
      .map((latest) => ({ ...latest, bugs: own.find(({ bugs }) => bugs)?.bugs }));
  });
}

function renderHeadline(results: string, night: ListedNight, tag: 'h1' | 'h2'): Html {
  const { name, subject, startedAt, verdict, headline, summary, hasEnded, isRunning } = night;
  const page = join(results, name, NIGHT_PAGE);
  const text = `${existsSync(page) ? 'Open the night' : 'night'} of ${date(startedAt).slice(0, 16)} UTC`;
  const unfinished = isRunning ? 'This night is still running' : 'The latest night did not finish';
  return [
    h('div', { class: 'headline' }, [
      badge(verdict),
      h(tag, null, hasEnded ? (headline ?? capitalize(summary)) : unfinished),
    ]),
    (!hasEnded || verdict === 'error') && h('p', null, endSentence(summary)),
    h('p', null, [`${subject} · `, link(results, page, text)]),
  ];
}

function renderClaims(results: string, night: ListedNight): Html {
  const { name, subject, claims, bugs = [], hasLaterVersion } = night;
  const hasPage = existsSync(join(results, name, NIGHT_PAGE));
  const page = hasPage ? `${encodeURIComponent(name)}/${NIGHT_PAGE}` : null;
  const rows = bugs.map((bug) => ({
    cells: [
      h('span', { class: `state ${TONES[bug.status] ?? 'inconclusive'}` }, bug.status),
      page === null ? bug.name : h('a', { href: `${page}#bug-${bug.name}` }, bug.name),
      capitalize(bug.title),
    ],
  }));
  return h('div', { id: `claims-${name}` }, [
    hasLaterVersion && h('p', { class: 'muted' }, LATER_VERSION),
    rows.length > 0 &&
      h('div', { class: 'claims' }, table(`Bugs of ${subject}`, BUG_COLUMNS, rows)),
    claimsTable(claims, page, `Claims of ${subject}`),
  ]);
}

function nothingYet(results: string): Html {
  const run = forReader.command('run', '--results', results);
  return h('p', null, [
    'There are no runs in ',
    h('code', null, results),
    ' yet. To make one, run: ',
    h('code', null, run),
  ]);
}

function nightRow(results: string, night: ListedNight): HtmlRow {
  const { name, subject, startedAt, verdict, isRunning } = night;
  const word = isRunning && verdict === 'inconclusive' ? 'running' : verdict;
  return {
    cells: [
      h('span', { class: `state ${word}` }, word),
      link(results, join(results, name, NIGHT_PAGE), date(startedAt)),
      `${subject}: ${night.summary}`,
    ],
  };
}

function runRow(results: string, listed: MarkedRun): ListedRow {
  const { folder, run, verdict, isSelfCheck, bugs } = listed;
  const [word, result] = describeResult(listed, isSelfCheck);
  const kind = isSelfCheck ? 'self-check' : (verdict?.verdict ?? 'unfinished');
  const name = run === null ? basename(folder) : date(run.startedAt);
  const subject = run === null ? '' : `${run.config.system.name}, seed ${run.config.seed}: `;
  return {
    kind,
    cells: [
      h('span', { class: `state ${kind}` }, word),
      link(results, join(folder, RUN_FILES.report), name),
      [`${subject}${result}`, bugs.map((bug) => [' ', h('code', null, bug)])],
    ],
  };
}

/** A link to the page of a run or night. The page may not have been written yet. */
function link(results: string, page: string, text: string): Html {
  if (!existsSync(page)) return text;
  const href = relative(results, page).split(sep).map(encodeURIComponent).join('/');
  return h('a', { href }, text);
}
