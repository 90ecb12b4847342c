/** Describes the records that the nights of a store have lost. */
import { dirname, join } from 'node:path';
import { plural } from '../../../checker/plural.ts';
import { forReader } from '../../base/command-line.ts';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { listLosses } from '../ledger/losses.ts';
import type { PastNights } from '../ledger/past-nights.ts';

/** A phrase for each loss that may still hide an open bug. */
export function describeLosses({ ledger, last }: PastNights): readonly string[] {
  const results = dirname(last?.folder ?? '');
  return listLosses(ledger).map(({ file, bugs, nightsSince }) => {
    const cause =
      file === undefined
        ? `${forReader.path(results)} is missing some earlier nights`
        : `${forReader.path(join(results, file))} is damaged`;
    const what = bugs.length > 0 ? `of ${bugs.join(', ')}` : 'of open bugs';
    const left = plural(QUIET_NIGHTS - nightsSince, 'more night');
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
