import { type Decision, hasTime, judgeReplay, type Task } from '../decision.ts';
import { addProcessEdges } from '../graph/dependencies.ts';
import { Graph, WW } from '../graph/graph.ts';
import { findComponents } from '../graph/paths.ts';
import { findRows } from '../graph/rows.ts';
import { replayInOrder } from '../replay/replay.ts';
import type { Transactions } from '../transactions.ts';
import { Interleaving } from './interleaving.ts';

const GAVE_UP = {
  verdict: 'inconclusive',
  reason:
    'values repeat, and the search for an order reached its limit; write each value only once',
} as const;

/** Unlike the dependency graph, this allows repeated values, but it can take exponential time. */
export function decideSequential(task: Task): Decision {
  const { history, nowMs, untilMs } = task;
  const { table, firstSteps, keyNumbers } = history;
  const all = findRows(table.length, (row) => firstSteps[row] !== firstSteps[row + 1]);
  const keys = history.keys.map((): number[] => []);
  for (const row of all) keys[keyNumbers[firstSteps[row] as number] as number]?.push(row);
  // One key alone is much easier to decide. A hard one leaves time for those after it.
  const orders: Int32Array[] = [];
  for (const [at, rows] of keys.entries()) {
    const ownMs = (untilMs - nowMs()) / Math.min(2, keys.length - at);
    const found = new Interleaving(history, rows).search({ ...task, untilMs: nowMs() + ownMs });
    if (found instanceof Int32Array) orders.push(found);
    else if (found !== null) return { verdict: 'violation', findings: [found] };
    if (!hasTime(task)) return GAVE_UP;
  }
  if (orders.length < keys.length) return GAVE_UP;
  const found = mergeOrders(history, orders) ?? new Interleaving(history, all).search(task);
  if (found instanceof Int32Array)
    return judgeReplay(found, replayInOrder(history, 'sequential', found), null);
  return found === null ? GAVE_UP : { verdict: 'violation', findings: [found] };
}

/** Null if the orders contradict the order of some process. */
function mergeOrders({ table }: Transactions, orders: readonly Int32Array[]): Int32Array | null {
  const graph = new Graph(table.length, false, 0);
  for (const order of orders)
    for (let at = 1; at < order.length; at++)
      graph.add(order[at - 1] as number, order[at] as number, WW);
  const rows = Int32Array.from(orders.flatMap((order) => [...order])).sort();
  addProcessEdges(graph, table, rows, false);
  const { hasCycle, order } = findComponents(graph, rows);
  return hasCycle ? null : order;
}
