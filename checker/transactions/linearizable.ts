import { check } from '../check.ts';
import { withInitialValue } from '../models/index.ts';
import { casRegister } from '../models/register/registers.ts';
import type { PartitionResult } from '../result.ts';
import type { Decision, Task } from './decision.ts';
import { sortRows } from './graph/rows.ts';
import { replayInOrder } from './replay/replay.ts';
import type { Transactions } from './transactions.ts';

/**
 * Decides whether single operations are linearizable, with the checker of registers. Unlike the
 * dependency graph, it can handle repeated values, and a cas that found another value.
 *
 * @param byGraph what the dependency graph has shown
 */
export function decideLinearizable(task: Task, byGraph: Decision): Decision {
  const { history, nowMs, untilMs } = task;
  const { table, clock, initialValue } = history;
  const model = initialValue === null ? casRegister : withInitialValue(casRegister, initialValue);
  const timeLimitMs = Math.max(0, untilMs - nowMs());
  const { verdict, counterexample, exhausted, results } = check({ table, clock }, model, {
    timeLimitMs,
    nowMs,
  });
  if (verdict === 'inconclusive') return { verdict, reason: exhausted ?? '' };
  if (counterexample === null && byGraph.verdict === 'valid') return byGraph;
  const rowsById = new Map<number, number>();
  for (let row = 0; row < table.length; row++) rowsById.set(table.ids[row] as number, row);
  const toRow = (id: number) => rowsById.get(id) as number;
  if (counterexample !== null) {
    const { explanation, culprits } = counterexample;
    const sentence = explanation.endsWith('.') ? explanation : `${explanation}.`;
    const finding = { name: 'impossible answer', sentence, rows: culprits.map(toRow) } as const;
    return { verdict: 'violation', findings: [finding] };
  }
  const order = mergeKeys(history, results, toRow);
  // With a coarse clock, a linearization may swap two operations of one process.
  return replayInOrder(history, 'strict-serializable', order) === null
    ? { verdict: 'valid', order }
    : byGraph;
}

/** Merges the linearizations of all keys. Each operation takes effect as early as it can. */
function mergeKeys(
  { table }: Transactions,
  results: readonly PartitionResult[],
  toRow: (id: number) => number,
): Int32Array {
  const effectsAt = new Float64Array(table.length);
  const rows = results.flatMap(({ linearization }) => {
    let at = Number.NEGATIVE_INFINITY;
    return (linearization ?? []).map(toRow).filter((row) => {
      at = Math.max(at, table.callsAt[row] as number);
      effectsAt[row] = at;
      return table.at(row).outcome !== 'mismatch';
    });
  });
  return sortRows(Int32Array.from(rows), effectsAt);
}
