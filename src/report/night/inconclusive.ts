import { inflect } from '../../../checker/plural.ts';
import { count, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { headline } from '../sections/headline.ts';
import { badge, command } from '../sections/parts.ts';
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

/** The crashes that a fault has excused and the cuts that leaked, each with a run. */
export function incidentList(rows: NonNullable<NightPage['incidents']>): Html {
  return [
    h(
      'p',
      null,
      'These change no verdict. But a crash may be a bug although a fault can explain it, and a cut that leaked has tested nothing.',
    ),
    ...rows.map((row) =>
      h('article', { class: 'failure' }, [
        h('p', { class: 'kicker' }, describeSeeds(row)),
        h('p', null, row.sentence),
        row.href !== null && h('p', null, h('a', { href: row.href }, 'See the report')),
      ]),
    ),
  ];
}
