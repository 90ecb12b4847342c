import { check } from '../../check.ts';
import { MISMATCH, OK } from '../../core/history/table/outcomes.ts';
import { withInitialValue } from '../../core/models/index.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import type { AnomalyEvidence } from './anomalies.ts';
import { type Consistency, type ConsistencyRules, RULES, readsAtLeast } from './consistency.ts';
import {
  hasTime,
  judgeReplay,
  type TransactionCheck,
  type TransactionDecision,
} from './decision.ts';
import {
  addBranchEdges,
  addKeyEdges,
  addProcessEdges,
  addRealTimeEdges,
  type VersionChain,
} from './graph/dependencies.ts';
import { Graph } from './graph/graph.ts';
import { findComponents, findCycles } from './graph/paths.ts';
import { findRows, mergeLinearizations, select, sortRows } from './graph/rows.ts';
import { decideRepeated } from './repeated/decide-repeated.ts';
import { replay, replayInOrder } from './replay/replay.ts';
import { findOrder } from './search/find-order.ts';
import { addReads } from './versions/reads.ts';
import { Writes } from './versions/writes.ts';
import { decideReadUncommitted } from './weak/read-uncommitted.ts';
import { decideVisibility } from './weak/visibility.ts';

/** What a new `Graph` allocates. */
const GRAPH_BYTES_PER_TRANSACTION = 100;
const OUT_OF_TIME =
  'the time limit ran out in the search for an order of writes that no read shows; appends to lists that are read at the end need no search';
const ONLY_STRICT =
  'With repeated values, only strict-serializable is decided; a weaker level passes if that one holds';

/**
 * Decides whether the transactions satisfy the given consistency level.
 *
 * @throws Error if the order that was found fails the replay, which is a bug in this checker
 */
export function decide(task: TransactionCheck, consistency: Consistency): TransactionDecision {
  const { isSingle, table } = task.history;
  const { reads, order } = RULES[consistency];
  if (table.length * GRAPH_BYTES_PER_TRANSACTION > task.memoryLimitBytes)
    return runOutOfMemory(task);
  if (reads === 'uncommitted') return decideReadUncommitted(task);
  const decision = decideByGraph(task, consistency);
  if (!isSingle && decision.verdict === 'inconclusive' && decision.hasRepeats) {
    if (consistency === 'strict-serializable') return decideRepeated(task, decision.reason);
    return { ...decision, reason: `${decision.reason}. ${ONLY_STRICT}` };
  }
  if (!isSingle || order !== 'real time' || decision.verdict === 'violation') return decision;
  const isExact =
    decision.verdict === 'valid' && !table.outcomes.subarray(0, table.length).includes(MISMATCH);
  return isExact ? decision : decideLinearizable(task, decision);
}

function runOutOfMemory({ memoryLimitBytes }: TransactionCheck): TransactionDecision {
  return {
    verdict: 'inconclusive',
    reason: `the memory limit of ${memoryLimitBytes} bytes was reached`,
  };
}

function decideByGraph(task: TransactionCheck, consistency: Consistency): TransactionDecision {
  const { history, witnesses, wantsExamples = false } = task;
  const { table, keys } = history;
  const rules = RULES[consistency];
  const committed = new Uint8Array(table.length);
  for (let row = 0; row < table.length; row++) if (table.outcomes[row] === OK) committed[row] = 1;
  for (const row of witnesses.keys()) committed[row] = 1;
  const graph = new Graph(table.length, rules.reads === 'snapshot', table.length + keys.length);
  const { findings, unordered, kept, doubt } = addKeys(graph, task, committed, rules);
  if (findings.length > 0 && !wantsExamples) return { verdict: 'violation', findings };
  const byCall = findRows(table.length, (row) => committed[row] === 1);
  const byReturn = sortRows(byCall, table.returnsAt);
  if (rules.order !== 'none') addProcessEdges(graph, table, byCall, rules.order === 'real time');
  if (rules.order === 'real time')
    addRealTimeEdges(graph, table, byCall, byReturn, (row) => graph.snapshotNode(row));
  const components = findComponents(graph, byReturn);
  for (const edges of findCycles(graph, components, byReturn, () => hasTime(task), wantsExamples))
    findings.push({ edges, support: [] });
  if (findings.length > 0) return { verdict: 'violation', findings };
  const dependencies = { graph, byCall, byReturn };
  if (hasVisibility(rules)) return decideVisibility(task, rules, dependencies, kept, doubt);
  const found = findOrder(task, rules, dependencies, components.order, unordered);
  if (found === 'late') return { verdict: 'inconclusive', reason: OUT_OF_TIME };
  if (found === 'full') return runOutOfMemory(task);
  if ('edges' in found) return { verdict: 'violation', findings: [found] };
  const order = select(found.nodes, (node) => node < table.length);
  const problem = replay(history, consistency, {
    order,
    commitAt: (row) => found.getPosition(row),
    snapshotAt: (row) => found.getPosition(graph.snapshotNode(row)),
  });
  return judgeReplay(order, problem, doubt);
}

