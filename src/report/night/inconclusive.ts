/** The words for runs that proved nothing. */
import { inflect } from '../../../checker/plural.ts';
import { count, countNoun } from '../format.ts';
import type { InconclusiveRow, NightPage } from './night-page-data.ts';
import { listPromises } from './tally.ts';

/** `3 of 120 runs were inconclusive`; null if none was. The runs of self-checks do not count. */
export function describeInconclusive(
  page: Pick<NightPage, 'claims' | 'inconclusive' | 'nights'>,
): string | null {
  const some = page.inconclusive
    .filter(({ claim }) => listPromises(page.claims).some(({ name }) => name === claim))
    .reduce((sum, { runs }) => sum + runs, 0);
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
