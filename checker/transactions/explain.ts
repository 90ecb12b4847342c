import { valueText } from '../history/text.ts';
import { type Cycle, type Edge, type Finding, nameCycle, READ_ANOMALIES } from './anomalies.ts';
import type { Consistency } from './consistency.ts';
import type { Anomaly } from './result.ts';
import type { Transactions } from './transactions.ts';
import { addReads } from './versions/reads.ts';
import { type Version, Writes } from './versions/writes.ts';

/** An explanation lists at most this many edges or transactions. Beyond that it gives a count. */
const MAX_NAMED_TRANSACTIONS = 12;

export interface Explanation {
  readonly anomaly: Anomaly;
  /** The explanation: one line for each dependency in the cycle, and one for further remarks. */
  readonly lines: readonly string[];
  /** The rows of the transactions that suffice to prove the violation. */
  readonly rows: readonly number[];
}

/** Explains a wrong read or a dependency cycle in sentences. */
export class Explainer {
  readonly #history: Transactions;
  readonly #witnesses: ReadonlyMap<number, number>;
  readonly #consistency: Consistency;
  readonly #keys = new Map<number, Writes>();

  /** @param witnesses maps a crashed transaction to a transaction that read its write */
  constructor(
    history: Transactions,
    witnesses: ReadonlyMap<number, number>,
    consistency: Consistency,
  ) {
    this.#history = history;
    this.#witnesses = witnesses;
    this.#consistency = consistency;
  }

  explain(finding: Finding): Explanation {
    if ('edges' in finding) return this.#explainCycle(finding);
    const { name, sentence, rows } = finding;
    const anomaly = { name, meaning: READ_ANOMALIES[name], cycle: [] };
    return { anomaly, lines: [sentence], rows: sortDistinct(rows) };
  }

