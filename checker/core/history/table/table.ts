import type { Json } from '../event.ts';
import type { Meaning, Operation, Outcome } from '../operation.ts';
import { type Columns, IN_OUTPUT, type NameTables, readInput } from './columns.ts';
import { NameNumbers } from './name-numbers.ts';
import { FAIL, OUTCOMES, outcomeNumber } from './outcomes.ts';
import type { Rows } from './rows.ts';

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** A table of operations, stored as columns. It may be a view of some rows of a larger table. */
export class OperationTable implements Rows {
  readonly length: number;
  readonly #columns: Columns;
  readonly #names: NameTables;
  /** The rows of `#columns` that make up this table, in order. Null means all rows. */
  readonly #positions: Int32Array | null;
  readonly #hasPlainRows: boolean;
  #list: readonly Operation[] | null = null;
  #ids: Float64Array | null = null;
  #callsAt: Float64Array | null = null;
  #returnsAt: Float64Array | null = null;
  #outcomes: Uint8Array | null = null;

  constructor(
    length: number,
    columns: Columns,
    names: NameTables,
    positions: Int32Array | null = null,
    hasPlainRows = false,
  ) {
    this.length = length;
    this.#columns = columns;
    this.#names = names;
    this.#positions = positions;
    this.#hasPlainRows = hasPlainRows;
  }

  get list(): readonly Operation[] {
    this.#list ??= this.#makeList();
    return this.#list;
  }

  get ids(): Float64Array {
    this.#ids ??= pickNumbers(this.#columns.ids, this.#positions);
    return this.#ids;
  }

  get callsAt(): Float64Array {
    this.#callsAt ??= pickNumbers(this.#columns.callsAt, this.#positions);
    return this.#callsAt;
  }

  get returnsAt(): Float64Array {
    this.#returnsAt ??= pickNumbers(this.#columns.returnsAt, this.#positions);
    return this.#returnsAt;
  }

  get outcomes(): Uint8Array {
    this.#outcomes ??= pickBytes(this.#columns.outcomes, this.#positions);
    return this.#outcomes;
  }

