import type { Json } from '../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import { limitSteps, runSearch } from '../../core/search/budget.ts';
import { beginSearch, type Search } from '../../core/search/search.ts';
import { countLeading } from '../../count-leading.ts';
import { Memory } from '../../memory.ts';
import { replay } from '../../replay.ts';
import type { Decision } from '../engines/engine.ts';

const MEMORY_BYTES = 16 * 1024 ** 2;
/** Each element's search gets a share of the step budget, plus this many steps per operation. */
const STEPS_PER_OPERATION = 10;
/**
 * Looking at this many elements in the results of reads costs one step. `decideByValue` gives up at
 * once if the reads alone would exceed its step budget.
 */
const MAX_READ_ELEMENTS_PER_STEP = 10;

/** How many reads `about` examines for overlap with one add or remove; there may be many more. */
const MAX_CONCURRENT_READS = 8;

/**
 * Searches for a linearization of the operations on one element of a set or list.
 *
 * @param own the operations on that element, except reads of the whole set or list
 * @param pin narrows a read's interval to a single point in time
 * @returns the search, and the operations that it ran on, including the reads
 */
type SearchValue = (
  value: JsonKey,
  own: readonly Operation[],
  pin?: (read: Operation) => Operation,
) => { readonly left: readonly Operation[]; readonly search: Search };

/**
 * Checks each element of a set or list separately. If the operations on one element have no
 * linearization, the object has none. If every element has a linearization, this function tries to
 * merge those into one order.
 *
 * @param operations in the order of their calls
 * @param maxSteps the step budget of all elements together
 */
export function decideByValue(
  operations: readonly Operation[],
  model: Model,
  maxSteps: number,
  hasTime: () => boolean,
): Decision | null {
  const { restrict } = model;
  if (restrict === undefined) return null;
  const whole = operations.filter(({ f }) => f === 'read');
  const sizes = whole.map(({ output }) => (isList(output) ? output.length : 0));
  const size = sizes.reduce((sum, length) => sum + length, operations.length);
  if (size > maxSteps * MAX_READ_ELEMENTS_PER_STEP) return null;
  const reads = new WholeReads(whole);
  const byValue = groupByValue(operations, reads.values);
  if (operations.length + byValue.size > maxSteps) return null;
  const hasFewReads = operations.length + byValue.size * whole.length <= maxSteps;
  const searchValue: SearchValue = (value, own, pin = (read) => read) => {
    const only = new Set([value]);
    const about = reads.about(value, hasFewReads ? undefined : own).map(pin);
    const left = mergeByCall(own, about).flatMap((operation) => restrict(operation, only) ?? []);
    const steps = maxSteps / byValue.size + STEPS_PER_OPERATION * left.length;
    const search = beginSearch(left, model, new Memory(MEMORY_BYTES));
    return { left, search: runSearch(search, limitSteps(steps, hasTime)) };
  };
  const points: Point[] = [];
  let isEveryOrdered = true;
  for (const [value, own] of byValue) {
    if (!hasTime()) return null;
    const { left, search } = searchValue(value, own);
    if (search.status === 'refuted') {
      const culprits = left.map(({ id }) => id);
      return { verdict: 'violation', culprits, values: [value], explanation: null };
    }
    isEveryOrdered &&= search.status === 'found';
    if (isEveryOrdered) for (const point of assignPoints(search.order, left)) points.push(point);
  }
  if (!isEveryOrdered) return null;
  if (whole.length === 0) return { verdict: 'valid', order: sortPoints(points) };
  const order = sortPoints(alignReads(whole, byValue, points, searchValue));
  return replay(operations, order, model) === null ? { verdict: 'valid', order } : null;
}

/**
 * Gives each read of the whole set or list a single linearization point.
 *
 * The elements were linearized separately. So a read of {1, 2} may have taken effect at time 5 for
 * element 1, and at time 8 for element 2. This function pins the read to the latest time, 8. Then
 * it linearizes each element's operations again, around the pinned reads.
 *
 * @param points the linearization points that were found for the separate elements
 * @returns new points for all operations, which the caller must verify
 */
function alignReads(
  whole: readonly Operation[],
  byValue: ReadonlyMap<JsonKey, readonly Operation[]>,
  points: readonly Point[],
  searchValue: SearchValue,
): readonly Point[] {
  const moments = new Map(whole.map(({ id, callAt }) => [id, callAt]));
  for (const { id, at } of points) {
    const moment = moments.get(id);
    if (moment !== undefined && at > moment) moments.set(id, at);
  }
  const pin = (read: Operation) => {
    const at = moments.get(read.id) ?? read.callAt;
    return { ...read, callAt: at, returnAt: at };
  };
  const all: Point[] = Array.from(moments, ([id, at]) => ({ id, at, rank: 0 }));
  for (const [value, own] of byValue) {
    const { left, search } = searchValue(value, own, pin);
    if (search.status !== 'found') return [];
    let rank = -1;
    let last = Number.NEGATIVE_INFINITY;
    for (const { id, at } of assignPoints(search.order, left)) {
      if (at > last) rank = -1;
      last = at;
      if (moments.has(id)) rank = 1;
      else all.push({ id, at, rank });
    }
  }
  return all;
}

