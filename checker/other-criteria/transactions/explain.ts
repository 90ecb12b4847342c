import { valueText } from '../../core/history/text.ts';
import type { Statement } from '../../verdict/counterexample/statement.ts';
import {
  type AnomalyEvidence,
  type Cycle,
  type DependencyEdge,
  nameCycle,
  READ_ANOMALIES,
} from './anomalies.ts';
import { type Consistency, RULES } from './consistency.ts';
import type { Anomaly, Dependency } from './result.ts';
import type { Transactions } from './transactions.ts';
import { addReads } from './versions/reads.ts';
import { type KeyVersion, Writes } from './versions/writes.ts';

/** An explanation lists at most this many edges or transactions. Beyond that it gives a count. */
const MAX_NAMED_TRANSACTIONS = 12;

/** An anomaly in words, with the transactions that prove it. */
export interface AnomalyExplanation {
  readonly anomaly: Anomaly;
  /** The explanation: one line for each dependency in the cycle, and one for further remarks. */
  readonly lines: readonly string[];
  readonly statement: Statement;
  /** The rows of the transactions that suffice to prove the violation. */
  readonly rows: readonly number[];
  /** The row of the transaction to blame, if the finding names one. */
  readonly wrong?: number | undefined;
}

/** Explains a wrong read or a dependency cycle in sentences. */
export class Explainer {
  readonly #history: Transactions;
  readonly #witnesses: ReadonlyMap<number, number>;
  readonly #consistency: Consistency;
  readonly #keys = new Map<number, Writes>();

  /** @param witnesses maps an info transaction to a transaction that read its write */
  constructor(
    history: Transactions,
    witnesses: ReadonlyMap<number, number>,
    consistency: Consistency,
  ) {
    this.#history = history;
    this.#witnesses = witnesses;
    this.#consistency = consistency;
  }

  explain(finding: AnomalyEvidence): AnomalyExplanation {
    if ('edges' in finding) return this.#explainCycle(finding);
    const { name, sentence, rows, wrong } = finding;
    const anomaly = { name, meaning: READ_ANOMALIES[name], cycle: [] };
    return {
      anomaly,
      lines: [sentence],
      statement: { claim: sentence },
      rows: this.#addWitnesses(rows),
      wrong,
    };
  }

  /** Returns the name of a finding's anomaly, which takes less time than to explain it. */
  name(finding: AnomalyEvidence): string {
    return 'edges' in finding ? this.#nameCycle(this.#shorten(finding.edges)).name : finding.name;
  }

  #nameCycle(edges: readonly DependencyEdge[]): Omit<Anomaly, 'cycle'> {
    return nameCycle(
      edges,
      edges.some((edge) => this.#isUnread(edge)),
    );
  }

  /** Adds the transactions that prove that the info ones among these committed. */
  #addWitnesses(rows: readonly number[]): number[] {
    const all = new Set(rows);
    for (const row of all) all.add(this.#witnesses.get(row) ?? row);
    return [...all].sort((a, b) => a - b);
  }