/**
 * True if a transaction need not see a whole state of the database, but only what it depends on.
 */
function hasVisibility({ reads }: ConsistencyRules): boolean {
  return reads === 'atomic' || reads === 'causal';
}

/**
 * Adds the dependency edges of every key to the graph. A key is skipped if it has an anomaly of its
 * own. It is also skipped if it got the same value twice, because a read of that value does not
 * identify the writer. `replay` still verifies the reads of such a key.
 */
function addKeys(
  graph: Graph,
  task: TransactionCheck,
  committed: Uint8Array,
  rules: ConsistencyRules,
) {
  const { history, wantsExamples } = task;
  const hasSnapshots = readsAtLeast(rules, 'snapshot');
  /** The first finding of each kind. */
  const findings = new Map<string, AnomalyEvidence>();
  const unordered: VersionChain[][] = [];
  const kept: Writes[] = [];
  let doubt: string | null = null;
  for (let key = 0; key < history.keys.length; key++) {
    const writes = new Writes(history, key);
    if (writes.repeated !== undefined) {
      doubt ??= writes.describeRepeated();
      continue;
    }
    const finding = addReads(writes, rules);
    if (finding !== null) {
      const kind = 'name' in finding ? finding.name : 'lost update';
      if (!findings.has(kind)) findings.set(kind, finding);
      if (wantsExamples) continue;
      break;
    }
    const chains =
      writes.isList && rules.reads === 'causal'
        ? addBranchEdges(graph, writes)
        : addKeyEdges(graph, writes, committed, hasSnapshots);
    // Collect the keys with writes whose order no read reveals. The search must order those writes.
    // For a list, that matters only under snapshot isolation, which forbids concurrent appends.
    const mayOverlap = writes.isList ? rules.reads === 'snapshot' : hasSnapshots;
    if (mayOverlap && chains.length > 1) unordered.push(chains);
    if (hasVisibility(rules)) kept.push(writes);
  }
  return { findings: [...findings.values()], unordered, kept, doubt };
}

/**
 * Decides whether single operations are linearizable, with the checker of registers. Unlike the
 * dependency graph, it can handle repeated values, and a cas that found another value.
 *
 * @param byGraph what the dependency graph has shown
 */
function decideLinearizable(
  task: TransactionCheck,
  byGraph: TransactionDecision,
): TransactionDecision {
  const { history, nowMs, untilMs, memoryLimitBytes } = task;
  const { table, clock, initialValue } = history;
  const model = initialValue === null ? casRegister : withInitialValue(casRegister, initialValue);
  const timeLimitMs = Math.max(0, untilMs - nowMs());
  const { verdict, counterexample, exhausted, results } = check({ table, clock }, model, {
    timeLimitMs,
    memoryLimitBytes,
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
  const orders = results.map(({ linearization }) => (linearization ?? []).map(toRow));
  const order = select(
    mergeLinearizations(orders, table.callsAt),
    (row) => table.outcomes[row] !== MISMATCH,
  );
  // With a coarse clock, a linearization may swap two operations of one process.
  return replayInOrder(history, 'strict-serializable', order) === null
    ? { verdict: 'valid', order }
    : byGraph;
}
