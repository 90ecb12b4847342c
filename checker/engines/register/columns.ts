import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Rows } from '../../history/table/rows.ts';
import { countLeading } from '../count-leading.ts';

/** Stands for "no value" and "no operation". */
export const NONE = -1;

/** In `answers`: the operation got an `ok`. */
export const OK = 1;
/** In `answers`: the operation is a cas whose comparison failed. */
export const MISMATCH = 2;

/** The number of a register's first value, which is `null` unless the model says otherwise. */
export const NULL_VALUE = 0;

/**
 * Integers below this multiple of the expected count are looked up in an array instead of a `Map`.
 */
const ARRAY_FACTOR = 3;

/**
 * The operations on one register as columns of numbers, with one entry per operation. An operation
 * is named by its position in the order of the calls, a value by its number. Number 0 is the
 * register's first value.
 */
export interface Columns {
  readonly operations: Rows;
  /** `OK`, `MISMATCH`, or 0 if the operation crashed. */
  readonly answers: Uint8Array;
  /** The value that a read returned or a cas compared with; NONE for a write. */
  readonly valueRead: Int32Array;
  /**
   * The value that the register has after a write or cas; NONE if the operation changes nothing.
   */
  readonly valueWritten: Int32Array;
  /**
   * How many operations had been called when this one returned, including those called at that very
   * moment. So a precedes b if and only if `calledAtReturn[a] <= b`, and times are not needed any
   * more.
   */
  readonly calledAtReturn: Int32Array;
  readonly valueCount: number;
}

/**
 * @returns null if the operations are not in the order of their calls, or if one of them is neither a
 *   read nor a write nor a cas
 */
export function buildColumns(operations: Rows, initialValue: Json): Columns | null {
  const count = operations.length;
  const valueRead = new Int32Array(count).fill(NONE);
  const valueWritten = new Int32Array(count).fill(NONE);
  const answers = new Uint8Array(count);
  const numbers = new ValueNumbers(operations.length / 2, initialValue);
  for (let at = 0; at < count; at++) {
    const operation = operations.at(at);
    const { f, input, outcome } = operation;
    answers[at] = outcome === 'ok' ? OK : outcome === 'mismatch' ? MISMATCH : 0;
    if (f === 'read' || f === 'get') valueRead[at] = numbers.numberOf(operation.output ?? null);
    else if (f === 'write' || f === 'put') valueWritten[at] = numbers.numberOf(input ?? null);
    else if (f === 'delete') valueWritten[at] = numbers.numberOf(null);
    else if (f === 'cas' && isList(input)) {
      valueRead[at] = numbers.numberOf(input[0] ?? null);
      if (outcome !== 'mismatch') valueWritten[at] = numbers.numberOf(input[1] ?? null);
    } else return null;
  }
  if (!isSortedByCall(operations)) return null;
  return {
    operations,
    answers,
    valueRead,
    valueWritten,
    calledAtReturn: countCalledAtReturn(operations),
    valueCount: numbers.count,
  };
}

function isSortedByCall({ callsAt, length }: Rows): boolean {
  for (let at = 1; at < length; at++) {
    if (!((callsAt[at - 1] as number) <= (callsAt[at] as number))) return false;
  }
  return true;
}

/**
 * Counts, for each operation, how many had been called when it returned, including those called at
 * that very moment. An operation that never returned counts them all.
 *
 * To avoid a binary search over all calls, the time from the first call to the last is divided into
 * as many equal buckets as there are calls. Most buckets then hold only a few calls.
 *
 * @param rows in the order of their calls
 */
export function countCalledAtReturn({ callsAt, returnsAt, length }: Rows): Int32Array {
  const counts = new Int32Array(length);
  if (length === 0) return counts;
  const firstAt = callsAt[0] as number;
  const lastAt = callsAt[length - 1] as number;
  const perUnit = bucketsPerUnit(firstAt, lastAt, length);
  const starts = findBucketStarts(callsAt, length, perUnit);
  for (let at = 0; at < length; at++) {
    const moment = returnsAt[at] as number;
    if (moment >= lastAt) counts[at] = length;
    else if (moment >= firstAt) {
      const bucket = findBucket(moment, firstAt, perUnit);
      const start = starts[bucket] as number;
      const count = (starts[bucket + 1] as number) - start;
      counts[at] = start + countLeading(count, (i) => (callsAt[start + i] as number) <= moment);
    }
  }
  return counts;
}

/**
 * Buckets per unit of time. Returns 0, which makes one single bucket, if the quotient is not
 * finite: the calls are all at one moment, or too close together or too far apart for floating
 * point.
 */
function bucketsPerUnit(firstAt: number, lastAt: number, length: number): number {
  const perUnit = (length - 1) / (lastAt - firstAt);
  return Number.isFinite(perUnit) ? perUnit : 0;
}

/**
 * Rounding is harmless because it is monotonic: a call in an earlier bucket than a return is before
 * it.
 */
function findBucket(moment: number, firstAt: number, perUnit: number): number {
  return perUnit === 0 ? 0 : Math.floor((moment - firstAt) * perUnit);
}

/**
 * For each bucket, the position of the first call in it or after it; with one more entry for the
 * end.
 */
function findBucketStarts(callsAt: Float64Array, length: number, perUnit: number): Int32Array {
  const starts = new Int32Array(length + 1);
  const firstAt = callsAt[0] as number;
  let next = 0;
  for (let at = 0; at < length; at++) {
    const bucket = findBucket(callsAt[at] as number, firstAt, perUnit);
    while (next <= bucket) starts[next++] = at;
  }
  return starts.fill(length, next);
}

/**
 * Numbers the distinct values of a history from 0. Most histories write small integers, which are
 * fastest.
 */
export class ValueNumbers {
  /** How many values have a number, including the first one. */
  count = 0;
  #null = NONE;
  /**
   * Strings have a map of their own, so that the string `[1]` is not mistaken for the list `[1]`.
   */
  readonly #strings = new Map<string, number>();
  readonly #others = new Map<JsonKey, number>();
  /** By small integer: its number + 1, or 0 if it has none yet. */
  readonly #small: Int32Array;

  /**
   * @param expected about how many integers there will be; more are possible
   * @param first gets the number 0
   */
  constructor(expected = 0, first: Json = null) {
    this.#small = new Int32Array(Math.ceil(ARRAY_FACTOR * expected));
    this.numberOf(first);
  }

  numberOf(value: Json): number {
    if (value === null) {
      if (this.#null === NONE) this.#null = this.count++;
      return this.#null;
    }
    if (typeof value === 'number' && (value | 0) === value) return this.#numberOfInteger(value);
    if (typeof value === 'string') return this.#numberOfKey(this.#strings, value);
    return this.#numberOfKey(this.#others, jsonKey(value));
  }

  #numberOfKey<K>(numbers: Map<K, number>, key: K): number {
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, this.count);
    return this.count++;
  }

  #numberOfInteger(value: number): number {
    if (value >= 0 && value < this.#small.length) {
      const number = this.#small[value] as number;
      if (number !== 0) return number - 1;
      this.#small[value] = this.count + 1;
      return this.count++;
    }
    return this.#numberOfKey(this.#others, value);
  }
}
