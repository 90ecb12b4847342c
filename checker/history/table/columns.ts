import type { Json } from '../event.ts';
import type { Operation } from '../operation.ts';
import { type Step, withoutAnswers } from '../steps.ts';

/** Stored instead of a transaction's input if its output has the same steps. This saves a quarter of the memory. */
export const IN_OUTPUT: unique symbol = Symbol('the output without its answers');

/**
 * Operations as columns, one row each. A row takes about 65 bytes, far less than the two events of an
 * operation. The arrays may be longer than the number of operations.
 */
export interface Columns {
  /** The `index` of the invocation. */
  readonly ids: Float64Array;
  /** A process number, or `~i` for the name at `i` in `Names.processes`. */
  readonly processes: Float64Array;
  /** Nanoseconds or indices, as in `Operation`. */
  readonly callsAt: Float64Array;
  readonly returnsAt: Float64Array;
  /** The invocation's position in the history, from 0. */
  readonly eventPositions: Int32Array;
  /** Positions in `Names.fs`. */
  readonly fs: Int32Array;
  /** Positions in `Names.keys`. */
  readonly keys: Int32Array;
  /** Positions in `OUTCOMES`. */
  readonly outcomes: Uint8Array;
  /** Read them with `inputOf`. */
  readonly inputs: (Json | undefined | typeof IN_OUTPUT)[];
  readonly outputs: (Json | undefined)[];
  /** The errors of failed operations. Ends with the last one that has an error. */
  readonly errors: (string | undefined)[];
  /** These two end with the last operation for which a node reported them. */
  readonly logIndices: (number | undefined)[];
  readonly terms: (number | undefined)[];
}

/** The names behind the numbers in the columns. */
export interface Names {
  readonly processes: readonly string[];
  readonly fs: readonly string[];
  readonly keys: readonly (string | null)[];
}

const DOUBLES = 4;
const INTEGERS = 3;
const BYTES_PER_ROW = 8 * DOUBLES + 4 * INTEGERS + 1;

/**
 * Makes columns for a number of operations, with a copy of the old ones. They share one buffer, because many
 * histories are small and each buffer takes time.
 */
export function columnsFor(rows: number, old?: Columns): Columns {
  const memory = new ArrayBuffer(rows * BYTES_PER_ROW);
  const double = (number: number) => new Float64Array(memory, 8 * rows * number, rows);
  const integer = (number: number) =>
    new Int32Array(memory, rows * (8 * DOUBLES + 4 * number), rows);
  // Without object spread, which makes slower objects.
  const columns = {
    ids: double(0),
    processes: double(1),
    callsAt: double(2),
    returnsAt: double(3),
    eventPositions: integer(0),
    fs: integer(1),
    keys: integer(2),
    outcomes: new Uint8Array(memory, rows * (BYTES_PER_ROW - 1), rows),
    inputs: new Array<Json | undefined | typeof IN_OUTPUT>(rows),
    outputs: new Array<Json | undefined>(rows),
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
  for (let row = 0; row < old.inputs.length; row++) {
    columns.inputs[row] = old.inputs[row];
    columns.outputs[row] = old.outputs[row];
  }
  return columns;
}

export function inputOf({ inputs, outputs }: Columns, row: number): Json | undefined {
  const input = inputs[row];
  return input === IN_OUTPUT ? withoutAnswers(outputs[row] as readonly Step[]) : input;
}

/** Stores the position in the replicated log, as far as a node has reported it. */
export function setLogPosition(
  { logIndices, terms }: Columns,
  row: number,
  { logIndex, term }: Pick<Operation, 'logIndex' | 'term'>,
): void {
  if (logIndex !== undefined) put(logIndices, row, logIndex);
  if (term !== undefined) put(terms, row, term);
}

/** Sets an entry of a list that is as long as it has to be. */
export function put<T>(list: (T | undefined)[], row: number, value: T): void {
  // A list with a wide gap would become a slow one.
  while (list.length < row) list.push(undefined);
  list[row] = value;
}