  #findSteps({ from, to, kind, key }: DependencyEdge): Pick<Dependency, 'steps'> {
    if (key < 0) return {};
    const history = this.#history;
    const steps = {
      from: history.findSteps(from, key, kind === 'rw'),
      to: history.findSteps(to, key, kind === 'wr'),
    };
    return { steps };
  }

  #explainCycle({ edges: found, support }: Cycle): AnomalyExplanation {
    const history = this.#history;
    const edges = this.#shorten(found);
    const toId = (row: number) => history.table.ids[row] as number;
    const cycle = edges.map((edge) => {
      return {
        from: toId(edge.from),
        to: toId(edge.to),
        kind: edge.kind,
        reason: this.#describeEdge(edge),
        ...this.#findSteps(edge),
      };
    });
    const needed = [...edges, ...support].flatMap((edge) => this.#findEvidence(edge));
    const rows = this.#addWitnesses(needed);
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
    const anomaly = { ...this.#nameCycle(edges), cycle };
    if (remarks.length > 0) lines.push(remarks.join(' '));
    return {
      anomaly,
      lines,
      statement: remarks.length > 0 ? { proof: remarks.join(' ') } : {},
      rows,
    };
  }

  /**
   * Shortens a cycle: A → B → C becomes A → C if both edges are process edges, or both are ww edges
   * of the same list.
   */
  #shorten(cycle: readonly DependencyEdge[]): DependencyEdge[] {
    const continues = (edge: DependencyEdge, next: DependencyEdge) =>
      edge.to === next.from &&
      edge.reader === undefined &&
      edge.kind === next.kind &&
      edge.key === next.key &&
      !(edge.isInferred || next.isInferred) &&
      (edge.kind === 'process' || (edge.kind === 'ww' && this.#getWrites(edge.key).isList));
    const start = cycle.findIndex(
      (edge, at) => !continues(cycle.at(at - 1) as DependencyEdge, edge),
    );
    const edges: DependencyEdge[] = [];
    for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
      const last = edges.at(-1);
      if (last !== undefined && continues(last, edge))
        edges[edges.length - 1] = { ...last, to: edge.to };
      else edges.push(edge);
    }
    return edges;
  }

  #describeEdge(edge: DependencyEdge): string {
    const history = this.#history;
    const from = history.formatName(edge.from);
    const to = history.formatName(edge.to);
    if (edge.kind === 'realtime') return `${from} was answered before ${to} began.`;
    if (edge.kind === 'process') return `One process ran ${from} before ${to}.`;
    const writes = this.#getWrites(edge.key);
    const { keyName: key, isList } = writes;
    const written = [edge.from, edge.to].map((row) => writes.versionBy(row)?.values.at(-1));
    const [early, late] = (edge.values ?? written).map(valueText);
    const verb = isList ? 'appended' : 'wrote';
    if (edge.kind === 'wr') return `${from} ${verb} ${early} to ${key}, and ${to} read it.`;
    if (edge.kind === 'ww') {
      const order = `${from} ${verb} ${early} to ${key} before ${to} ${verb} ${late}`;
      if (edge.isInferred) return `Suppose that ${order}.`;
      if (!isList && edge.reader === undefined) return `${order}.`;
      const reader = history.formatName(edge.reader ?? findReader(writes, edge));
      if (edge.sight !== undefined) {
        const sight = this.#shorten(edge.sight).slice(0, MAX_NAMED_TRANSACTIONS);
        const how = sight.map((seen) => this.#describeEdge(seen)).join(' ');
        return `${order}, because ${reader} read ${late} although it had seen ${from}. (${how})`;
      }
      if (!isList) return `${from} wrote ${early} to ${key}, and ${to} read it and wrote ${late}.`;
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
  #isUnread({ kind, key, to, isInferred, reader, isUnread = false }: DependencyEdge): boolean {
    if (kind !== 'ww' || isInferred || reader !== undefined) return isUnread;
    const writes = this.#getWrites(key);
    return writes.isList && writes.versionBy(to)?.seenBy === -1;
  }

  /** Returns the transactions whose results prove an edge. */
  #findEvidence(edge: DependencyEdge): readonly number[] {
    const { from, to, kind, key, isInferred, reader, sight = [] } = edge;
    if (reader !== undefined) return [from, to, reader, ...sight.map((seen) => seen.to)];
    if (kind !== 'ww' && kind !== 'rw') return [from, to];
    const writes = this.#getWrites(key);
    if (writes.isList)
      return kind === 'ww' && !isInferred ? [from, to, findReader(writes, edge)] : [from, to];
    const version =
      kind === 'ww' ? (writes.versionBy(from) as KeyVersion) : findVersionReadBy(writes, from);
    if (version.readers.includes(to)) return [from, to];
    // Add the transactions that wrote this value and the earlier values of the register. Each of
    // these writers read the value that it overwrote, which proves the order of the values.
    const rows = [from, to];
    for (
      let link: KeyVersion | null = version;
      link !== null && link.row >= 0;
      link = link.previous
    )
      rows.push(link.row);
    return rows;
  }

  #getWrites(key: number): Writes {
    let writes = this.#keys.get(key);
    if (writes === undefined) {
      writes = new Writes(this.#history, key);
      addReads(writes, RULES[this.#consistency]);
      this.#keys.set(key, writes);
    }
    return writes;
  }
}

/** Returns the row of a transaction whose read shows which of two appends came first. */
function findReader(writes: Writes, { from, to }: DependencyEdge): number {
  return (
    [to, from].map((row) => (writes.versionBy(row) as KeyVersion).seenBy).find((row) => row >= 0) ??
    from
  );
}

function findVersionReadBy({ initial, versions }: Writes, row: number): KeyVersion {
  return versions.find(({ readers }) => readers.includes(row)) ?? initial;
}
