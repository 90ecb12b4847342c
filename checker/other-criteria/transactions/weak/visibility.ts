import { APPEND } from '../../../core/history/steps.ts';
import type { Cycle, DependencyEdge } from '../anomalies.ts';
import type { ConsistencyRules } from '../consistency.ts';
import {
  hasTime,
  judgeReplay,
  type TransactionCheck,
  type TransactionDecision,
} from '../decision.ts';
import { type Dependencies, groupByProcess } from '../graph/dependencies.ts';
import { WW } from '../graph/graph.ts';
import { findComponents, findCycles } from '../graph/paths.ts';
import { select } from '../graph/rows.ts';
import { replayInOrder } from '../replay/replay.ts';
import { VisibilityReplay } from '../replay/visibility-replay.ts';
import type { Transactions } from '../transactions.ts';
import type { KeyVersion, Writes } from '../versions/writes.ts';

const OUT_OF_TIME = 'the time limit ran out before the reads of every process were checked';

const MAX_SUSPECTS = 3;
const NONE: VersionsByKey = new Map();

/**
 * Decides read atomicity and causal consistency. Both say which transactions a reader must see:
 *
 * - Read atomic: all that it read from.
 * - Causal: also the earlier ones of its process, and all that any of these had to see.
 *
 * A read must return the last of the writes that it sees. That orders the other writes before the
 * one that it returned, so no search is needed (Biswas and Enea 2019). Under causal consistency,
 * each process may order concurrent writes and appends in its own way.
 *
 * @param dependencies the graph of read committed, without a cycle
 * @param keys the keys whose reads identify their writers
 * @param doubt why that is not true for all keys, or null
 */
export function decideVisibility(
  task: TransactionCheck,
  { reads }: ConsistencyRules,
  dependencies: Dependencies,
  keys: readonly Writes[],
  doubt: string | null,
): TransactionDecision {
  const { history } = task;
  const sessions = reads === 'causal' ? groupByProcess(history.table, dependencies.byCall) : [];
  const orders = new VisibleOrders(dependencies, new Sources(history, keys, sessions), () =>
    hasTime(task),
  );
  const order = orders.orderForAll();
  if ('edges' in order) return { verdict: 'violation', findings: [order] };
  // Each process takes a pass over the history, so those that are likely to fail go first.
  for (const session of selectSuspects(task, sessions)) {
    const own = orders.orderFor(session);
    if ('edges' in own) return { verdict: 'violation', findings: [own] };
  }
  const verifier = new VisibilityReplay(history);
  const isCausal = reads === 'causal';
  let problem = doubt ?? replayInOrder(history, isCausal ? 'causal' : 'read-committed', order);
  problem ??= verifier.verifyAtomic(order, !isCausal);
  for (const session of sessions) {
    if (!hasTime(task)) return { verdict: 'inconclusive', reason: OUT_OF_TIME };
    const own = orders.orderFor(session);
    if ('edges' in own) return { verdict: 'violation', findings: [own] };
    problem ??= replayInOrder(history, 'causal', own) ?? verifier.verifyCausal(own, session);
  }
  return judgeReplay(order, problem, doubt);
}

/** The processes whose reads miss a write in the anomaly of a stronger level. */
function selectSuspects({ suspects = [] }: TransactionCheck, sessions: readonly number[][]) {
  const edges = suspects.flatMap((finding) => ('edges' in finding ? finding.edges : []));
  const readers = new Set(edges.flatMap(({ kind, from }) => (kind === 'rw' ? from : [])));
  return sessions.filter((rows) => rows.some((row) => readers.has(row))).slice(0, MAX_SUSPECTS);
}

/** Orders the transactions so that each read returns the last write that it must see. */
class VisibleOrders {
  readonly #dependencies: Dependencies;
  readonly #sources: Sources;
  readonly #hasTime: () => boolean;
  readonly #firstEdge: number;
  /** For each edge that was added, the row of the reader that demands it. */
  #readers: number[] = [];
  /** The first read that misses a write in every order. */
  #missed: DependencyEdge | null = null;
  /** For each list that the current reader read, the rows of its writers. */
  readonly #appenders = new Map<KeyVersion, Set<number>>();

