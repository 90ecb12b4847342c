import { plural } from '../../../checker/plural.ts';
import { describeWatches } from '../../../checker/watches/check-watches.ts';
import type { VerdictFile } from '../records/results.ts';

/** What the clients of a run did beyond reading and writing numbers. */
export function describeUsage({
  usage,
  watches,
}: VerdictFile): readonly (readonly [name: string, phrase: string])[] {
  const { deletes, maxValueBytes } = usage ?? {};
  const values = [
    ...(maxValueBytes === undefined
      ? []
      : [`up to ${maxValueBytes} bytes, shown as their numbers`]),
    ...(deletes === undefined ? [] : [`${plural(deletes, 'delete')}, shown as writes of null`]),
  ];
  return [
    ...(values.length === 0 ? [] : [['values', values.join('; ')] as const]),
    ...(watches === undefined ? [] : [['watches', describeWatches(watches)] as const]),
  ];
}
