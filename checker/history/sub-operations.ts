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

/** Gives ids to the sub-operations on one object. */
export class SubOperationIds {
  #nextId = FIRST_EXTRA_ID;

  /** @param parts the sub-operations of `recorded`, in the order in which they take effect */
  assign(recorded: Operation, parts: readonly Operation[]): Operation[] {
    return parts.map((part, index) => ({
      ...part,
      id: index === 0 ? recorded.id : this.#nextId--,
      partOf: { id: recorded.id, index },
    }));
  }
}

/**
 * Returns a copy of `operation` to use as the sub-operation that follows it. The copy gets a new
 * id, different from all ids in `others`.
 */
export function createSuccessor(operation: Operation, others: readonly Operation[]): Operation {
  const id = others.reduce((unused, other) => Math.min(unused, other.id - 1), FIRST_EXTRA_ID);
  return {
    ...operation,
    id,
    partOf: { id: recordedId(operation), index: partIndex(operation) + 1 },
  };
}

/**
 * True if the id is the index of an event. When an operation is split into sub-operations, only the
 * first keeps such an id; the others get negative ids.
 */
export function isRecordedId(id: number): boolean {
  return id >= 0;
}

/** Returns the id that users see. For a sub-operation, that is the id of the whole operation. */
export function recordedId(operation: Operation): number {
  return operation.partOf?.id ?? operation.id;
}

/** Returns 0 for the first sub-operation, 1 for the second, and so on. A whole operation has 0. */
export function partIndex(operation: Operation): number {
  return operation.partOf?.index ?? 0;
}

/** A comparator that sorts operations by id, and keeps sub-operations together and in order. */
export function compareRecorded(a: Operation, b: Operation): number {
  return recordedId(a) - recordedId(b) || partIndex(a) - partIndex(b);
}

/**
 * Returns the ids that users see, without duplicates. The id of a sub-operation is replaced by the
 * id of the whole operation.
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
