/**
 * A recorded operation can stand for several: a drain is a series of dequeues. The checker orders
 * these sub-operations, and results name the recorded operation.
 *
 * The first sub-operation keeps the recorded id. The others get negative ids, which no event has.
 */
import type { Operation } from './operation.ts';

/** Extra ids count down from -2, because `models/state-operations.ts` reserves -1. */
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

/** Copies the operation as a sub-operation that follows it. The new id is not used in `others`. */
export function createSuccessor(operation: Operation, others: readonly Operation[]): Operation {
  const id = others.reduce((unused, other) => Math.min(unused, other.id - 1), FIRST_EXTRA_ID);
  return {
    ...operation,
    id,
    partOf: { id: recordedId(operation), index: partIndex(operation) + 1 },
  };
}

/** True if the id is the index of an event. False for every sub-operation after the first. */
export function isRecordedId(id: number): boolean {
  return id >= 0;
}

/** Returns the id of the recorded operation, which is the one that users see. */
export function recordedId(operation: Operation): number {
  return operation.partOf?.id ?? operation.id;
}

/** Returns the index of a sub-operation within its recorded operation; 0 for other operations. */
export function partIndex(operation: Operation): number {
  return operation.partOf?.index ?? 0;
}

/** Sorts by recorded id, and the sub-operations of one recorded operation in their order. */
export function compareRecorded(a: Operation, b: Operation): number {
  return recordedId(a) - recordedId(b) || partIndex(a) - partIndex(b);
}

/**
 * Maps ids of sub-operations to the ids of their recorded operations, and removes duplicates.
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
