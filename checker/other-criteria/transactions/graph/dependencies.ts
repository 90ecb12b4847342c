import type { OperationTable } from '../../../core/history/table/table.ts';
import type { KeyVersion, Writes } from '../versions/writes.ts';
import { type Graph, ONWARD, PROCESS, REALTIME, RW, WR, WW } from './graph.ts';

/** The dependency graph of a history, with the rows of its committed transactions. */
export interface Dependencies {
  readonly graph: Graph;
  readonly byCall: Int32Array;
  readonly byReturn: Int32Array;
}

/**
 * Versions of one key that are known to follow each other directly. For example, if T1 writes 1,
 * and T2 reads 1 and writes 2, then the versions 1 and 2 form a chain.
 */
export interface VersionChain {
  readonly key: number;
  /** The rows of the transactions that wrote the chain's first and last version. */
  readonly first: number;
  readonly last: number;
  /** The rows of the transactions that read the chain's last version. */
  readonly readers: readonly number[];
}

/**
 * Adds the dependency edges of one key.
 *
 * @param hasSnapshots true if each transaction reads from one snapshot
 * @returns the chains (runs of consecutive versions) that still have to be ordered. The chain of
 *   the initial version is left out, because it always comes first.
 */
export function addKeyEdges(
  graph: Graph,
  writes: Writes,
  committed: Uint8Array,
  hasSnapshots: boolean,
): VersionChain[] {
  const { key, initial, versions } = writes;
  const chains: VersionChain[] = [];
  addVersionEdges(graph, writes, initial, hasSnapshots);
  for (const version of versions) {
    if (committed[version.row] === 0) continue;
    addVersionEdges(graph, writes, version, hasSnapshots);
    if (version.previous !== null) continue;
    const { row, readers } = version.chain().pop() as KeyVersion;
    chains.push({ key, first: version.row, last: row, readers });
  }
  if (chains.length === 0) return chains;
  const known = initial.chain().pop() as KeyVersion;
  const junction = graph.addJunction();
  if (hasSnapshots)
    for (const row of known.readers) graph.add(graph.snapshotNode(row), junction, RW, key);
  for (const { first } of chains) {
    graph.add(junction, first, ONWARD);
    if (known !== initial) graph.add(known.row, graph.snapshotNode(first), WW, key);
  }
  return chains;
}

/** Adds the edges of a list whose appends have no common order: from each writer to its readers. */
export function addBranchEdges(graph: Graph, { key, branches }: Writes): VersionChain[] {
  for (const branch of branches) {
    for (const reader of branch.readers)
      for (let version = branch; version.previous !== null; version = version.previous)
        graph.add(version.row, reader, WR, key);
  }
  return [];
}

function addVersionEdges(
  graph: Graph,
  { key, isList }: Writes,
  { row, readers, next }: KeyVersion,
  hasSnapshots: boolean,
): void {
  // Only lists need a ww edge between consecutive writers. In a register, `next` is known only
  // because its writer read this version. That read already gives a wr edge between the writers.
  if (row >= 0 && next !== null && isList && next.seenBy >= 0)
    graph.add(row, graph.snapshotNode(next.row), WW, key);
  for (const reader of readers) {
    if (row >= 0) graph.add(row, graph.snapshotNode(reader), WR, key);
    if (hasSnapshots && next !== null && next.row !== reader)
      graph.add(graph.snapshotNode(reader), next.row, RW, key);
  }
}

/**
 * Adds edges between consecutive transactions of each process.
 *
 * @param byCall the rows of the committed transactions, sorted by call time
 * @param hasRealTime whether the graph also gets real-time edges. If so, a process edge is needed
 *   only where a return and the process's next call have the same timestamp.
 */
export function addProcessEdges(
  graph: Graph,
  table: OperationTable,
  byCall: Int32Array,
  hasRealTime: boolean,
): void {
  const { callsAt, returnsAt } = table;
  const latest = new Map<number | string, number>();
  for (const row of byCall) {
    const { process } = table.at(row);
    const before = latest.get(process);
    latest.set(process, row);
    if (before === undefined) continue;
    if (!hasRealTime || returnsAt[before] === callsAt[row])
      graph.add(before, graph.snapshotNode(row), PROCESS);
  }
}

/** Splits rows into those of each process, and keeps their order. */
export function groupByProcess(table: OperationTable, rows: Int32Array): number[][] {
  const groups = new Map<number | string, number[]>();
  for (const row of rows) {
    const { process } = table.at(row);
    if (groups.get(process)?.push(row) === undefined) groups.set(process, [row]);
  }
  return [...groups.values()];
}

/**
 * Adds real-time edges between transactions that do not overlap. An edge for each pair would be
 * quadratic, so the edges go through a chain of helper nodes (junctions) that stand for points in
 * time.
 *
 * @param toNode returns the node of a transaction that must follow the earlier commits
 */
export function addRealTimeEdges(
  graph: Graph,
  { callsAt, returnsAt }: OperationTable,
  byCall: Int32Array,
  byReturn: Int32Array,
  toNode: (row: number) => number,
): void {
  let junction = -1;
  let answered = 0;
  const isAnsweredBefore = (row: number) =>
    (returnsAt[byReturn[answered] as number] as number) < (callsAt[row] as number);
  for (const row of byCall) {
    if (isAnsweredBefore(row)) {
      const next = graph.addJunction();
      if (junction >= 0) graph.add(junction, next, ONWARD);
      junction = next;
      while (isAnsweredBefore(row)) graph.add(byReturn[answered++] as number, junction, REALTIME);
    }
    if (junction >= 0) graph.add(junction, toNode(row), ONWARD);
  }
}
