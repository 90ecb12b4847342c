import { type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import {
  explainList,
  type Inversion,
  type ListConflict,
  listOperations,
} from '../../../core/models/list-append/explain.ts';
import { getReadList } from '../../../core/models/list-append/list-append.ts';
import { restrictToValues } from '../../../core/models/restrict-to-values.ts';
import { countLeading } from '../../../count-leading.ts';
import {
  createValueViolation,
  type Decision,
  type Engine,
  type Explain,
  type Subject,
} from '../engine.ts';
import { type AppendsAndReads, isPrefix, separateReads } from './appends-and-reads.ts';

/**
 * Decides lists with unique elements, in O(n log n) plus the total length of all reads.
 *
 * If the longest read returned [1, 2], the order must be: reads of [], append(1), reads of [1],
 * append(2), reads of [1, 2], and then the appends that no read saw. Only the order among equal
 * reads and among unseen appends is free. So the engine only has to check this order against real
 * time.
 */
export const listAppendEngine: Engine = {
  name: 'list-append',
  models: ['list-append', 'kv'],
  decide(subject: Subject): Decision | null {
    const operations = separateReads(subject.operations);
    if (operations === null) return null;
    const conflict = findConflictInReads(operations);
    if (conflict !== null) return violation(operations, conflict);
    const order = buildOnlyOrder(operations, subject.operations);
    const inversion = findInversion(order);
    if (inversion === null) return { verdict: 'valid', order: order.map(({ id }) => id) };
    const read = findOrderingRead(operations, inversion.first, inversion.second);
    return violation(operations, { kind: 'inverted', ...inversion, read });
  },
};

function violation(operations: AppendsAndReads, conflict: ListConflict): Decision {
  const values = listConflictValues(conflict, operations);
  const explain: Explain = (history) => explainList(history, conflict);
  return createValueViolation(collectCulprits(conflict, operations), values, explain, restrictList);
}

/**
 * Returns the operation with only the list elements that are in `values`. For a `get` of the `kv`
 * model, an output with no elements left becomes null.
 */
function restrictList(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null {
  const isGet = operation.f === 'get';
  const left = restrictToValues(isGet ? { ...operation, f: 'read' } : operation, values);
  if (left === null || !isGet) return left;
  return { ...left, f: 'get', output: getReadList(left).length === 0 ? null : left.output };
}

/**
 * Builds the only order that can explain the reads. If the longest read returned [1, 2], that is:
 * reads of [], append(1), reads of [1], append(2), reads of [1, 2], appends that no read saw.
 */
function buildOnlyOrder(
  { appends, reads, longest }: AppendsAndReads,
  operations: readonly Operation[],
): Operation[] {
  const order: Operation[] = [];
  const seen = new Set<Operation>();
  let next = 0;
  for (let length = 0; length <= longest.length; length++) {
    const append = length === 0 ? undefined : appends.get(jsonKey(longest[length - 1] ?? null));
    if (append !== undefined) {
      order.push(append);
      seen.add(append);
    }
    const sameLength: Operation[] = [];
    for (let read = reads[next]; read && getReadList(read).length === length; read = reads[next]) {
      sameLength.push(read);
      next += 1;
    }
    for (const operation of sameLength.sort(byCall)) order.push(operation);
  }
  for (const operation of operations) {
    if (operation.f === 'append' && operation.outcome === 'ok' && !seen.has(operation)) {
      order.push(operation);
    }
  }
  return order;
}

function byCall(a: Operation, b: Operation): number {
  return a.callAt - b.callAt;
}

/** Finds the shortest read that shows the order of two appends; null unless both are appends. */
function findOrderingRead(
  { reads, longest }: AppendsAndReads,
  first: Operation,
  second: Operation,
): Operation | null {
  if (first.f !== 'append' || second.f !== 'append') return null;
  const findPosition = (append: Operation) =>
    longest.findIndex((value) => jsonKey(value) === jsonKey(append.input ?? null));
  const last = findPosition(second);
  return findShortestReadWith(reads, last < 0 ? findPosition(first) : last);
}

/** Finds a contradiction in the results of the reads, ignoring time; null if there is none. */
function findConflictInReads({ appends, reads, longest }: AppendsAndReads): ListConflict | null {
  let previous: Operation | undefined;
  for (const read of reads) {
    // Comparing each read with the next longer one is enough, and takes linear time.
    if (previous !== undefined && !isPrefix(getReadList(previous), getReadList(read))) {
      return { kind: 'diverging', first: previous, other: read };
    }
    previous = read;
  }
  const known = new Set<JsonKey>();
  for (const [position, value] of longest.entries()) {
    const key = jsonKey(value);
    if (!appends.has(key))
      return { kind: 'never appended', read: findShortestReadWith(reads, position), value };
    if (known.has(key))
      return { kind: 'duplicate', read: findShortestReadWith(reads, position), value, appends: 1 };
    known.add(key);
  }
  return null;
}

/** Returns the shortest read whose list has an element at index `position`. */
function findShortestReadWith(reads: readonly Operation[], position: number): Operation {
  const getLength = (number: number) => getReadList(reads[number] as Operation).length;
  const read = reads[countLeading(reads.length, (number) => getLength(number) <= position)];
  if (read === undefined) throw new Error('internal error: no read is as long as the longest');
  return read;
}

/** Returns the conflict's operations, plus the append of every element that its reads saw. */
function collectCulprits(conflict: ListConflict, { appends }: AppendsAndReads): Operation[] {
  const culprits = new Set<Operation>();
  for (const operation of listOperations(conflict)) {
    culprits.add(operation);
    if (operation.f === 'append') continue;
    for (const value of getReadList(operation)) {
      const append = appends.get(jsonKey(value));
      if (append !== undefined) culprits.add(append);
    }
  }
  return [...culprits];
}

/** Returns the elements that suffice to show the conflict. */
function listConflictValues(conflict: ListConflict, { longest }: AppendsAndReads): JsonKey[] {
  if ('value' in conflict) return [jsonKey(conflict.value)];
  if (conflict.kind === 'diverging') {
    const firstList = getReadList(conflict.first);
    const other = getReadList(conflict.other);
    const position = firstList.findIndex((value, at) => !sameJson(value, other[at] ?? null));
    return [firstList, other].map((list) => jsonKey(list[position] ?? null));
  }
  // Two operations are in the wrong order. For an append, return the element that it appended. For
  // a read, return the first element that it missed.
  return [conflict.first, conflict.second].map((operation) => {
    const isAppend = operation.f === 'append';
    return jsonKey((isAppend ? operation.input : longest[getReadList(operation).length]) ?? null);
  });
}

/** Finds the first two operations whose order contradicts real time, or null. */
function findInversion(order: readonly Operation[]): Pick<Inversion, 'first' | 'second'> | null {
  let lastCallAt = Number.NEGATIVE_INFINITY;
  for (const [position, second] of order.entries()) {
    if (second.returnAt < lastCallAt)
      return { first: findFirstLateOperation(order, position, second), second };
    lastCallAt = Math.max(lastCallAt, second.callAt);
  }
  return null;
}

/**
 * Returns an operation that contradicts real time: it is ordered before `second`, but was called
 * after `second` returned. It prefers a read, which can shorten the counterexample by one
 * operation.
 */
function findFirstLateOperation(
  order: readonly Operation[],
  position: number,
  second: Operation,
): Operation {
  const late = order.slice(0, position).filter(({ callAt }) => callAt > second.returnAt);
  const reads = late.filter(({ f }) => f !== 'append');
  return (reads.length > 0 ? reads : late).reduce((earliest, other) =>
    other.returnAt < earliest.returnAt ? other : earliest,
  );
}
