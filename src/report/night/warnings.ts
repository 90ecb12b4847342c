/** What changes no verdict, but may need a look, and the errors of the test. */

import { capitalize, countNoun, shortDate } from '../format.ts';
import { type Html, h } from '../html.ts';
import type { Tab } from '../sections/frame.ts';
import { headline, logExcerpt } from '../sections/headline.ts';
import { bullets, command, section } from '../sections/parts.ts';
import { describeInconclusive, describeSeeds } from './inconclusive.ts';
import type { ErrorRow, InconclusiveRow, NightPage } from './night-page-data.ts';
import { listNotices } from './scope.ts';

const LOG_ADVICE =
  'If such a line means a bug, list it under logFindings in splitbrain.yaml. Runs that log it will then fail.';

/** Errors that decide the verdict are in the summary instead. */
export function makeWarningsTab(page: NightPage): Tab {
  const { inconclusive, incidents = [], logged = [] } = page;
  const notices = listNotices(page);
  const errors = page.verdict === 'error' ? [] : page.errors;
  const lines = logged.map((warning) => [
    h('code', null, warning.text),
    ` (${countNoun(warning.count, 'time')})`,
  ]);
  const count = [notices, errors, incidents, inconclusive, lines.slice(0, 1)].flat().length;
  const content = [
    notices.length > 0 && section('notices', 'About earlier nights', bullets(notices)),
    renderErrors(errors),
    incidents.length + lines.length > 0 &&
      section('incidents', 'These may point to a bug', [
        incidents.map((row) => renderGroup(row, capitalize(row.sentence))),
        lines.length > 0 &&
          h('article', { class: 'warning' }, [
            h('p', null, 'The nodes logged these severe lines:'),
            bullets(lines),
            h('p', { class: 'muted' }, LOG_ADVICE),
          ]),
      ]),
    inconclusive.length > 0 &&
      section('inconclusive', describeInconclusive(page) ?? 'Inconclusive runs of the self-check', [
        h(
          'p',
          { class: 'muted' },
          'These runs found no violation, but do not count towards any claim. If there are many, the store may be too slow to recover.',
        ),
        inconclusive.map((row) =>
          renderGroup(
            row,
            `${row.claim}: ${row.summary}`,
            row.command && command('Repeat the first run', row.command),
          ),
        ),
      ]),
  ];
  return {
    id: 'warnings',
    name: 'Warnings',
    count,
    content: count > 0 ? content : h('p', null, 'This night has no warnings.'),
  };
}

function renderGroup(row: Omit<InconclusiveRow, 'claim'>, text: string, more: Html = null): Html {
  return h('article', { class: 'warning' }, [
    h('p', null, text),
    h('p', { class: 'muted' }, [describeSeeds(row), linkReport(row.href)]),
    more,
  ]);
}

function linkReport(href: string | null): Html {
  return href?.includes('#') === false && [' · ', h('a', { href }, 'Open the report')];
}

/** Each error with its age, how certain it is, and how to repeat it. */
export function renderErrors(errors: readonly ErrorRow[]): Html {
  const articles = errors.map((error) => {
    const { isNew, since, what, claim, href } = error;
    const age = isNew ? 'New in this night.' : `Since ${shortDate(since)}.`;
    return h('article', { class: 'warning' }, [
      h('h3', null, capitalize(`${what} while '${claim}' was tested`)),
      h('p', null, headline(error).split('\n')[0]),
      logExcerpt(error),
      h('p', { class: 'muted' }, [`${age} ${describeRate(error)}`, linkReport(href)]),
      command('Repeat the run', error.command),
    ]);
  });
  return articles.length > 0 && section('errors', 'Errors of the test', articles);
}

function describeRate({ status, failed, runs, seeds }: ErrorRow): string {
  const others = seeds === 1 ? '' : ` ${countNoun(seeds, 'seed')} failed like this.`;
  switch (status) {
    case 'certain':
      return runs === 1
        ? `It failed in its only run so far.${others}`
        : `It is reproducible: all ${runs} runs with these seeds failed.${others}`;
    case 'flaky':
      return `Repeated with the same seed, it failed in ${failed} of ${runs} runs.${others}`;
    default:
      return 'This night has not retried it yet.';
  }
}
