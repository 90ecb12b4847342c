import type { Paired } from '../core/history/paired.ts';
import { indexPartitions, type Partition } from '../verdict/partition/partition.ts';

/** All partitions of a history at once. */
export function createPartitions(history: Paired, context: Partition['context']): Partition[] {
  const { length, at } = indexPartitions(history, context);
  return Array.from({ length }, (_, object) => at(object) as Partition);
}
