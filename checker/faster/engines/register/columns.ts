import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Rows } from '../../../core/history/table/rows.ts';
import { reportsChange } from '../../../core/models/operation-table.ts';
import { isExchange, writtenValue } from '../../../core/models/register/facts.ts';

/** Stands for "no value" and "no operation". */
export const NONE = -1;

/** The entry in `RegisterColumns.answers` for an operation that returned `ok`. */
export const OK = 1;
/** The entry in `RegisterColumns.answers` for a cas whose comparison failed. */
export const MISMATCH = 2;

/** The id that stands for the register's initial value in all columns. */
export const INITIAL_VALUE = 0;

/**
 * `ValueIds` keeps integers in an array instead of a map if they are below this factor times the
 * expected number of values.
 */
const ARRAY_FACTOR = 3;

/**
 * The operations on one register as numeric columns, with one entry per operation. An operation is
 * identified by its index in call order, and a value by an integer id. The initial value has id 0.
 */
export interface RegisterColumns {
  readonly operations: Rows;
  /** `OK`, `MISMATCH`, or 0 if the operation is info. */
  readonly answers: Uint8Array;
  /** The value that a read returned or a cas compared with; NONE for a write. */
  readonly valueRead: Int32Array;
  /**
   * The value that the register has after a write or cas; NONE if the operation changes nothing.
   */
  readonly valueWritten: Int32Array;
  /**
   * For each operation, the number of operations that had been called when it returned. These
   * counts replace timestamps. If entry 2 is 5, operation 2 returned before operations 5, 6 and so
   * on were called. In general, a precedes b if and only if `calledAtReturn[a] <= b`.
   */
  readonly calledAtReturn: Int32Array;
  readonly valueCount: number;
}

/**
 * Converts the operations to columns. Returns null if they are not in call order, or include
 * anything other than reads, writes, exchanges and cas. A delete that answered yes does not fit,
 * because it does not say which value it found.
 */
export function buildColumns(operations: Rows, initialValue: Json): RegisterColumns | null {
  const count = operations.length;
  const valueRead = new Int32Array(count).fill(NONE);
  const valueWritten = new Int32Array(count).fill(NONE);
  const answers = new Uint8Array(count);
  const ids = new ValueIds(operations.length / 2, initialValue);
  for (let at = 0; at < count; at++) {
    const operation = operations.at(at);
    const { f, input, outcome } = operation;
    answers[at] = outcome === 'ok' ? OK : outcome === 'mismatch' ? MISMATCH : 0;
    if (f === 'read' || f === 'get') valueRead[at] = ids.getId(operation.output ?? null);
    else if (f === 'write' || f === 'put') valueWritten[at] = ids.getId(input ?? null);
    else if (f === 'delete' && !reportsChange(operation)) valueWritten[at] = ids.getId(null);
    else if (f === 'cas' && isList(input)) {
      valueRead[at] = ids.getId(input[0] ?? null);
      if (outcome !== 'mismatch') valueWritten[at] = ids.getId(input[1] ?? null);
    } else if (isExchange(f)) {
      if (operation.output !== undefined) valueRead[at] = ids.getId(operation.output);
      valueWritten[at] = ids.getId(writtenValue(operation));
    } else return null;
  }
  if (!isSortedByCall(operations)) return null;
  return {
    operations,
    answers,
    valueRead,
    valueWritten,
    calledAtReturn: countCalledAtReturn(operations),
    valueCount: ids.count,
  };
}

function isSortedByCall({ callsAt, length }: Rows): boolean {
  for (let at = 1; at < length; at++) {
    if (!((callsAt[at - 1] as number) <= (callsAt[at] as number))) return false;
  }
  return true;
}

/**
 * Counts, for each operation, the calls at or before its return. Most operations return soon, so
 * the range for the binary search begins at the operation's own call, and doubles.
 *
 * @param rows in the order of their calls
 */
export function countCalledAtReturn({ callsAt, returnsAt, length }: Rows): Int32Array {
  const counts = new Int32Array(length);
  for (let at = 0; at < length; at++) {
    const moment = returnsAt[at] as number;
    let low = (callsAt[at] as number) <= moment ? at : 0;
    let high = at + 16;
    while (high < length && (callsAt[high] as number) <= moment) high += 2 * (high - at);
    for (high = Math.min(high, length); low < high; ) {
      const middle = (low + high) >>> 1;
      if ((callsAt[middle] as number) <= moment) low = middle + 1;
      else high = middle;
    }
    counts[at] = low;
  }
  return counts;
}

/**
 * Assigns consecutive ids, from 0, to the distinct values of a history. Small integers, the most
 * common values, have a fast path.
 */
export class ValueIds {
  /** The number of ids assigned so far. */
  count = 0;
  #null = NONE;
  /**
   * Strings have a map of their own, so that the string `[1]` is not mistaken for the list `[1]`.
   */
  readonly #strings = new Map<string, number>();
  readonly #others = new Map<JsonKey, number>();
  /** For each small integer, its id. It is stored as `id + 1`, so that 0 means "no id yet". */
  readonly #small: Int32Array;

  /**
   * @param expected an estimate of the number of distinct integers
   * @param first the value that gets id 0
   */
  constructor(expected = 0, first: Json = null) {
    this.#small = new Int32Array(Math.ceil(ARRAY_FACTOR * expected));
    this.getId(first);
  }

  getId(value: Json): number {
    if (value === null) {
      if (this.#null === NONE) this.#null = this.count++;
      return this.#null;
    }
    if (typeof value === 'number' && (value | 0) === value) return this.#getIntegerId(value);
    if (typeof value === 'string') return this.#getKeyId(this.#strings, value);
    return this.#getKeyId(this.#others, jsonKey(value));
  }

  #getKeyId<K>(ids: Map<K, number>, key: K): number {
    const known = ids.get(key);
    if (known !== undefined) return known;
    ids.set(key, this.count);
    return this.count++;
  }

  #getIntegerId(value: number): number {
    if (value >= 0 && value < this.#small.length) {
      const id = this.#small[value] as number;
      if (id !== 0) return id - 1;
      this.#small[value] = this.count + 1;
      return this.count++;
    }
    return this.#getKeyId(this.#others, value);
  }
}
