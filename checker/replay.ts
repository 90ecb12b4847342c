import type { Operation } from './core/history/operation.ts';
import { isRecordedId, partIndex, recordedId } from './core/history/sub-operations.ts';
import { MISMATCH, OK } from './core/history/table/outcomes.ts';
import { indexById } from './core/history/table/positions-by-id.ts';
import { ListRows, type Rows } from './core/history/table/rows.ts';
import type { Model } from './core/models/model.ts';
import { REFUSED } from './core/models/model.ts';

/** For so few operations, a scan is faster than creating an index. */
const MAX_SCANNED_OPERATIONS = 8;

/** Tells whether an order must contain the operation at `position` in `rows`. */
export type MustContain = (rows: Rows, position: number) => boolean;

/**
 * Verifies an order of operations. This function is an independent check: it shares no code with
 * the algorithms that find orders. The order is correct if:
 *
 * - it contains every operation that `mustContain` selects
 * - it contains no operation twice, and no failed operation
 * - it respects real time
 * - it keeps sub-operations in sequence, such as the dequeues that a drain was split into
 * - the model, run in this order, accepts every operation's result
 *
 * @param operations all operations on the object
 * @param order ids of operations
 * @param mustContain by default, selects all answered operations
 * @returns what is wrong, or null
 */
export function replay(
  operations: Rows | readonly Operation[],
  order: readonly number[],
  model: Model,
  mustContain: MustContain = isAnswered,
): string | null {
  const rows = isList(operations) ? new ListRows(operations) : operations;
  const findPosition =
    rows.length > MAX_SCANNED_OPERATIONS ? indexById(rows.ids.subarray(0, rows.length)) : null;
  // Plain arrays are cheaper to create than typed ones, and most objects are short.
  const isInOrder = new Array<true>(rows.length);
  const positions = new Array<number>(order.length);
  for (let index = 0; index < order.length; index++) {
    const id = order[index] as number;
    const position = findPosition === null ? scanForId(rows, id) : findPosition(id);
    if (position < 0) return `operation ${id} is not in the history`;
    if (rows.at(position).outcome === 'fail') return `operation ${id} failed: it did not happen`;
    if (isInOrder[position] === true) return `operation ${id} is in the order twice`;
    isInOrder[position] = true;
    positions[index] = position;
  }
  const missing = findFirstMissing(rows, isInOrder, mustContain);
  if (missing >= 0) return `operation ${rows.ids[missing]} is missing from the order`;
  const ordered = rows.inOrder(positions);
  const wrong =
    model.firstWrong === undefined ? findFirstRefused(ordered, model) : model.firstWrong(ordered);
  if (wrong !== null) return `operation ${wrong.id} could not have got its answer there`;
  const outOfSequence = order.every(isRecordedId) ? null : findSequenceProblem(ordered);
  return outOfSequence ?? findRealTimeProblem(rows, positions, isInOrder);
}

/** True if the operation has an answer, so that every linearization must contain it. */
export function hasAnswer({ outcome }: Operation): boolean {
  return outcome === 'ok' || outcome === 'mismatch';
}

/** True if the operation at `position` has an answer. Does not allocate an `Operation`. */
export function isAnswered({ outcomes }: Rows, position: number): boolean {
  const outcome = outcomes[position];
  return outcome === OK || outcome === MISMATCH;
}

function scanForId(rows: Rows, id: number): number {
  let position = rows.length - 1;
  while (position >= 0 && rows.at(position).id !== id) position -= 1;
  return position;
}

/** Returns the position of the first required operation that the order lacks, or -1. */
function findFirstMissing(
  rows: Rows,
  isInOrder: readonly true[],
  mustContain: MustContain,
): number {
  for (let position = 0; position < isInOrder.length; position++) {
    if (isInOrder[position] !== true && mustContain(rows, position)) return position;
  }
  return -1;
}

/** Returns a message if sub-operations, such as a drain's dequeues, are out of order, or null. */
function findSequenceProblem(ordered: Iterable<Operation>): string | null {
  const last = new Map<number, number>();
  for (const operation of ordered) {
    const id = recordedId(operation);
    const index = partIndex(operation);
    const before = last.get(id) ?? index;
    if (before > index)
      return `part ${index} of operation ${id} must take effect before part ${before}`;
    last.set(id, index);
  }
  return null;
}

/**
 * Returns a message if the order contradicts real time, or null. An answered operation that the
 * order leaves out is treated as if it came last.
 */
function findRealTimeProblem(
  rows: Rows,
  positions: readonly number[],
  isInOrder: readonly true[],
): string | null {
  let latest = -1;
  let latestCallAt = Number.NEGATIVE_INFINITY;
  for (let index = 0; index < positions.length; index++) {
    const position = positions[index] as number;
    const { callAt, returnAt } = rows.at(position);
    if (returnAt < latestCallAt) return describeInversion(rows, position, latest);
    if (callAt <= latestCallAt) continue;
    latest = position;
    latestCallAt = callAt;
  }
  for (let position = 0; position < isInOrder.length; position++) {
    if (isInOrder[position] === true || !(rows.at(position).returnAt < latestCallAt)) continue;
    if (isAnswered(rows, position)) return describeInversion(rows, position, latest);
  }
  return null;
}

function describeInversion(rows: Rows, a: number, b: number): string {
  const id = rows.ids[a];
  const other = rows.ids[b];
  return `operation ${id} returned before operation ${other} was called, but comes after it in the order`;
}

/** Like `Array.isArray`, but narrows to a readonly array. */
function isList(operations: Rows | readonly Operation[]): operations is readonly Operation[] {
  return Array.isArray(operations);
}

function findFirstRefused(order: Iterable<Operation>, model: Model): Operation | null {
  let state = model.init();
  for (const operation of order) {
    const next = model.step(state, operation);
    if (next === REFUSED) return operation;
    state = next;
  }
  return null;
}
