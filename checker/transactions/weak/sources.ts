import { APPEND } from '../../history/steps.ts';
import type { Edge } from '../anomalies.ts';
import type { Transactions } from '../transactions.ts';
import type { Version, Writes } from '../versions/writes.ts';

type VersionsByKey = ReadonlyMap<number, Version>;

const NONE: VersionsByKey = new Map();

/** What each transaction read and wrote, and which other transactions it learned from. */
export class Sources {
  readonly rowCount: number;
  readonly #history: Transactions;
  readonly #reads: (Map<number, Version> | undefined)[];
  readonly #writes: (Map<number, Version> | undefined)[];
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
      for (let one: Version | null = read; one !== null && one.row >= 0; one = one.previous)
        visit(one.row, key);
    }
  }

  /** Like `forEachWriter`, but also visits the previous transaction of the process, with key -1. */
  forEachCause(row: number, visit: (cause: number, key: number) => void): void {
    this.forEachWriter(row, visit);
    const previous = this.#previous[row] as number;
    if (previous >= 0) visit(previous, -1);
  }

  /** Returns a shortest chain of reads, and of processes if `isCausal`, that shows `from` to `to`. */
  findPath(from: number, to: number, isCausal: boolean): Edge[] {
    const onward = new Map<number, Edge | null>([[to, null]]);
    for (const row of onward.keys()) {
      if (onward.has(from)) break;
      this.forEachCause(row, (cause, key) => {
        if (onward.has(cause) || (key < 0 && !isCausal)) return;
        onward.set(cause, { from: cause, to: row, kind: key < 0 ? 'process' : 'wr', key });
      });
    }
    const path: Edge[] = [];
    for (let edge = onward.get(from); edge; edge = onward.get(edge.to)) path.push(edge);
    return path;
  }
}