  constructor(dependencies: Dependencies, sources: Sources, hasTime: () => boolean) {
    this.#hasTime = hasTime;
    this.#dependencies = dependencies;
    this.#sources = sources;
    this.#firstEdge = dependencies.graph.beginInferring();
  }

  /** Finds an order in which every transaction sees the whole of those that it read from. */
  orderForAll(): Int32Array | Cycle {
    const sources = this.#sources;
    const lastReaders = new Int32Array(sources.rowCount).fill(-1);
    for (const reader of this.#dependencies.byCall) {
      const reads = sources.getReads(reader);
      this.#appenders.clear();
      sources.forEachWriter(reader, (writer) => {
        if (lastReaders[writer] === reader) return;
        lastReaders[writer] = reader;
        const writes = sources.getWrites(writer);
        // One transaction may write all keys, and another may read them all.
        for (const key of (writes.size < reads.size ? writes : reads).keys()) {
          const read = reads.get(key);
          const written = writes.get(key);
          if (read !== undefined && written !== undefined) this.#see(reader, key, read, written);
        }
      });
    }
    return this.#takeOrder(false);
  }

  /** Finds an order in which each transaction of one process sees all its causes. */
  orderFor(session: readonly number[]): Int32Array | Cycle {
    const sources = this.#sources;
    /** For each key, the version that the process read last, and those that it has seen since. */
    const visible = new Map<number, KeyVersion[]>();
    const isSeen = new Uint8Array(sources.rowCount);
    const ordered = new Set<KeyVersion>();
    const open: number[] = [];
    const visit = (row: number) => {
      if (isSeen[row] === 1) return;
      isSeen[row] = 1;
      open.push(row);
      for (const [key, version] of sources.getWrites(row)) {
        if (visible.get(key)?.push(version) === undefined) visible.set(key, [version]);
      }
    };
    for (const reader of session) {
      for (let row: number | undefined = reader; row !== undefined; row = open.pop())
        sources.forEachCause(row, visit);
      this.#appenders.clear();
      for (const [key, read] of sources.getReads(reader)) {
        for (const written of visible.get(key) ?? []) this.#see(reader, key, read, written);
        if (sources.isList(key)) this.#orderAppends(reader, key, read, ordered);
        else visible.set(key, read.row < 0 ? [] : [read]);
      }
    }
    return this.#takeOrder(true);
  }

  /** Records that a transaction read one version of a key although it must see another. */
  #see(reader: number, key: number, read: KeyVersion, written: KeyVersion): void {
    if (written === read) return;
    if (read.row >= 0 && !this.#sources.isList(key)) this.#order(reader, key, written, read);
    else if (!this.#findAppenders(read).has(written.row))
      this.#missed ??= { from: reader, to: written.row, kind: 'rw', key };
  }

  #findAppenders(list: KeyVersion): ReadonlySet<number> {
    const rows = this.#appenders.get(list) ?? new Set();
    if (rows.size === 0)
      for (let version: KeyVersion | null = list; version !== null; version = version.previous)
        rows.add(version.row);
    this.#appenders.set(list, rows);
    return rows;
  }

