import type { Json } from '../event.ts';
import type { Operation } from '../operation.ts';
import { stripAnswers, type TransactionStep } from '../steps.ts';

/**
 * Stored in place of a transaction's input, to save memory. `readInput` rebuilds the input from the
 * output: `[["r","x",5]]` gives `[["r","x",null]]`.
 */
export const IN_OUTPUT: unique symbol = Symbol('the output without its answers');

/**
 * Operations stored as columns, with one row per operation. This takes far less memory than an
 * object per event. The arrays may be longer than the number of operations.
 */
export interface Columns {
  /** Each operation's id: normally the `index` field of its `invoke` event. */
  readonly ids: Float64Array;
  /**
   * Each operation's process number. A negative number stands for a named process: -1 is
   * `NameTables.processes[0]`, -2 is `NameTables.processes[1]`, and so on.
   */
  readonly processes: Float64Array;
  /** The times of calls and returns in nanoseconds, or event indices if there are no times. */
  readonly callsAt: Float64Array;
  readonly returnsAt: Float64Array;
  /** The position of each `invoke` event among all events of the history, from 0. */
  readonly eventPositions: Int32Array;
  /** Each operation's name, such as `read`, stored as an index into `NameTables.fs`. */
  readonly fs: Int32Array;
  /** Each operation's key, stored as an index into `NameTables.keys`. */
  readonly keys: Int32Array;
  /** Each operation's outcome, stored as an index into `OUTCOMES`. */
  readonly outcomes: Uint8Array;
  /**
   * Each operation's argument. Use `readInput` to get it: a transaction's argument may have to be
   * rebuilt from its output.
   */
  readonly inputs: (Json | undefined | typeof IN_OUTPUT)[];
  readonly outputs: (Json | undefined)[];
  /** Each operation's error, if it has one. May be shorter than the other columns. */
  readonly errors: (string | undefined)[];
  /** Each operation's index in the replicated log, if known. May be shorter than other columns. */
  readonly logIndices: (number | undefined)[];
  readonly terms: (number | undefined)[];
}

/** The lookup tables for the columns that store names as numbers. */
export interface NameTables {
  readonly processes: readonly string[];
  readonly fs: readonly string[];
  readonly keys: readonly (string | null)[];
}

const DOUBLES = 4;
const INTEGERS = 3;
const BYTES_PER_ROW = 8 * DOUBLES + 4 * INTEGERS + 1;

/**
 * Allocates columns for `rows` operations, and copies `old` into them. The typed arrays share one
 * buffer, because allocating buffers is slow and many histories are small.
 */
export function allocateColumns(rows: number, old?: Columns): Columns {
  const memory = new ArrayBuffer(rows * BYTES_PER_ROW);
  const double = (number: number) => new Float64Array(memory, 8 * rows * number, rows);
  const integer = (number: number) =>
    new Int32Array(memory, rows * (8 * DOUBLES + 4 * number), rows);
  // Do not use object spread here: V8 is slower to access an object that was built with it.
  const columns = {
    ids: double(0),
    processes: double(1),
    callsAt: double(2),
    returnsAt: double(3),
    eventPositions: integer(0),
    fs: integer(1),
    keys: integer(2),
    outcomes: new Uint8Array(memory, rows * (BYTES_PER_ROW - 1), rows),
    inputs: extend(old?.inputs, rows),
    outputs: extend(old?.outputs, rows),
    errors: old?.errors ?? [],
    logIndices: old?.logIndices ?? [],
    terms: old?.terms ?? [],
  };
  if (old === undefined) return columns;
  columns.ids.set(old.ids);
  columns.processes.set(old.processes);
  columns.callsAt.set(old.callsAt);
  columns.returnsAt.set(old.returnsAt);
  columns.eventPositions.set(old.eventPositions);
  columns.fs.set(old.fs);
  columns.keys.set(old.keys);
  columns.outcomes.set(old.outcomes);
  return columns;
}

function extend<T>(list: T[] | undefined, length: number): T[] {
  return list?.concat(new Array<T>(length - list.length)) ?? new Array<T>(length);
}

export function readInput({ inputs, outputs }: Columns, row: number): Json | undefined {
  const input = inputs[row];
  return input === IN_OUTPUT ? stripAnswers(outputs[row] as readonly TransactionStep[]) : input;
}

export function setLogPosition(
  { logIndices, terms }: Columns,
  row: number,
  { logIndex, term }: Pick<Operation, 'logIndex' | 'term'>,
): void {
  if (logIndex !== undefined) setPadded(logIndices, row, logIndex);
  if (term !== undefined) setPadded(terms, row, term);
}

/** Sets `list[row]`, padding the list with `undefined` if it is too short. */
export function setPadded<T>(list: (T | undefined)[], row: number, value: T): void {
  // V8 would turn an array with a large hole into a slow dictionary.
  while (list.length < row) list.push(undefined);
  list[row] = value;
}
