import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import { READ } from '../../../core/history/steps.ts';
import { OK } from '../../../core/history/table/outcomes.ts';
import { valueText } from '../../../core/history/text.ts';
import type { AnomalyEvidence, DependencyEdge, WrongRead } from '../anomalies.ts';
import {
  hasTime,
  judgeReplay,
  type TransactionCheck,
  type TransactionDecision,
} from '../decision.ts';
import { Graph, WW } from '../graph/graph.ts';
import { findComponents, findCycles } from '../graph/paths.ts';
import { findRows, sortRows } from '../graph/rows.ts';
import { replayWrites } from '../replay/writes-replay.ts';
import type { Key } from '../transactions.ts';
import { formatList, toList } from '../versions/list-reads.ts';
import { Writes } from '../versions/writes.ts';

/**
 * Decides read uncommitted. A read may return any value that somebody wrote, but the writes of
 * committed transactions must not interleave (Adya's G0). Reads show the order of writes:
 *
 * - A list shows the order of its elements. An append that no read shows comes after the longest.
 * - A transaction that reads a register and then writes it comes after the writer of what it read.
 *
 * An info transaction counts as aborted, because reading its writes does not prove a commit.
 */
export function decideReadUncommitted(task: TransactionCheck): TransactionDecision {
  const { history, wantsExamples = false } = task;
  const { table } = history;
  const graph = new Graph(table.length, false, 0);
  const proofs: Proof[] = [];
  const wrongReads = new Map<string, WrongRead>();
  let doubt: string | null = null;
  for (let key = 0; key < history.keys.length; key++) {
    const writes = new Writes(history, key);
    const wrong = new KeyOrder(writes, graph, proofs).addReads();
    if (wrong !== null && !wrongReads.has(wrong.name)) wrongReads.set(wrong.name, wrong);
    if (writes.repeated !== undefined) doubt ??= writes.describeRepeated();
  }
  const committed = findRows(table.length, (row) => table.outcomes[row] === OK);
  const byReturn = sortRows(committed, table.returnsAt);
  const components = findComponents(graph, byReturn);
  const findings: AnomalyEvidence[] = [...wrongReads.values()];
  for (const edges of findCycles(graph, components, byReturn, () => hasTime(task), wantsExamples)) {
    const proven = edges.map((edge) => ({ ...edge, ...proofs[edge.index as number] }));
    findings.push({ edges: proven, support: [] });
  }
  if (findings.length > 0) return { verdict: 'violation', findings };
  return judgeReplay(components.order, replayWrites(history, components.order), doubt);
}

/** Which read shows an edge, and the two values that it orders. */
type Proof = Pick<DependencyEdge, 'reader' | 'values' | 'isUnread'>;

/** Adds the edges between the committed writers of one key. */
class KeyOrder {
  readonly #writes: Writes;
  readonly #graph: Graph;
  readonly #proofs: Proof[];
  /** For each value, the steps that wrote it. */
  readonly #writers = new Map<JsonKey, number[]>();
  /** For each append, the append that its latest edge comes from. Most reads repeat that edge. */
  readonly #predecessors = new Map<number, number>();
  readonly #steps: number[] = [];
  /** The first of the longest reads, and its last committed append of another transaction. */
  #longest = { length: 0, reader: -1, append: -1 };