  /** @param ordered the branches whose edges the process already has */
  #orderAppends(reader: number, key: number, list: KeyVersion, ordered: Set<KeyVersion>): void {
    for (
      let version = list;
      version.previous !== null && !ordered.has(version);
      version = version.previous
    ) {
      ordered.add(version);
      if (version.previous.row >= 0) this.#order(reader, key, version.previous, version);
    }
  }

  #order(reader: number, key: number, early: KeyVersion, late: KeyVersion): void {
    this.#dependencies.graph.add(early.row, late.row, WW, key);
    this.#readers.push(reader);
  }

  /**
   * Returns an order that follows all edges, or a cycle. Then removes the edges that were added.
   */
  #takeOrder(isCausal: boolean): Int32Array | Cycle {
    const { graph, byReturn } = this.#dependencies;
    const findPath = (from: number, to: number) => this.#sources.findPath(from, to, isCausal);
    const missed = this.#missed;
    if (missed !== null)
      return { edges: [...findPath(missed.to, missed.from), missed], support: [] };
    const components = findComponents(graph, byReturn);
    const [cycle] = findCycles(graph, components, byReturn, this.#hasTime);
    const edges = cycle?.map((edge): DependencyEdge => {
      const reader = this.#readers[(edge.index ?? -1) - this.#firstEdge];
      if (reader === undefined) return edge;
      if (this.#sources.isList(edge.key)) return { ...edge, isInferred: false, reader };
      return { ...edge, isInferred: false, reader, sight: findPath(edge.from, reader) };
    });
    if (edges !== undefined) return { edges, support: [] };
    graph.truncate(this.#firstEdge);
    this.#readers = [];
    return select(components.order, (node) => node < this.#sources.rowCount);
  }
}

type VersionsByKey = ReadonlyMap<number, KeyVersion>;

/** What each transaction read and wrote, and which other transactions it learned from. */
class Sources {
  readonly rowCount: number;
  readonly #history: Transactions;
  readonly #reads: (Map<number, KeyVersion> | undefined)[];
  readonly #writes: (Map<number, KeyVersion> | undefined)[];
  /** For each row, the row of the previous transaction of its process, or -1. */
  readonly #previous: Int32Array;

  constructor(
    history: Transactions,
    keys: readonly Writes[],
    sessions: readonly (readonly number[])[],
  ) {
    this.rowCount = history.table.length;
    this.#history = history;
    this.#reads = new Array(this.rowCount);
    this.#writes = new Array(this.rowCount);
    for (const { key, initial, versions, branches } of keys) {
      for (const version of [initial, ...versions, ...branches]) {
        for (const row of version.readers)
          this.#reads[row] = (this.#reads[row] ?? new Map()).set(key, version);
      }
      for (const version of versions)
        this.#writes[version.row] = (this.#writes[version.row] ?? new Map()).set(key, version);
    }
    this.#previous = new Int32Array(this.rowCount).fill(-1);
    for (const rows of sessions)
      for (const [at, row] of rows.entries()) this.#previous[row] = rows[at - 1] ?? -1;
  }

  getReads(row: number): VersionsByKey {
    return this.#reads[row] ?? NONE;
  }

  getWrites(row: number): VersionsByKey {
    return this.#writes[row] ?? NONE;
  }

  isList(key: number): boolean {
    return this.#history.keys[key]?.kind === APPEND;
  }

  /** Visits the transactions whose values a transaction read. A list has a writer per element. */
  forEachWriter(row: number, visit: (writer: number, key: number) => void): void {
    for (const [key, read] of this.getReads(row)) {
      for (
        let version: KeyVersion | null = read;
        version !== null && version.row >= 0;
        version = version.previous
      )
        visit(version.row, key);
    }
  }

  /** Like `forEachWriter`, but also visits the previous transaction of the process, with key -1. */
  forEachCause(row: number, visit: (cause: number, key: number) => void): void {
    this.forEachWriter(row, visit);
    const previous = this.#previous[row] as number;
    if (previous >= 0) visit(previous, -1);
  }

  /**
   * Returns a shortest chain of reads, and of processes if `isCausal`, that shows `from` to `to`.
   */
  findPath(from: number, to: number, isCausal: boolean): DependencyEdge[] {
    const onward = new Map<number, DependencyEdge | null>([[to, null]]);
    for (const row of onward.keys()) {
      if (onward.has(from)) break;
      this.forEachCause(row, (cause, key) => {
        if (onward.has(cause) || (key < 0 && !isCausal)) return;
        onward.set(cause, { from: cause, to: row, kind: key < 0 ? 'process' : 'wr', key });
      });
    }
    const path: DependencyEdge[] = [];
    for (let edge = onward.get(from); edge; edge = onward.get(edge.to)) path.push(edge);
    return path;
  }
}
