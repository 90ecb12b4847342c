import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../../core/history/json.ts';
import { APPEND, READ } from '../../../core/history/steps.ts';
import { FAIL } from '../../../core/history/table/outcomes.ts';
import type { Transactions } from '../transactions.ts';

/** A read of what other transactions wrote. */
interface Read {
  readonly key: number;
  /** The rows of the writers: of the register's value, or of each element of the list. */
  readonly writers: readonly number[];
}

/** What some transactions have written to a key. */
interface State {
  writes: number;
  /** The row of the last writer. */
  last: number;
}

/**
 * Verifies an order for read atomicity or causal consistency, independently of the dependency
 * graph. For each reader, it applies only the transactions that the reader must see, and compares
 * the result with what was read. The order must already have passed `replay`, and
 * written values must be unique.
 */
export class VisibilityReplay {
  readonly #history: Transactions;
  readonly #reads: Read[][] = [];
  /** For each row, how often it writes each key. */
  readonly #writes: Map<number, number>[] = [];
  /** For each row, the row before it in its process, or -1. Failed transactions do not count. */
  readonly #previous: number[] = [];
  readonly #positions: Int32Array;

  constructor(history: Transactions) {
    const { table, firstSteps, kinds, keyNumbers, values, rows } = history;
    this.#history = history;
    this.#positions = new Int32Array(table.length);
    const writers = history.keys.map(() => new Map<JsonKey, number>());
    for (let step = 0; step < (firstSteps[table.length] as number); step++) {
      if (kinds[step] === READ || table.outcomes[rows[step] as number] === FAIL) continue;
      writers[keyNumbers[step] as number]?.set(jsonKey(values[step] as Json), rows[step] as number);
    }
    const latest = new Map<number | string, number>();
    for (let row = 0; row < table.length; row++) {
      const { process, outcome } = table.at(row);
      this.#previous.push(latest.get(process) ?? -1);
      if (outcome === 'ok') latest.set(process, row);
      this.#addSteps(row, writers);
    }
  }

  /**
   * @param ordersLists whether every read of a list must have its elements in this order
   * @returns a description of the first problem, or null if the order is valid
   */
  verifyAtomic(order: Int32Array, ordersLists = true): string | null {
    for (const [at, row] of order.entries()) this.#positions[row] = at;
    for (const row of order) {
      const reads = this.#reads[row] as Read[];
      const keys = new Set(reads.map(({ key }) => key));
      const states = new Map<number, State>();
      for (const writer of new Set(reads.flatMap(({ writers }) => writers))) {
        const writes = this.#writes[writer] as Map<number, number>;
        this.#apply(states, writer, (writes.size < keys.size ? writes : keys).keys());
      }
      if (!this.#fits(row, states, ordersLists)) return this.#describe(row);
    }
    return null;
  }

  /** Like `verifyAtomic`, for the reads of one process. */
  verifyCausal(order: Int32Array, session: readonly number[]): string | null {
    for (const [at, row] of order.entries()) this.#positions[row] = at;
    const states = new Map<number, State>();
    const applied = new Uint8Array(this.#positions.length);
    for (const row of session) {
      const open = this.#listCauses(row);
      for (let cause = open.pop(); cause !== undefined; cause = open.pop()) {
        if (cause < 0 || applied[cause] === 1) continue;
        applied[cause] = 1;
        this.#apply(states, cause, (this.#writes[cause] as Map<number, number>).keys());
        for (const earlier of this.#listCauses(cause)) open.push(earlier);
      }
      if (!this.#fits(row, states, true)) return this.#describe(row);
    }
    return null;
  }

  #addSteps(row: number, writers: readonly ReadonlyMap<JsonKey, number>[]): void {
    const { firstSteps, kinds, keyNumbers, values, keys } = this.#history;
    const reads: Read[] = [];
    const writes = new Map<number, number>();
    for (let step = firstSteps[row] as number; step < (firstSteps[row + 1] as number); step++) {
      const key = keyNumbers[step] as number;
      const value = values[step] as Json;
      const isOfList = keys[key]?.kind === APPEND;
      if (kinds[step] !== READ) writes.set(key, (writes.get(key) ?? 0) + 1);
      else if (isOfList || !writes.has(key)) {
        const rows = (isOfList && isList(value) ? value : [value])
          .map((element) => writers[key]?.get(jsonKey(element)) ?? row)
          .filter((writer) => writer !== row);
        reads.push({ key, writers: isOfList && value === null ? [] : rows });
      }
    }
    this.#reads.push(reads);
    this.#writes.push(writes);
  }

  #listCauses(row: number): number[] {
    const causes = [this.#previous[row] as number];
    for (const { writers } of this.#reads[row] as Read[])
      for (const writer of writers) causes.push(writer);
    return causes;
  }

  #apply(states: Map<number, State>, writer: number, keys: Iterable<number>): void {
    for (const key of keys) {
      const writes = this.#writes[writer]?.get(key);
      if (writes === undefined) continue;
      const state = states.get(key) ?? { writes: 0, last: writer };
      state.writes += writes;
      if ((this.#positions[writer] as number) > (this.#positions[state.last] as number))
        state.last = writer;
      states.set(key, state);
    }
  }

  #fits(row: number, states: ReadonlyMap<number, State>, ordersLists: boolean): boolean {
    const position = (writer = -1) => this.#positions[writer] ?? -1;
    return (this.#reads[row] as Read[]).every(({ key, writers }) => {
      const state = states.get(key);
      if (this.#history.keys[key]?.kind !== APPEND) return writers.at(-1) === state?.last;
      const isInOrder = writers.every(
        (writer, at) => position(writer) >= position(writers[at - 1]),
      );
      return writers.length === (state?.writes ?? 0) && (isInOrder || !ordersLists);
    });
  }

  #describe(row: number): string {
    return `${this.#history.formatName(row)} misses a write that it must see`;
  }
}
