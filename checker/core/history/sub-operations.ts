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
   * Gives each of `parts` an id, and marks it as a sub-operation of `recorded`.
   *
   * @param recorded the operation in the history, such as a drain
   * @param parts what it was split into, such as dequeues, in the order in which they take effect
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
 * Returns a copy of the operation that must take effect after the original: its `partOf.index` is
 * higher by 1. The copy has a new id, which no operation in `others` uses.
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

/** Returns the id in the recorded history: for a dequeue split off a drain, the drain's id. */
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
 * Converts ids to those of the recorded history. If drain 7 was split into the dequeues 7, -2 and
 * -3, then `[4, 7, -2, -3]` becomes `[4, 7]`.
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