  /** @param proofs gets an entry for each edge */
  constructor(writes: Writes, graph: Graph, proofs: Proof[]) {
    const { keys, kinds, values, nextOfKey } = writes.history;
    this.#writes = writes;
    this.#graph = graph;
    this.#proofs = proofs;
    const { firstStep } = keys[writes.key] as Key;
    for (let step = firstStep; step >= 0; step = nextOfKey[step] as number) {
      this.#steps.push(step);
      if (kinds[step] === READ) continue;
      const name = jsonKey(values[step] as Json);
      if (this.#writers.get(name)?.push(step) === undefined) this.#writers.set(name, [step]);
    }
  }

  /** Returns a read that is wrong in every order, or null. */
  addReads(): WrongRead | null {
    const { table, kinds, rows } = this.#writes.history;
    /** The next write of the key after the current step, if the same transaction does it. */
    let nextWrite = -1;
    let first: WrongRead | null = null;
    for (const step of this.#steps.toReversed()) {
      if (rows[nextWrite] !== rows[step]) nextWrite = -1;
      if (kinds[step] !== READ) nextWrite = step;
      else if (table.outcomes[rows[step] as number] === OK) {
        const isList = this.#writes.isList;
        first = (isList ? this.#addList(step) : this.#addRegister(step, nextWrite)) ?? first;
      }
    }
    if (first === null) this.#addUnread();
    return first;
  }

  #addUnread(): void {
    const { rows } = this.#writes.history;
    const { reader, append } = this.#longest;
    for (const writers of append < 0 ? [] : this.#writers.values()) {
      const unread = this.#findCommitted(writers);
      if (unread >= 0 && !this.#predecessors.has(unread) && rows[unread] !== rows[append])
        this.#add(append, unread, reader, true);
    }
  }

  #addRegister(read: number, nextWrite: number): WrongRead | null {
    const { rows, values } = this.#writes.history;
    const row = rows[read] as number;
    const value = values[read] as Json;
    if (this.#writes.isInitial(value)) return null;
    const writers = this.#writers.get(jsonKey(value));
    if (writers === undefined) return this.#writes.reportUnwritten(row, value);
    const write = this.#findCommitted(writers);
    if (write >= 0 && nextWrite >= 0 && rows[write] !== row) this.#add(write, nextWrite, row);
    return null;
  }

  #addList(read: number): WrongRead | null {
    const writes = this.#writes;
    const { history } = writes;
    const row = history.rows[read] as number;
    const list = toList(writes, row, history.values[read] as Json);
    const counts = new Map<readonly number[], number>();
    let previous = -1;
    let foreign = -1;
    for (const [at, element] of list.entries()) {
      const writers = this.#writers.get(jsonKey(element));
      if (writers === undefined) return writes.reportUnwritten(row, element);
      const count = (counts.get(writers) ?? 0) + 1;
      counts.set(writers, count);
      const writer = history.rows[writers[0] as number] as number;
      if (count > writers.length) return writes.reportDuplicate(row, element, writer, count);
      const append = this.#findCommitted(writers);
      if (append < 0) continue;
      if (history.rows[previous] === writer && previous > append) {
        const [early, late] = [append, previous].map((step) => valueText(history.values[step]));
        const why = `${history.formatName(writer)} appended ${early} before ${late}`;
        return writes.reportWrongRead(
          'dirty write (G0)',
          row,
          formatList(list, at + 1),
          why,
          writer,
        );
      }
      const isNew = previous >= 0 && this.#predecessors.get(append) !== previous;
      if (isNew && history.rows[previous] !== writer) this.#add(previous, append, row);
      this.#predecessors.set(append, previous);
      previous = append;
      if (writer !== row) foreign = append;
    }
    if (list.length >= this.#longest.length)
      this.#longest = { length: list.length, reader: row, append: foreign };
    return null;
  }

  /** Returns the only step that wrote a value, or -1 if there are several or it did not commit. */
  #findCommitted(writers: readonly number[]): number {
    const { table, rows } = this.#writes.history;
    const step = writers[0] as number;
    return writers.length === 1 && table.outcomes[rows[step] as number] === OK ? step : -1;
  }

  #add(early: number, late: number, reader: number, isUnread = false): void {
    const { rows, values } = this.#writes.history;
    this.#graph.add(rows[early] as number, rows[late] as number, WW, this.#writes.key);
    this.#proofs.push({ reader, isUnread, values: [values[early] as Json, values[late] as Json] });
  }
}
