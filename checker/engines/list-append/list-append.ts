import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { explainList, type ListConflict } from '../../models/list-append/explain.ts';
import { getReadList } from '../../models/list-append/list-append.ts';
import { restrictToValues } from '../../models/restrict-to-values.ts';
import {
  createValueViolation,
  type Decision,
  type Engine,
  type Explain,
  type Subject,
} from '../engine.ts';
import { type AppendsAndReads, separateReads } from './appends-and-reads.ts';
import {
  collectCulprits,
  findConflictInReads,
  findInversion,
  findShortestReadWith,
  listConflictValues,
} from './conflict.ts';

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

function restrictList(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null {
  const isGet = operation.f === 'get';
  const left = restrictToValues(isGet ? { ...operation, f: 'read' } : operation, values);
  if (left === null || !isGet) return left;
  return { ...left, f: 'get', output: getReadList(left).length === 0 ? null : left.output };
}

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
    for (const one of sameLength.sort(byCall)) order.push(one);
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