/** Groups the operations by their input value. Whole-object reads are left out. */
function groupByValue(
  operations: readonly Operation[],
  seen: Iterable<JsonKey>,
): ReadonlyMap<JsonKey, Operation[]> {
  const groups = new Map<JsonKey, Operation[]>();
  for (const value of seen) groups.set(value, []);
  for (const operation of operations) {
    if (operation.f === 'read') continue;
    const value = jsonKey(operation.input ?? null);
    const group = groups.get(value);
    if (group === undefined) groups.set(value, [operation]);
    else group.push(operation);
  }
  return groups;
}

function mergeByCall(some: readonly Operation[], others: readonly Operation[]): Operation[] {
  return [...some, ...others].sort((a, b) => a.callAt - b.callAt);
}

/** The moment chosen for an operation in the linearization. */
interface Point {
  readonly id: number;
  /** When the operation takes effect: a time between its call and its return. */
  readonly at: number;
  /** Breaks ties with a read at the same time: -1 for before the read, 1 for after it. */
  readonly rank: number;
}

function sortPoints(points: readonly Point[]): number[] {
  return points.toSorted((a, b) => a.at - b.at || a.rank - b.rank).map(({ id }) => id);
}

function assignPoints(order: readonly number[], operations: readonly Operation[]): Point[] {
  const callsAt = new Map(operations.map(({ id, callAt }) => [id, callAt]));
  let at = Number.NEGATIVE_INFINITY;
  return order.map((id) => {
    at = Math.max(at, callsAt.get(id) ?? at);
    return { id, at, rank: 0 };
  });
}

/** The reads that saw one value. */
interface Sightings {
  readonly value: Json;
  /**
   * The indices of the reads that saw the value, in ascending order. A read that saw the value
   * twice is listed twice.
   */
  readonly indices: number[];
}

/**
 * Reduces reads of a whole set or list to what they say about one element. For element 7, only a
 * few reads matter: those where 7 appears or disappears, and those that run during or right after
 * an operation such as add(7).
 */
class WholeReads {
  readonly #reads: readonly Operation[];
  readonly #seen = new Map<JsonKey, Sightings>();

  /** @param reads in the order of their calls */
  constructor(reads: readonly Operation[]) {
    this.#reads = reads;
    for (const [index, { output }] of reads.entries()) {
      for (const value of isList(output) ? output : []) {
        const seen = this.#seen.get(jsonKey(value));
        if (seen === undefined) this.#seen.set(jsonKey(value), { value, indices: [index] });
        else seen.indices.push(index);
      }
    }
  }

  get values(): Iterable<JsonKey> {
    return this.#seen.keys();
  }

  /**
   * Returns the reads, reduced to the element `key`: for element 1, a read of [1, 2] becomes [1].
   *
   * @param own the operations on that element. If given, only two kinds of read are kept: those
   *   during or right after an operation in `own`, and those where the element appears or
   *   disappears.
   */
  about(key: JsonKey, own?: readonly Operation[]): Operation[] {
    const { value = null, indices = [] } = this.#seen.get(key) ?? {};
    const outputs = new Map<number, Json[]>();
    for (const index of indices) outputs.set(index, [...(outputs.get(index) ?? []), value]);
    const some = own === undefined ? this.#reads.keys() : this.#selectRelevantReads(indices, own);
    return Array.from(some).flatMap((index) => {
      const read = this.#reads[index];
      return read === undefined ? [] : { ...read, output: outputs.get(index) ?? [] };
    });
  }

  #selectRelevantReads(indices: readonly number[], own: readonly Operation[]): ReadonlySet<number> {
    const some = new Set<number>();
    for (const { callAt, returnAt } of own) {
      const after = this.#findFirstAfter(returnAt);
      some.add(after);
      for (let index = after - 1; index >= after - MAX_CONCURRENT_READS; index--) {
        if ((this.#reads[index]?.returnAt ?? callAt) >= callAt) some.add(index);
      }
    }
    for (const [i, index] of indices.entries()) {
      const before = indices[i - 1] ?? -1;
      const after = indices[i + 1] ?? -1;
      if (before < index - 1) some.add(index - 1).add(index);
      if (after !== index && after !== index + 1) some.add(index).add(index + 1);
    }
    return some;
  }

  /** Returns the index of the first read that was called after `moment`. */
  #findFirstAfter(moment: number): number {
    const reads = this.#reads;
    return countLeading(reads.length, (at) => (reads[at] as Operation).callAt <= moment);
  }
}
