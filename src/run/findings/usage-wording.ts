import { describeWatches } from '../../../checker/other-criteria/watches/check-watches.ts';
import type { VerdictFile } from '../records/results.ts';
import { getAmount, LARGE_VALUES } from './coverage.ts';

/** What the clients of a run did beyond reading and writing numbers. */
export function describeUsage(
  verdict: VerdictFile,
): readonly (readonly [name: string, phrase: string])[] {
  const { watches } = verdict;
  const coverage = verdict.coverage ?? {};
  const [deletes, maxValueBytes] = ['delete', LARGE_VALUES].map((feature) =>
    getAmount(coverage, feature),
  );
  const rows = [
    ['values', maxValueBytes && `up to ${maxValueBytes} bytes, shown as their numbers`],
    ['deletes', deletes?.toString()],
    ['watches', watches && describeWatches(watches)],
  ] as const;
  return rows.flatMap(([name, phrase]) => (phrase ? [[name, phrase] as const] : []));
}