  #explainCycle({ edges: found, support }: Cycle): Explanation {
    const history = this.#history;
    const edges = this.#shorten(found);
    const toId = (row: number) => history.table.ids[row] as number;
    const cycle = edges.map((edge) => {
      return {
        from: toId(edge.from),
        to: toId(edge.to),
        kind: edge.kind,
        reason: this.#describeEdge(edge),
      };
    });
    const needed = sortDistinct([...edges, ...support].flatMap((edge) => this.#findEvidence(edge)));
    const rows = sortDistinct(needed.flatMap((row) => [row, this.#witnesses.get(row) ?? row]));
    const lines = cycle.slice(0, MAX_NAMED_TRANSACTIONS).map(({ reason }) => reason);
    const remarks: string[] = [];
    if (cycle.length > MAX_NAMED_TRANSACTIONS)
      remarks.push(`The whole cycle has ${cycle.length} transactions.`);
    for (const { from } of edges.slice(0, MAX_NAMED_TRANSACTIONS)) {
      const witness = this.#witnesses.get(from);
      if (witness === undefined) continue;
      remarks.push(
        `${history.formatName(from)} got no answer, but it committed: ${history.formatName(witness)} read its write.`,
      );
    }
    if (support.length > 0) {
      const names =
        rows.length > MAX_NAMED_TRANSACTIONS
          ? `${rows.length} transactions`
          : rows.map((row) => history.formatName(row)).join(', ');
      remarks.push(`Any other order of the writes also leads to a cycle, among ${names}.`);
    }
    const anomaly = {
      ...nameCycle(
        edges,
        edges.some((edge) => this.#isUnread(edge)),
      ),
      cycle,
    };
    if (remarks.length > 0) lines.push(remarks.join(' '));
    return { anomaly, lines, rows };
  }

  /**
   * Shortens a cycle: A → B → C becomes A → C if both edges are process edges, or both are ww edges
   * of the same list.
   */
  #shorten(cycle: readonly Edge[]): Edge[] {
    const continues = (one: Edge, next: Edge) =>
      one.kind === next.kind &&
      one.key === next.key &&
      !(one.isInferred || next.isInferred) &&
      (one.kind === 'process' || (one.kind === 'ww' && this.#getWrites(one.key).isList));
    const start = cycle.findIndex((edge, at) => !continues(cycle.at(at - 1) as Edge, edge));
    const edges: Edge[] = [];
    for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
      const last = edges.at(-1);
      if (last !== undefined && continues(last, edge))
        edges[edges.length - 1] = { ...last, to: edge.to };
      else edges.push(edge);
    }
    return edges;
  }

  #describeEdge(edge: Edge): string {
    const history = this.#history;
    const [from, to] = [history.formatName(edge.from), history.formatName(edge.to)];
    if (edge.kind === 'realtime') return `${from} was answered before ${to} began.`;
    if (edge.kind === 'process') return `One process ran ${from} before ${to}.`;
    const writes = this.#getWrites(edge.key);
    const { keyName: key, isList } = writes;
    const [early, late] = [edge.from, edge.to].map((row) =>
      valueText(writes.versionBy(row)?.values.at(-1)),
    );
    const verb = isList ? 'appended' : 'wrote';
    if (edge.kind === 'wr') return `${from} ${verb} ${early} to ${key}, and ${to} read it.`;
    if (edge.kind === 'ww') {
      const order = `${from} ${verb} ${early} to ${key} before ${to} ${verb} ${late}`;
      if (edge.isInferred) return `Suppose that ${order}.`;
      if (!isList) return `${order}.`;
      const reader = history.formatName(findReader(writes, edge));
      if (!this.#isUnread(edge) || reader === to) return `${order}, as a read by ${reader} shows.`;
      const missing = `without the ${late} that ${to} appended`;
      return reader === from
        ? `${from} read ${key} ${missing}, and appended ${early} itself.`
        : `${from} appended ${early} to ${key}, and ${reader} read that ${missing}, which no other transaction ever read.`;
    }
    if (isList) return `${from} read ${key} without the ${late} that ${to} appended.`;
    const read = valueText(findVersionReadBy(writes, edge.from).values.at(-1));
    if (edge.isInferred)
      return `${from} read ${read} from ${key}; suppose that ${to} later replaced it by ${late}.`;
    return `${from} read ${read} from ${key}, which is older than the ${late} that ${to} wrote.`;
  }

  /**
   * True for a ww edge that leads to an append that nobody read. Such an append must come after all
   * appends that were read.
   */
  #isUnread({ kind, key, to, isInferred }: Edge): boolean {
    if (kind !== 'ww' || isInferred) return false;
    const writes = this.#getWrites(key);
    return writes.isList && writes.versionBy(to)?.seenBy === -1;
  }

  /** Returns the transactions whose results prove an edge. */
  #findEvidence(edge: Edge): readonly number[] {
    const { from, to, kind, key, isInferred } = edge;
    if (kind !== 'ww' && kind !== 'rw') return [from, to];
    const writes = this.#getWrites(key);
    if (writes.isList)
      return kind === 'ww' && !isInferred ? [from, to, findReader(writes, edge)] : [from, to];
    const version =
      kind === 'ww' ? (writes.versionBy(from) as Version) : findVersionReadBy(writes, from);
    if (version.readers.includes(to)) return [from, to];
    // Add the transactions that wrote this value and the earlier values of the register. Each of
    // these writers read the value that it overwrote, which proves the order of the values.
    const rows = [from, to];
    for (let one: Version | null = version; one !== null && one.row >= 0; one = one.previous)
      rows.push(one.row);
    return rows;
  }

  #getWrites(key: number): Writes {
    let writes = this.#keys.get(key);
    if (writes === undefined) {
      writes = new Writes(this.#history, key);
      addReads(writes, this.#consistency !== 'read-committed');
      this.#keys.set(key, writes);
    }
    return writes;
  }
}

/** Returns the row of a transaction whose read shows which of two appends came first. */
function findReader(writes: Writes, { from, to }: Edge): number {
  return (
    [to, from].map((row) => (writes.versionBy(row) as Version).seenBy).find((row) => row >= 0) ??
    from
  );
}

function findVersionReadBy({ initial, versions }: Writes, row: number): Version {
  return versions.find(({ readers }) => readers.includes(row)) ?? initial;
}

function sortDistinct(rows: readonly number[]): number[] {
  return [...new Set(rows)].sort((a, b) => a - b);
}
