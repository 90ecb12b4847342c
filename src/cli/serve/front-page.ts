import { existsSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { type ListedNight, listNights, NIGHT_PAGE } from '../../nightly/night-folder.ts';
import { asset } from '../../report/assets.ts';
import { countNoun, date } from '../../report/format.ts';
import { type Html, h } from '../../report/html.ts';
import { claimsTable } from '../../report/night/claims.ts';
import { renderPage } from '../../report/page.ts';
import { badge, type Row, section, table } from '../../report/sections/parts.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { describeResult, type ListedRun, listSingleRuns } from '../../run/records/list.ts';

const COLUMNS = [{ title: 'Verdict' }, { title: 'Started' }, { title: 'Result' }];

/**
 * The page that links to all nights and single runs in a results folder, the latest first.
 *
 * @throws UsageError if the folder cannot be read
 */
export function frontPage(results: string): string {
  const nights = listNights(results).reverse();
  const runs = listSingleRuns(results).reverse();
  return renderPage({
    title: `${results} · splitbrain`,
    styles: [asset('style/night.css')],
    scripts: [],
    body: [
      h(
        'header',
        { class: 'masthead' },
        h('p', null, [h('strong', null, 'splitbrain'), ` ${results}`]),
      ),
      h('main', null, [
        h('h1', null, 'Nights and runs'),
        nights.length + runs.length === 0 && nothingYet(results),
        ...latestOfEachStore(nights).map((night) =>
          section(`claims-${night.name}`, `Claims of ${night.subject}`, [
            bugsOf(night),
            claimsOf(night),
          ]),
        ),
        rowsSection(
          'night',
          nights.map((night) => nightRow(results, night)),
        ),
        rowsSection('single run', runs.map(runRow)),
      ]),
    ],
  });
}

/** Of these nights, the first of each store that has claims. */
function latestOfEachStore(nights: readonly ListedNight[]): readonly ListedNight[] {
  const tested = nights.filter(({ claims }) => claims.length > 0);
  return [...new Map(tested.toReversed().map((night) => [night.store, night])).values()];
}

function bugsOf({ name, bugs }: ListedNight): Html {
  const items = Object.entries(bugs).map(([bug, state]) =>
    h('li', null, [
      h('a', { href: `${encodeURIComponent(name)}/${NIGHT_PAGE}#bug-${bug}` }, bug),
      `: ${state}`,
    ]),
  );
  return items.length > 0 && [h('h3', null, 'Bugs that are not fixed'), h('ul', null, items)];
}

function claimsOf({ name, claims }: ListedNight): Html {
  const fromHere = (href: string) => posix.join(encodeURIComponent(name), href);
  return claimsTable(
    claims.map((claim) => ({ ...claim, href: claim.href && fromHere(claim.href) })),
  );
}

function rowsSection(name: string, rows: readonly Row[]): Html {
  if (rows.length === 0) return null;
  const id = name.replace(' ', '-');
  return section(id, countNoun(rows.length, name), table('The latest first', COLUMNS, rows));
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

function nightRow(results: string, night: ListedNight): Row {
  const { name, subject, startedAt, verdict, isRunning } = night;
  const isQuiet = isRunning && verdict === 'inconclusive';
  return {
    cells: [
      isQuiet ? 'running' : badge(verdict),
      link(join(results, name), NIGHT_PAGE, date(startedAt)),
      `${subject}: ${night.summary}`,
    ],
  };
}

function runRow(listed: ListedRun): Row {
  const { folder, run, verdict } = listed;
  const [word, result] = describeResult(listed);
  const name = run === null ? basename(folder) : date(run.startedAt);
  const subject = run === null ? '' : `${run.config.system.name}, seed ${run.config.seed}: `;
  return {
    cells: [
      verdict === null ? word : badge(verdict.verdict),
      link(folder, RUN_FILES.report, name),
      `${subject}${result}`,
    ],
  };
}

/** A link to a page in the folder of a run or night. The page may not have been written yet. */
function link(folder: string, page: string, text: string): Html {
  if (!existsSync(join(folder, page))) return text;
  return h('a', { href: `${encodeURIComponent(basename(folder))}/${page}` }, text);
}
