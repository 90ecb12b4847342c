import { type History, paired } from '../../core/history/operations.ts';
import { modelOf } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { engines } from '../../faster/engines/index.ts';
import { Memory } from '../../memory.ts';
import { Partition } from '../../verdict/partition/partition.ts';
import { strategies } from '../../verdict/strategies/strategies.ts';
import { createPartitions } from '../create-partitions.ts';

/** Which strategies a trial uses, and how late they assume that timeouts take effect. */
interface Options {
  readonly among?: typeof strategies;
  readonly maxLateness?: number;
}

/** Whether the strategies decide a history of one object. Steps are the same on every machine. */
export function isDecidedWithin(
  steps: number,
  history: History,
  model: string | Model,
  { among = strategies, maxLateness = Number.POSITIVE_INFINITY }: Options = {},
): boolean {
  const operations = paired(history);
  const timeouts = { givenUpAt: operations.givenUpAt ?? new Map(), maxLateness };
  const context = { model: modelOf(model), engines, memory: new Memory(2 ** 30), timeouts };
  const { subject, rows } = createPartitions(operations, context)[0] as Partition;
  const partition = new Partition(subject, rows, context, among);
  partition.advance(steps);
  return partition.outcome !== null;
}
