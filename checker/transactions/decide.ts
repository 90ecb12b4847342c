import { READ } from '../history/steps.ts';
import { OK } from '../history/table/outcomes.ts';
import { valueText } from '../history/text.ts';
import type { Finding } from './anomalies.ts';
import { type Consistency, isAtLeast } from './consistency.ts';
import {
  addKeyEdges,
  addProcessEdges,
  addRealTimeEdges,
  type Chain,
} from './graph/dependencies.ts';
import { Graph } from './graph/graph.ts';
import { NodeOrder } from './graph/node-order.ts';
import { findComponents, findShortestCycle } from './graph/paths.ts';
import { findRows, select, sortRows } from './graph/rows.ts';
import { WriteOrders } from './graph/write-orders.ts';
import { replay } from './replay.ts';
import type { Transactions } from './transactions.ts';
import { addReads } from './versions/reads.ts';
import { Writes } from './versions/writes.ts';

export type Decision =
  | { readonly verdict: 'valid'; readonly order: Int32Array }
  | { readonly verdict: 'violation'; readonly finding: Finding }
  | { readonly verdict: 'inconclusive'; readonly reason: string };

const OUT_OF_TIME =
  'the time limit ran out in the search for an order of writes that no read shows; appends to lists that are read at the end need no search';

/**
 * The maximum number of attempts that assume that writers commit in real-time order, although the
 * consistency level does not promise that. If an attempt finds a cycle, the next attempt drops the
 * assumption for the transactions in the cycle. A final attempt assumes nothing.
 */
const MAX_RELAXATIONS = 6;

/**
 * Decides whether the transactions satisfy the given consistency level.
 *
 * @throws Error if the order that was found fails the replay, which is a bug in this checker
 */
export function decide(
  history: Transactions,
  witnesses: ReadonlyMap<number, number>,
  consistency: Consistency,
  hasTime: () => boolean,
): Decision {
  const hasSearch = consistency === 'snapshot-isolation' || history.model === 'rw-register';
  const attempt = (timed: Uint8Array | null) =>
    decideWith(history, witnesses, { consistency, timed, hasTime });
  if (!hasSearch || consistency === 'strict-serializable' || consistency === 'read-committed')
    return attempt(null);
  // Most databases commit writes in real-time order even if they do not promise it. Trying that
  // order first avoids most of the search.
  const timed = new Uint8Array(history.table.length);
  for (let step = 0; step < history.kinds.length; step++)
    if (history.kinds[step] !== READ) timed[history.rows[step] as number] = 1;
  for (let round = 0; round < MAX_RELAXATIONS; round++) {
    const decision = attempt(timed);
    if (decision.verdict !== 'violation' || !('edges' in decision.finding)) return decision;
    const edges = [...decision.finding.edges, ...decision.finding.support];
    if (edges.every(({ kind }) => kind !== 'realtime')) return decision;
    for (const { from } of edges) timed[from] = 0;
  }
  return attempt(null);
}

interface Attempt {
  readonly consistency: Consistency;
  /**
   * For each row, 1 if the transaction is assumed to commit in real-time order, which speeds up the
   * search. Null to assume nothing.
   */
  readonly timed: Uint8Array | null;
  readonly hasTime: () => boolean;
}

function decideWith(
  history: Transactions,
  witnesses: ReadonlyMap<number, number>,
  attempt: Attempt,
): Decision {
  const { consistency, timed, hasTime } = attempt;
  const { table, keys } = history;
  const committed = new Uint8Array(table.length);
  for (let row = 0; row < table.length; row++) if (table.outcomes[row] === OK) committed[row] = 1;
  for (const row of witnesses.keys()) committed[row] = 1;
  const graph = new Graph(
    table.length,
    consistency === 'snapshot-isolation',
    table.length + keys.length,
  );
  const { finding, unordered, doubt } = addKeys(graph, history, committed, consistency);
  if (finding !== null) return { verdict: 'violation', finding };
  const byReturn = addTimes(graph, history, committed, attempt);
  const { order: nodes, componentIds, hasCycle } = findComponents(graph, byReturn);
  if (hasCycle) {
    timed?.set(timed.map((isTimed, row) => (componentIds[row] === 0 ? isTimed : 0)));
    const edges = graph.describe(findShortestCycle(graph, componentIds, byReturn));
    return { verdict: 'violation', finding: { edges, support: [] } };
  }
  const nodeOrder = new NodeOrder(graph, nodes);
  const outcome = new WriteOrders(graph, nodeOrder).search(unordered, hasTime);
  if (outcome === 'late') return { verdict: 'inconclusive', reason: OUT_OF_TIME };
  if (outcome !== 'found') return { verdict: 'violation', finding: outcome };
  const order = select(nodes, (node) => node < table.length);
  const problem = replay(history, consistency, {
    order,
    commitAt: (row) => nodeOrder.getPosition(row),
    snapshotAt: (row) => nodeOrder.getPosition(graph.snapshotNode(row)),
  });
  if (problem === null) return { verdict: 'valid', order };
  if (doubt !== null) return { verdict: 'inconclusive', reason: doubt };
  throw new Error(`internal error: the order of the transactions does not replay: ${problem}`);
}

/**
 * Adds the dependency edges of every key to the graph. A key is skipped if it got the same value
 * twice, because a read of that value does not identify the writer. `replay` still verifies the
 * reads of a skipped key.
 */
function addKeys(
  graph: Graph,
  history: Transactions,
  committed: Uint8Array,
  consistency: Consistency,
) {
  const hasSnapshots = consistency !== 'read-committed';
  const unordered: Chain[][] = [];
  let doubt: string | null = null;
  for (let key = 0; key < history.keys.length; key++) {
    const writes = new Writes(history, key);
    if (writes.repeated !== undefined) {
      doubt ??= `${writes.keyName} gets the value ${valueText(writes.repeated)} more than once${writes.isList ? '' : ' (its initial value counts)'}, so reads do not tell who wrote it; write each value only once`;
      continue;
    }
    const finding = addReads(writes, hasSnapshots);
    if (finding !== null) return { finding, unordered, doubt };
    const chains = addKeyEdges(graph, writes, committed, hasSnapshots);
    // Collect the keys with writes whose order no read reveals. The search must order those writes.
    // For a list, that matters only under snapshot isolation, which forbids concurrent appends.
    const mayOverlap = writes.isList ? consistency === 'snapshot-isolation' : hasSnapshots;
    if (mayOverlap && chains.length > 1) unordered.push(chains);
  }
  return { finding: null, unordered, doubt };
}

/**
 * Adds process and real-time edges to the graph. Returns the rows of the committed transactions,
 * sorted by return time.
 */
function addTimes(
  graph: Graph,
  history: Transactions,
  committed: Uint8Array,
  { consistency, timed }: Attempt,
): Int32Array {
  const { table } = history;
  const isStrict = consistency === 'strict-serializable';
  const byCall = findRows(table.length, (row) => committed[row] === 1);
  const byReturn = sortRows(byCall, table.returnsAt);
  if (isAtLeast(consistency, 'strong-session-serializable'))
    addProcessEdges(graph, table, byCall, isStrict);
  const isTimed = (row: number) => timed?.[row] === 1;
  if (isStrict) addRealTimeEdges(graph, table, byCall, byReturn);
  else if (timed !== null)
    addRealTimeEdges(graph, table, select(byCall, isTimed), select(byReturn, isTimed));
  return byReturn;
}
