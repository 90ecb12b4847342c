import { inflect } from '../../../checker/plural.ts';
import { count, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { headline } from '../sections/headline.ts';
import { badge, command, section } from '../sections/parts.ts';
import type { InconclusiveRow, NightPage } from './night-page-data.ts';

export function countInconclusive({ inconclusive }: Pick<NightPage, 'inconclusive'>): number {
  return inconclusive.reduce((sum, { runs }) => sum + runs, 0);
}

/** `3 of 120 runs were inconclusive`; null if none was. */
export function describeInconclusive(
  page: Pick<NightPage, 'inconclusive' | 'nights'>,
): string | null {
  const some = countInconclusive(page);
  const all = page.nights.at(-1)?.runs ?? 0;
  const verb = inflect(some, 'was', 'were');
  return some === 0 ? null : `${count(some)} of ${countNoun(all, 'run')} ${verb} inconclusive`;
}

/** `3 runs, seeds 4, 9, 17`. */
export function describeSeeds({ runs, seeds }: Pick<InconclusiveRow, 'runs' | 'seeds'>): string {
  if (seeds.length === 0) return countNoun(runs, 'run');
  const more = runs > seeds.length ? ` and ${count(runs - seeds.length)} more` : '';
  const noun = inflect(seeds.length, 'seed');
  return `${countNoun(runs, 'run')}, ${noun} ${seeds.join(', ')}${more}`;
}

/** The runs that proved nothing, by claim and reason. */
export function inconclusiveList(rows: readonly InconclusiveRow[]): Html {
  return [
    h(
      'p',
      null,
      'These runs found no violation, but do not count as evidence. If there are many, the store may be too slow to recover.',
    ),
    ...rows.map((row) =>
      h('article', { class: 'failure' }, [
        h('p', { class: 'kicker' }, [badge('inconclusive'), h('span', null, describeSeeds(row))]),
        h('h3', null, row.claim),
        h('p', null, headline(row)),
        row.href !== null && h('p', null, h('a', { href: row.href }, 'See the report')),
        row.command !== null && command('Repeat the first run', row.command),
      ]),
    ),
  ];
}

/** What to do about a severe line. */
export const LOG_ADVICE =
  'If such a line means a bug, list it under logFindings in splitbrain.yaml. Runs that log it will then fail.';

/** What changes no verdict: incidents, each with a run, and severe lines in the logs. */
export function warnings({ incidents = [], logged = [] }: NightPage): Html {
  const lines = logged.map((one) =>
    h('li', null, [h('code', null, one.text), ` (${countNoun(one.count, 'time')})`]),
  );
  return (
    incidents.length + lines.length > 0 &&
    section(
      'incidents',
      'Worth a look',
      h('p', null, 'These warnings change no verdict, but each may point to a bug.'),
      ...incidents.map((row) =>
        h('article', { class: 'failure' }, [
          h('p', { class: 'kicker' }, describeSeeds(row)),
          h('p', null, row.sentence),
          row.href !== null && h('p', null, h('a', { href: row.href }, 'See the report')),
        ]),
      ),
      lines.length > 0 &&
        h('article', { class: 'failure logged' }, [
          h('h3', null, 'Severe lines in the logs'),
          h('ul', null, lines),
          h('p', null, LOG_ADVICE),
        ]),
    )
  );
}