  at(position: number): Operation {
    return this.#hasPlainRows
      ? this.#makeOperation(position)
      : new TableRow(this.#columns, this.#names, this.#row(position));
  }

  /** Returns the same table, but `at` creates plain objects instead of views. */
  withPlainRows(): OperationTable {
    return new OperationTable(this.length, this.#columns, this.#names, this.#positions, true);
  }

  /** The names of the operations in the whole history. */
  get operationNames(): readonly string[] {
    return this.#names.fs;
  }

  /** The number of keys in the whole history. */
  get keyCount(): number {
    return this.#names.keys.length;
  }

  /** A number below `keyCount` that identifies the operation's key. */
  keyNumberAt(position: number): number {
    return this.#columns.keys[this.#row(position)] as number;
  }

  /** The position of the `invoke` event, from 1. In a JSON Lines file, this is its line. */
  lineOf(position: number): number {
    return (this.#columns.eventPositions[this.#row(position)] as number) + 1;
  }

  /**
   * Whether the operation is a transaction whose input equals its output, except that reads have no
   * results. The table then stores only the output (see `IN_OUTPUT`).
   */
  repeatsInput(position: number): boolean {
    return this.#columns.inputs[this.#row(position)] === IN_OUTPUT;
  }

  /** Whether an operation with one of these names has an answer that passes the test. */
  someAnswer(
    names: readonly string[],
    test: (input: Json | undefined, output: Json) => boolean,
  ): boolean {
    const { fs, outputs } = this.#columns;
    const isNamed = this.#names.fs.map((f) => names.includes(f));
    for (let position = 0; position < this.length; position++) {
      const row = this.#row(position);
      const output = isNamed[fs[row] as number] ? outputs[row] : undefined;
      if (output !== undefined && test(readInput(this.#columns, row), output)) return true;
    }
    return false;
  }

  pick(positions: Int32Array): OperationTable {
    const own =
      this.#positions === null ? positions : positions.map((position) => this.#row(position));
    return new OperationTable(
      positions.length,
      this.#columns,
      this.#names,
      own,
      this.#hasPlainRows,
    );
  }

  /**
   * Returns a table with each operation rewritten by a model's `interpret` function. For example, a
   * dequeue that failed with the error `empty` becomes a dequeue that returned null.
   *
   * @param onlyErrors if true, an operation is rewritten only if it failed, or if its answer is
   *   `false` or 0
   */
  interpret(interpret: (operation: Operation) => Meaning, onlyErrors = false): OperationTable {
    const { outcomes, outputs } = this.#columns;
    const { processes, fs, keys } = this.#names;
    let names: NameNumbers<string> | null = null;
    let own: Columns | null = null;
    for (let position = 0; position < this.length; position++) {
      const row = this.#row(position);
      const answer = outputs[row];
      const isPlain = outcomes[row] !== FAIL && answer !== false && answer !== 0;
      if (onlyErrors && isPlain) continue;
      const operation = this.at(position);
      const meaning = interpret(operation);
      if (meaning === operation) continue;
      own ??= copyMeanings(this.#columns);
      own.outcomes[row] = outcomeNumber(meaning.outcome);
      own.outputs[row] = meaning.output;
      if (meaning.outcome === 'info') own.returnsAt[row] = Number.POSITIVE_INFINITY;
      if (meaning.f !== undefined) {
        names ??= new NameNumbers(fs);
        own.fs[row] = names.intern(meaning.f);
      }
      own.inputs[row] = 'input' in meaning ? meaning.input : operation.input;
    }
    if (own === null) return this;
    const all = { processes, fs: names?.all ?? fs, keys };
    return new OperationTable(this.length, own, all, this.#positions);
  }

  /**
   * Returns a copy of the table in which row `i` has the id `ids[i]`. In the copy, an operation's
   * line number is its id plus 1.
   */
  withIds(ids: readonly number[]): OperationTable {
    const columns = {
      ...this.#columns,
      ids: Float64Array.from(ids),
      eventPositions: Int32Array.from(ids),
    };
    return new OperationTable(this.length, columns, this.#names, this.#positions);
  }

  inOrder(positions: ArrayLike<number>): Iterable<Operation> {
    return new RowIterator(this, positions);
  }

  [Symbol.iterator](): Iterator<Operation> {
    return new RowIterator(this, null);
  }

  #row(position: number): number {
    return this.#positions === null ? position : (this.#positions[position] as number);
  }

  #makeList(): Operation[] {
    const list: Operation[] = [];
    for (let position = 0; position < this.length; position++)
      list.push(this.#makeOperation(position));
    return list;
  }

  #makeOperation(position: number): Operation {
    const columns = this.#columns;
    const { fs, keys, processes } = this.#names;
    const row = this.#row(position);
    const operation: Writable<Operation> = {
      id: columns.ids[row] as number,
      process: decodeProcess(columns.processes[row] as number, processes),
      f: fs[columns.fs[row] as number] as string,
      key: keys[columns.keys[row] as number] as string | null,
      input: readInput(columns, row),
      output: columns.outputs[row],
      outcome: OUTCOMES[columns.outcomes[row] as number] as Outcome,
      callAt: columns.callsAt[row] as number,
      returnAt: columns.returnsAt[row] as number,
    };
    const error = columns.errors[row];
    const logIndex = columns.logIndices[row];
    const term = columns.terms[row];
    if (error !== undefined) operation.error = error;
    if (logIndex !== undefined) operation.logIndex = logIndex;
    if (term !== undefined) operation.term = term;
    return operation;
  }
}

function decodeProcess(process: number, names: readonly string[]): number | string {
  return process < 0 ? (names[~process] as string) : process;
}

/** Copies the columns that a model may rewrite. The other columns are shared with the original. */
function copyMeanings(columns: Columns): Columns {
  // Do not use object spread here: V8 is slower to access an object that was built with it.
  return {
    ids: columns.ids,
    processes: columns.processes,
    callsAt: columns.callsAt,
    returnsAt: columns.returnsAt.slice(),
    eventPositions: columns.eventPositions,
    fs: columns.fs.slice(),
    keys: columns.keys,
    outcomes: columns.outcomes.slice(),
    inputs: columns.inputs.slice(),
    outputs: columns.outputs.slice(),
    errors: columns.errors,
    logIndices: columns.logIndices,
    terms: columns.terms,
  };
}

function pickNumbers(from: Float64Array, positions: Int32Array | null): Float64Array {
  if (positions === null) return from;
  const some = new Float64Array(positions.length);
  for (let at = 0; at < positions.length; at++) some[at] = from[positions[at] as number] as number;
  return some;
}

function pickBytes(from: Uint8Array, positions: Int32Array | null): Uint8Array {
  if (positions === null) return from;
  const some = new Uint8Array(positions.length);
  for (let at = 0; at < positions.length; at++) some[at] = from[positions[at] as number] as number;
  return some;
}

/** An operation that reads its fields from the columns. */
export class TableRow implements Operation {
  readonly #columns: Columns;
  readonly #names: NameTables;
  readonly #row: number;

  constructor(columns: Columns, names: NameTables, row: number) {
    this.#columns = columns;
    this.#names = names;
    this.#row = row;
  }

  get id(): number {
    return this.#columns.ids[this.#row] as number;
  }

  get process(): number | string {
    return decodeProcess(this.#columns.processes[this.#row] as number, this.#names.processes);
  }

  get f(): string {
    return this.#names.fs[this.#columns.fs[this.#row] as number] as string;
  }

  get key(): string | null {
    return this.#names.keys[this.#columns.keys[this.#row] as number] as string | null;
  }

  get input(): Json | undefined {
    return readInput(this.#columns, this.#row);
  }

  get output(): Json | undefined {
    return this.#columns.outputs[this.#row];
  }

  get outcome(): Outcome {
    return OUTCOMES[this.#columns.outcomes[this.#row] as number] as Outcome;
  }

  get callAt(): number {
    return this.#columns.callsAt[this.#row] as number;
  }

  get returnAt(): number {
    return this.#columns.returnsAt[this.#row] as number;
  }

  get error(): string | undefined {
    return this.#columns.errors[this.#row];
  }

  get logIndex(): number | undefined {
    return this.#columns.logIndices[this.#row];
  }

  get term(): number | undefined {
    return this.#columns.terms[this.#row];
  }
}

/**
 * Iterates over the given positions of a table, or over all. A class is faster than a generator.
 */
class RowIterator implements IterableIterator<Operation> {
  readonly #table: OperationTable;
  readonly #positions: ArrayLike<number> | null;
  #next = 0;

  constructor(table: OperationTable, positions: ArrayLike<number> | null) {
    this.#table = table;
    this.#positions = positions;
  }

  /** Starts again from the first position. */
  [Symbol.iterator](): RowIterator {
    return new RowIterator(this.#table, this.#positions);
  }

  next(): IteratorResult<Operation> {
    const positions = this.#positions;
    if (this.#next === (positions?.length ?? this.#table.length))
      return { done: true, value: undefined };
    const position = positions === null ? this.#next : (positions[this.#next] as number);
    this.#next += 1;
    return { done: false, value: this.#table.at(position) };
  }
}
