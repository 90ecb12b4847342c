/**
 * One operation of a history can stand for several sub-operations. For example, draining a queue is
 * a series of dequeues. The checker orders the sub-operations, but its results refer to the
 * original, which is called the recorded operation.
 *
 * The first sub-operation keeps the id of the recorded operation. The others get negative ids,
 * which no event has.
 */
import type { Operation } from './operation.ts';

/**
 * The first id for new sub-operations; later ids count down. It is not -1, because
 * `models/state-operations.ts` uses that id.
 */
const FIRST_EXTRA_ID = -2;

/** Assigns ids to sub-operations. The ids are unique within one object, such as one queue. */
export class SubOperationIds {
  #nextId = FIRST_EXTRA_ID;

  /**
   * Returns `parts` as sub-operations of `recorded`, each with its own id.
   *
   * @param parts in the order in which they take effect
   */
  assign(recorded: Operation, parts: readonly Operation[]): Operation[] {
    return parts.map((part, index) => ({
      ...part,
      id: index === 0 ? recorded.id : this.#nextId--,
      partOf: { id: recorded.id, index },
    }));
  }
}

/**
 * Returns a copy of the operation, numbered as the next sub-operation of the same parent. The copy
 * has a new id, which no operation in `others` uses.
 */
export function createSuccessor(operation: Operation, others: readonly Operation[]): Operation {
  const id = others.reduce((unused, other) => Math.min(unused, other.id - 1), FIRST_EXTRA_ID);
  return {
    ...operation,
    id,
    partOf: { id: recordedId(operation), index: partIndex(operation) + 1 },
  };
}

/** Whether the id appears in the recorded history. Negative ids are made up for sub-operations. */
export function isRecordedId(id: number): boolean {
  return id >= 0;
}

/** Returns the operation's id, or its parent's id if it is a sub-operation. */
export function recordedId(operation: Operation): number {
  return operation.partOf?.id ?? operation.id;
}

/** Returns a sub-operation's index within its parent, from 0. Returns 0 for other operations. */
export function partIndex(operation: Operation): number {
  return operation.partOf?.index ?? 0;
}

/** A comparator that sorts operations by id, and keeps sub-operations together and in order. */
export function compareRecorded(a: Operation, b: Operation): number {
  return recordedId(a) - recordedId(b) || partIndex(a) - partIndex(b);
}

/**
 * Replaces each sub-operation's id with its parent's id. Sub-operations of the same parent yield
 * that id only once.
 *
 * @param operations must include every operation that `ids` refers to
 */
export function toRecordedIds(
  ids: readonly number[],
  operations: Iterable<Operation>,
): readonly number[] {
  if (ids.every(isRecordedId)) return ids;
  const recorded = new Map<number, number>();
  for (const operation of operations) recorded.set(operation.id, recordedId(operation));
  return [...new Set(ids.map((id) => recorded.get(id) ?? id))];
}
