/** Says what the nights of a store have lost, and for how long that keeps them from passing. */
import { dirname, join } from 'node:path';
import { plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { QUIET_NIGHTS } from '../../report/night/fix-wording.ts';
import type { PastNights } from './past-nights.ts';

/**
 * A phrase for each loss that may still hide an open bug. Like a bug without a scenario, it counts
 * until three nights have had the chance to find that bug again.
 */
export function describeLosses({ ledger: { nights }, last }: PastNights): readonly string[] {
  const results = dirname(last?.folder ?? '');
  return nights.flatMap(({ lost }, at) => {
    if (lost === undefined) return [];
    const since = nights
      .slice(at + 1)
      .filter(({ pending, runs, onlyClaim }) => pending !== null && runs > 0 && !onlyClaim);
    if (since.length >= QUIET_NIGHTS) return [];
    const cause =
      lost.file === undefined
        ? `${forReader.path(results)} is missing some earlier nights`
        : `${forReader.path(join(results, lost.file))} is damaged`;
    const what = lost.bugs.length > 0 ? `of ${lost.bugs.join(', ')}` : 'of open bugs';
    const left = plural(QUIET_NIGHTS - since.length, 'more night');
    return `${cause}, so the record ${what} may be lost. It takes ${left} to rule that out`;
  });
}

/** What is wrong with the records of earlier nights, in sentences. */
export function describeGaps(pastNights: PastNights): readonly string[] {
  return [
    ...describeLosses(pastNights).map((loss) => `${loss}.`),
    ...pastNights.recovered.map(
      (file) => `${forReader.path(file)} is damaged. Its bugs were recovered from other records.`,
    ),
  ];
}
