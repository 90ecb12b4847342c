import { valueText } from '../history/text.ts';
import { type Cycle, type Edge, type Finding, nameCycle, OF_READS } from './anomalies.ts';
import type { Consistency } from './consistency.ts';
import type { Anomaly } from './result.ts';
import type { Transactions } from './transactions.ts';
import { addReads } from './versions/reads.ts';
import { type Version, Writes } from './versions/writes.ts';

/** Of more edges or transactions, the explanation only says how many there are. */
const MAX_NAMED = 12;

export interface Explained {
  readonly anomaly: Anomaly;
  /** The explanation: one line for each dependency in the cycle, and one for further remarks. */
  readonly lines: readonly string[];
  /** Transactions that are a violation by themselves, whichever of the others committed. */
  readonly rows: readonly number[];
}

/** Puts a finding into words. */
export class Explainer {
  readonly #history: Transactions;
  readonly #witnesses: ReadonlyMap<number, number>;
  readonly #consistency: Consistency;
  readonly #keys = new Map<number, Writes>();

  /** @param witnesses of `findWitnesses` */
  constructor(
    history: Transactions,
    witnesses: ReadonlyMap<number, number>,
    consistency: Consistency,
  ) {
    this.#history = history;
    this.#witnesses = witnesses;
    this.#consistency = consistency;
  }

  explain(finding: Finding): Explained {
    if ('edges' in finding) return this.#explainCycle(finding);
    const { name, sentence, rows } = finding;
    const anomaly = { name, meaning: OF_READS[name], cycle: [] };
    return { anomaly, lines: [sentence], rows: sorted(rows) };
  }

  #explainCycle({ edges: found, support }: Cycle): Explained {
    const history = this.#history;
    const edges = this.#shortened(found);
    const idOf = (row: number) => history.table.ids[row] as number;
    const cycle = edges.map((edge) => {
      return {
        from: idOf(edge.from),
        to: idOf(edge.to),
        kind: edge.kind,
        reason: this.#reasonOf(edge),
      };
    });
    const needed = sorted([...edges, ...support].flatMap((edge) => this.#evidenceOf(edge)));
    const rows = sorted(needed.flatMap((row) => [row, this.#witnesses.get(row) ?? row]));
    const lines = cycle.slice(0, MAX_NAMED).map(({ reason }) => reason);
    const remarks: string[] = [];
    if (cycle.length > MAX_NAMED) remarks.push(`The whole cycle has ${cycle.length} transactions.`);
    for (const { from } of edges.slice(0, MAX_NAMED)) {
      const witness = this.#witnesses.get(from);
      if (witness === undefined) continue;
      remarks.push(
        `${history.nameOf(from)} got no answer, but it committed: ${history.nameOf(witness)} read its write.`,
      );
    }
    if (support.length > 0) {
      const names =
        rows.length > MAX_NAMED
          ? `${rows.length} transactions`
          : rows.map((row) => history.nameOf(row)).join(', ');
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

  /** Leaves out transactions that only stand between two others, in a process or in a list. */
  #shortened(cycle: readonly Edge[]): Edge[] {
    const continues = (one: Edge, next: Edge) =>
      one.kind === next.kind &&
      one.key === next.key &&
      !(one.isInferred || next.isInferred) &&
      (one.kind === 'process' || (one.kind === 'ww' && this.#writesOf(one.key).isList));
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

  #reasonOf(edge: Edge): string {
    const history = this.#history;
    const [from, to] = [history.nameOf(edge.from), history.nameOf(edge.to)];
    if (edge.kind === 'realtime') return `${from} was answered before ${to} began.`;
    if (edge.kind === 'process') return `One process ran ${from} before ${to}.`;
    const writes = this.#writesOf(edge.key);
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
      const reader = history.nameOf(readerOf(writes, edge));
      if (!this.#isUnread(edge) || reader === to) return `${order}, as a read by ${reader} shows.`;
      const missing = `without the ${late} that ${to} appended`;
      return reader === from
        ? `${from} read ${key} ${missing}, and appended ${early} itself.`
        : `${from} appended ${early} to ${key}, and ${reader} read that ${missing}, which no other transaction ever read.`;
    }
    if (isList) return `${from} read ${key} without the ${late} that ${to} appended.`;
    const read = valueText(versionReadBy(writes, edge.from).values.at(-1));
    if (edge.isInferred)
      return `${from} read ${read} from ${key}; suppose that ${to} later replaced it by ${late}.`;
    return `${from} read ${read} from ${key}, which is older than the ${late} that ${to} wrote.`;
  }

  /** Whether an edge leads to an append that is in no read, so that it can only come after all that are. */
  #isUnread({ kind, key, to, isInferred }: Edge): boolean {
    if (kind !== 'ww' || isInferred) return false;
    const writes = this.#writesOf(key);
    return writes.isList && writes.versionBy(to)?.seenBy === -1;
  }

  /** The transactions whose answers prove an edge. */
  #evidenceOf(edge: Edge): readonly number[] {
    const { from, to, kind, key, isInferred } = edge;
    if (kind !== 'ww' && kind !== 'rw') return [from, to];
    const writes = this.#writesOf(key);
    if (writes.isList)
      return kind === 'ww' && !isInferred ? [from, to, readerOf(writes, edge)] : [from, to];
    const version =
      kind === 'ww' ? (writes.versionBy(from) as Version) : versionReadBy(writes, from);
    if (version.readers.includes(to)) return [from, to];
    // Each of these read the version before its own, so no other write fits between them.
    const rows = [from, to];
    for (let one: Version | null = version; one !== null && one.row >= 0; one = one.previous)
      rows.push(one.row);
    return rows;
  }

  #writesOf(key: number): Writes {
    let writes = this.#keys.get(key);
    if (writes === undefined) {
      writes = new Writes(this.#history, key);
      addReads(writes, this.#consistency !== 'read-committed');
      this.#keys.set(key, writes);
    }
    return writes;
  }
}

/** Who read both appends, or else the first. If nobody did, the first writer has read the list. */
function readerOf(writes: Writes, { from, to }: Edge): number {
  return (
    [to, from].map((row) => (writes.versionBy(row) as Version).seenBy).find((row) => row >= 0) ??
    from
  );
}

function versionReadBy({ initial, versions }: Writes, row: number): Version {
  return versions.find(({ readers }) => readers.includes(row)) ?? initial;
}

function sorted(rows: readonly number[]): number[] {
  return [...new Set(rows)].sort((a, b) => a - b);
}
